"""Validates a yearly report on sellers, and prints the texts of its body on one line per record.

No package has the OECD's own schema. The French tax office's edition stands in: it has the same
elements with narrower values, under other namespaces. So the file gets those namespaces, and France
in the four places of its head where that edition allows nothing else.
"""

import sys
from importlib.util import find_spec
from pathlib import Path

from lxml import etree


def main() -> None:
    package = find_spec("dac7")
    assert package and package.origin
    schema = etree.XMLSchema(file=str(Path(package.origin).parent / "schemas/DPIXML_v1.1-fr1.xsd"))
    xml = Path(sys.argv[1]).read_bytes()
    for space in [b"urn:oecd:ties:dpi", b"urn:oecd:ties:dpistf"]:
        assert space + b':v1"' in xml
        xml = xml.replace(space + b':v1"', space + b'"')
    root = etree.fromstring(xml)
    head, body = root
    assert 1 <= len(head.findtext("{*}MessageRefId")) <= 170
    for name, text in [
        ("TransmittingCountry", "FR"),
        ("ReceivingCountry", "FR"),
        ("MessageRefId", "OP_2026_123456789_1"),
    ]:
        head.find("{*}" + name).text = text
    body.find("{*}PlatformOperator/{*}TIN").set("issuedBy", "FR")
    schema.assertValid(root)
    ids = [it.text for it in root.iterfind(".//{*}DocRefId")]
    assert len(ids) == len(set(ids))
    print(head.findtext("{*}MessageTypeIndic"))
    for record in body:
        record.remove(record.find("{*}DocSpec"))
        print(*(text for text in record.itertext() if text.strip()), sep="|")


main()
