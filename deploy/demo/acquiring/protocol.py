"""How ЮKassa writes and checks sums, receipts, lists and refusals."""
import base64
import datetime
from typing import Any

JSON = dict[str, Any]

# What a line may say of the way it is paid: ЮKassa's own receipts, and other cash registers.
MODES = {
    "own": {"full_prepayment", "full_payment"},
    "other": {"full_prepayment", "partial_prepayment", "advance", "full_payment", "partial_payment", "credit",
              "credit_payment"},
}


class Refused(Exception):
    """An answer that is no success: status, code, words, field."""

    def __init__(self, status: int, code: str, description: str, parameter: str | None = None) -> None:
        super().__init__(description)
        self.status, self.code, self.description, self.parameter = status, code, description, parameter


def invalid(description: str, parameter: str | None = None) -> Refused:
    return Refused(400, "invalid_request", description, parameter)


def moment(text: str) -> datetime.datetime:
    return datetime.datetime.fromisoformat(text.replace("Z", "+00:00"))


def kopecks(amount: Any, parameter: str = "amount") -> int:
    """The sum of an amount; whatever is none is refused as they do."""
    try:
        value, currency = amount["value"], amount["currency"]
        whole, point, rest = value.partition(".")
        if not (whole.isdigit() and (not point or (rest.isdigit() and len(rest) <= 2))):
            raise ValueError
        number = int(whole) * 100 + int((rest + "00")[:2] if point else 0)
    except (KeyError, TypeError, ValueError, AttributeError):
        raise invalid("Incorrect payment amount", f"{parameter}.value") from None
    if currency != "RUB" or number <= 0:
        raise invalid("Incorrect payment amount", f"{parameter}.value")
    return number


def roubles(number: int) -> JSON:
    return {"value": f"{number // 100}.{number % 100:02d}", "currency": "RUB"}


def check_receipt(receipt: JSON | None, total: int, register: str) -> None:
    if receipt is None:
        return
    items = receipt.get("items") or []
    for item in items:
        if item.get("payment_mode", "full_payment") not in MODES[register]:
            raise invalid("Payment mode is not supported", "receipt.items.payment_mode")
        if register == "own" and not item.get("measure"):
            raise invalid("Measure is missing", "receipt.items.measure")
        if not 1 <= len(item.get("description") or "") <= 128 or item.get("vat_code") not in range(1, 13):
            raise invalid("Incorrect receipt items", "receipt.items")
    customer = receipt.get("customer") or {}
    if not (customer.get("email") or customer.get("phone")):
        raise invalid("Receipt needs email or phone", "receipt.customer")
    sums = [kopecks(item.get("amount"), "receipt.items.amount") * float(item.get("quantity", 0)) for item in items]
    if round(sum(sums)) != total:
        raise invalid("Receipt sum differs from payment amount", "receipt.items")


def listed(things: list[tuple[str, JSON]], query: dict[str, str]) -> JSON:
    """A page of things that are given as (time of making, thing), oldest first. Lists run from the newest."""
    try:
        limit = int(query.get("limit", "10"))
        end = int(base64.b64decode(query["cursor"], validate=True)) if "cursor" in query else len(things)
        since = moment(query.get("created_at.gte", "1970-01-01T00:00:00Z"))
        until = moment(query.get("created_at.lt", "9999-01-01T00:00:00Z"))
    except ValueError:
        raise invalid("Incorrect filter") from None
    if not 1 <= limit <= 100:
        raise invalid("Incorrect limit", "limit")
    wanted = {name: query[name] for name in ("payment_id", "refund_id", "status") if name in query}
    found = [(place, thing) for place, (made, thing) in enumerate(things[:end])
             if since <= moment(made) < until and all(thing.get(name) == value for name, value in wanted.items())][::-1]
    page: JSON = {"type": "list", "items": [thing for _, thing in found[:limit]]}
    if len(found) > limit:
        page["next_cursor"] = base64.b64encode(str(found[limit - 1][0]).encode()).decode()
    return page
