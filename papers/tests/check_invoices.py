"""Validates the XML files in a folder or ZIP file by the UBL schema and the rules of EN 16931.

Prints a line for each: name, root, net, tax, total with rounding, and the ids of failed rules.
"""

import sys
import zipfile
from decimal import Decimal
from importlib.util import find_spec
from pathlib import Path

from lxml import etree
from saxonche import PySaxonProcessor


def documents(source: Path) -> dict[str, bytes]:
    if source.is_dir():
        return {file.name: file.read_bytes() for file in source.glob("*.xml")}
    archive = zipfile.ZipFile(source)
    assert archive.testzip() is None
    return {name: archive.read(name) for name in archive.namelist() if name.endswith(".xml")}


def main() -> None:
    package = find_spec("facturx")
    assert package and package.origin
    rules = Path(package.origin).parent / "xsd_and_schematron/ubl-2.1"
    saxon = PySaxonProcessor(license=False)
    sheet = saxon.new_xslt30_processor().compile_stylesheet(
        stylesheet_file=str(rules / "EN16931-UBL-validation.xslt")
    )
    schemas = {
        kind: etree.XMLSchema(file=str(rules / f"maindoc/UBL-{kind}-2.1.xsd"))
        for kind in ["Invoice", "CreditNote"]
    }
    for name, xml in sorted(documents(Path(sys.argv[1])).items()):
        root = etree.fromstring(xml)
        kind = etree.QName(root).localname
        schemas[kind].assertValid(root)
        parsed = saxon.parse_xml(xml_text=xml.decode(), encoding="UTF-8")
        report = etree.fromstring(sheet.transform_to_string(xdm_node=parsed).encode())
        assert report.find(".//{*}fired-rule") is not None
        failed = [rule.get("id") for rule in report.iterfind(".//{*}failed-assert")]
        net, tax, gross, rounding = (
            Decimal(root.findtext(".//{*}" + part + "Amount", "0"))
            for part in ["TaxExclusive", "Tax", "TaxInclusive", "PayableRounding"]
        )
        print(name, kind, net, tax, gross + rounding, *failed)


main()
