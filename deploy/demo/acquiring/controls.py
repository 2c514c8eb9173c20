"""How tests bend the emulator: JSON posted to /emulator/NAME. `shop` is the first one wherever it is left out.

trouble  {"drop": 2}  the next two payments, refunds or receipts are made, and their answers never sent
         {"lose": 2}  the next two POSTs never arrive       {"fail": 2}  the next two end with 500 after they were done
         {"seed": 7, "loseQuestions": 0.1, "loseAnswers": 0.1}  the same by chance, of any request
         {"notify": "off" | "once" | "twice" | "random"}  the last sends each notification 0 to 3 times
         {"hold": true}  card payments stay held until they are captured, whatever was asked
         {"refuse": 1, "refundReason": "general_decline"}  the next refund is cancelled; {"forbid": 1} answers it 403
         {"debits": ["card_expired", "pending", "forbidden", "succeeded"]}  what becomes of the next debits
         {"failReceipts": 1}  the next receipt is cancelled
         {"slowRefunds": true, "slowReceipts": true}  they stay pending until `finish`
         {"receipts": "own"}  a shop without a register checks receipts as ЮKassa's own does
shops    {"test": false, "register": null | "own" | "other"}  opens a shop, and answers its `shop` and `secret`
shop     {"shop", "test", "register", "secret", "enabled", "debits"}  changes what is given; `debits` is the permission
refund   {"payment": ID, "value": "20.00"}  somebody refunds in the shop's own cabinet
finish   {"well": true}  ends the debits, refunds and receipts that wait, in all shops
clock    {"forward": SECONDS} or {"now": "2027-01-31T10:00:00Z"}  moves the clock of `created_at` and of keys
notify   {"address": URL}  where notifications go from now on
state    {"shop"}  answers all its `payments`, `refunds`, `receipts` and `methods`, oldest first; also by GET
"""
import datetime

from .bank import Bank
from .protocol import JSON, Refused, moment

SHOP_FIELDS = {"test": "is_test", "register": "register", "secret": "secret", "enabled": "is_enabled",
               "debits": "may_debit"}


def answer(bank: Bank, name: str, body: JSON) -> JSON:
    shop = bank.shop(body.get("shop", bank.first.number))
    if name == "trouble":
        if "seed" in body:
            bank.dice.seed(body["seed"])
        bank.trouble.update(body)
        return bank.trouble
    if name == "shops":
        shop = bank.open_shop(body.get("test", False), body.get("register"))
    elif name == "shop":
        for field in SHOP_FIELDS.keys() & body.keys():
            setattr(shop, SHOP_FIELDS[field], body[field])
    elif name == "refund":
        asked = {"payment_id": body.get("payment"), "amount": {"value": body.get("value"), "currency": "RUB"}}
        return bank.shop_of(body.get("payment", "")).refund(asked, in_cabinet=True)
    elif name == "finish":
        for each in bank.shops.values():
            each.finish(body.get("well", True))
    elif name == "clock":
        bank.ahead += moment(body["now"]) - bank.time() if "now" in body else datetime.timedelta(0, body["forward"])
    elif name == "notify":
        bank.options.notify = body["address"]
    elif name == "state":
        return {kind: list(getattr(shop, kind).values()) for kind in ("payments", "refunds", "receipts", "methods")}
    else:
        raise Refused(404, "not_found", "no such control")
    return {"shop": shop.number, "secret": None if shop is bank.first else shop.secret, "now": bank.now()}
