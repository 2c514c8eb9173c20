"""The supplier of meals: both sides' details, the holder, and an advance. All numbers are made up, with check digits that fit."""
import datetime

from school import SCHOOL, Demo

BANK = {"bank": "АО «Учебный банк»", "city": "г. Москва", "bic": "040000999", "correspondent": "30101810500000000999", "kpp": "000101001"}
SUPPLIER = {"side": "supplier", "name": "ООО «Школьный обед»", "inn": "0001000010", "account": "40702810500000000101", "contract": "№ 12",
            "signer": "Пирогова Н. С."}
PAYER = {"side": "payer", "name": SCHOOL, "inn": "0001000028", "account": "40703810100000000102"}


def engage(demo: Demo) -> str:
    """Once."""
    if demo.facts.get("supplier"):
        return "the supplier: as before"
    accountant = demo.signed_in("accountant")
    school = f"/ledger/schools/{demo.send(accountant, '/ledger/settlement')['school']}"
    path = f"{school}/supplier"
    for side in (SUPPLIER, PAYER):
        demo.send(accountant, f"{path}/details", BANK | side)
    demo.send(accountant, f"{school}/holders", {"kind": "school"})
    last_month = demo.today.replace(day=1) - datetime.timedelta(days=1)
    demo.send(accountant, f"{path}/payments", {"amount": 100_000, "day": last_month.replace(day=15), "number": 41})
    demo.save(supplier=SUPPLIER["name"])
    return f"the supplier: {SUPPLIER['name']}, with an advance"
