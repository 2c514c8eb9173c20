"""The addresses below /v3: who asks, with which key, and what gets lost on the way."""
import base64
import copy
import datetime
import json
from email.message import Message

from .bank import Bank
from .protocol import JSON, Refused, invalid, listed
from .shop import Shop

KEY_LIVES = datetime.timedelta(days=1)


class Lost(Exception):
    """The connection ends without an answer."""


def answer(bank: Bank, method: str, path: str, query: dict[str, str], headers: Message, raw: bytes) -> JSON:
    shop = authenticated(bank, headers.get("Authorization"))
    if method == "POST" and bank.spends("lose") or bank.by_chance("loseQuestions"):
        raise Lost
    parts = path.strip("/").split("/")
    told = look(shop, parts, query) if method == "GET" else change_once(shop, parts, headers, raw)
    makes = method == "POST" and parts in (["payments"], ["refunds"], ["receipts"])
    if makes and bank.spends("drop") or bank.by_chance("loseAnswers"):
        raise Lost
    if method == "POST" and bank.spends("fail"):
        raise Refused(500, "internal_server_error", "Try again with the same key")
    return told


def authenticated(bank: Bank, header: str | None) -> Shop:
    for shop in bank.shops.values():
        if header == "Basic " + base64.b64encode(f"{shop.number}:{shop.secret}".encode()).decode():
            return shop
    raise Refused(401, "invalid_credentials", "Authentication by given credentials failed")


def look(shop: Shop, parts: list[str], query: dict[str, str]) -> JSON:
    kinds = {"payments": shop.payments, "refunds": shop.refunds, "receipts": shop.receipts,
             "payment_methods": shop.methods}
    if parts == ["me"]:
        return shop.me()
    if parts in (["payments"], ["refunds"], ["receipts"]):
        things = kinds[parts[0]].values()
        return listed([(thing.get("created_at") or shop.hidden[thing["id"]]["made"], thing) for thing in things], query)
    if len(parts) == 2 and parts[0] in kinds:
        return shop.find(kinds[parts[0]], parts[1])
    raise Refused(404, "not_found", "no such thing")


def change_once(shop: Shop, parts: list[str], headers: Message, raw: bytes) -> JSON:
    try:
        body = json.loads(raw or b"{}")
    except ValueError:
        raise invalid("Body is not JSON") from None
    key = headers.get("Idempotence-Key")
    if not key or len(key) > 64:
        raise invalid("Idempotence key is missing or too long", "Idempotence-Key")
    known = shop.keys.get(key)
    if known is None or shop.bank.time() - known["made"] >= KEY_LIVES:
        told = change(shop, parts, body)
        # A payment that is asked for again shows what has become of it meanwhile.
        known = {"request": (parts, raw), "made": shop.bank.time(),
                 "answer": told if parts == ["payments"] else copy.deepcopy(told)}
        shop.keys[key] = known
    if known["request"] != (parts, raw):
        raise invalid("Idempotence key was used with another request", "Idempotence-Key")
    kept: JSON = known["answer"]
    return kept


def change(shop: Shop, parts: list[str], body: JSON) -> JSON:
    makers = {"payments": shop.create, "refunds": shop.refund, "receipts": shop.offset,
              "payment_methods": shop.save_method}
    if len(parts) == 1 and parts[0] in makers:
        return makers[parts[0]](body)
    if len(parts) == 3 and parts[0] == "payments" and parts[2] == "capture":
        return shop.capture(parts[1], body)
    if len(parts) == 3 and parts[0] == "payments" and parts[2] == "cancel":
        return shop.cancel(parts[1])
    raise Refused(404, "not_found", "no such address")
