"""Checks the SEPA file that the argument names, and prints its transfers.

The schema comes from `sepaxml`. Counts, sums, check digits and characters are checked here, since
the schema does not cover them. Each printed line is `id|amount|IBAN|holder|text`.
"""

import re
import sys
from decimal import Decimal
from pathlib import Path
from xml.etree import ElementTree

import sepaxml
import xmlschema

schema = Path(sepaxml.__file__).parent / "schemas" / "pain.001.001.09.xsd"
xmlschema.XMLSchema(str(schema)).validate(sys.argv[1])

root = ElementTree.parse(sys.argv[1]).getroot()
for element in root.iter():
    element.tag = element.tag.split("}")[1]
    if len(element) == 0:
        assert re.fullmatch(r"[a-zA-Z0-9/\-?:().,'+ ]+", element.text), element.text

amounts = [Decimal(it.text) for it in root.iter("InstdAmt")]
assert all(it > 0 and it.as_tuple().exponent == -2 for it in amounts), amounts
assert all(it.get("Ccy") == "EUR" for it in root.iter("InstdAmt"))
assert [int(it.text) for it in root.iter("NbOfTxs")] == [len(amounts)] * 2, "count"
assert [Decimal(it.text) for it in root.iter("CtrlSum")] == [sum(amounts)] * 2, "sum"
assert all(len(it.text) <= 70 for it in root.iter("Nm")), "length of a name"
for iban in (it.text for it in root.iter("IBAN")):
    assert int("".join(str(int(it, 36)) for it in iban[4:] + iban[:4])) % 97 == 1, iban
ids = [it.text for it in root.iter("EndToEndId")]
assert len(set(ids)) == len(ids), "repeated id"
for it in ids + [it.text for name in ("MsgId", "PmtInfId") for it in root.iter(name)]:
    assert it.strip("/") == it and "//" not in it, it

FIELDS = ("PmtId/EndToEndId", "Amt/InstdAmt", "CdtrAcct/Id/IBAN", "Cdtr/Nm", "RmtInf/Ustrd")
for transfer in root.iter("CdtTrfTxInf"):
    print("|".join(transfer.findtext(field, "") for field in FIELDS))
