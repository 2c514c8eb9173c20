"""One shop: its payments, refunds, receipts and saved methods, and what may become of them."""
from __future__ import annotations

import datetime
import uuid
from typing import TYPE_CHECKING

from .protocol import JSON, Refused, check_receipt, invalid, kopecks, roubles

if TYPE_CHECKING:
    from .bank import Bank

CARD = {"first6": "555555", "last4": "4477", "expiry_month": "12", "expiry_year": "2030", "card_type": "MasterCard"}
MOST_RECEIPTS = 30
# The limits of one payment, in kopecks.
LEAST, MOST_BY_CARD, MOST_BY_SBP = 100, 35_000_000, 70_000_000
# How long a payment stays in a status, and the reason with which it is then cancelled.
LIVES = {"pending": (datetime.timedelta(hours=1), "expired_on_confirmation"),
         "waiting_for_capture": (datetime.timedelta(days=7), "expired_on_capture")}


def described(kind: str | None) -> JSON:
    """What is told of a way to pay."""
    if kind == "sbp":
        return {"type": "sbp", "payer_bank_details": {"bank_id": "100000000111", "bic": "044525225"}}
    return {"type": "bank_card", "title": "Bank card *4477", "card": CARD}


class Shop:
    """`register` is None, "own" or "other". With one, every payment needs a receipt; without, it may have one."""

    def __init__(
        self, bank: Bank, number: str, secret: str, is_test: bool, has_sbp: bool, register: str | None = None
    ) -> None:
        self.bank, self.number, self.secret = bank, number, secret
        self.is_test, self.has_sbp, self.register = is_test, has_sbp, register
        self.is_enabled, self.may_debit = True, True
        self.payments: dict[str, JSON] = {}
        self.refunds: dict[str, JSON] = {}
        self.receipts: dict[str, JSON] = {}
        self.methods: dict[str, JSON] = {}
        self.keys: dict[str, JSON] = {}
        # What a request has said and no answer shows, by the ID of its payment, method or receipt.
        self.hidden: dict[str, JSON] = {}

    def me(self) -> JSON:
        told: JSON = {
            "account_id": self.number, "status": "enabled" if self.is_enabled else "disabled", "test": self.is_test,
            "itn": "0001000028", "payment_methods": ["bank_card"] + ["sbp"] * self.has_sbp,
            "fiscalization_enabled": self.register is not None}
        if self.register:
            told["fiscalization"] = {"enabled": True, "provider": "avanpost" if self.register == "own" else "atol"}
        return told

    def find(self, things: dict[str, JSON], number: str) -> JSON:
        if number not in things:
            raise Refused(404, "not_found", f"{number} doesn't exist")
        return things[number]

    def check_receipt(self, receipt: JSON | None, total: int) -> None:
        check_receipt(receipt, total, self.register or self.bank.trouble["receipts"])

    def check_way(self, kind: str | None) -> None:
        if kind not in self.me()["payment_methods"]:
            raise invalid("Payment method is not available", "payment_method_data.type")

    def way_back(self, body: JSON) -> str:
        confirmation = body.get("confirmation") or {}
        if confirmation.get("type") != "redirect" or not confirmation.get("return_url"):
            raise invalid("Incorrect confirmation", "confirmation")
        return str(confirmation["return_url"])

    # Payments

    def create(self, body: JSON) -> JSON:
        total, metadata = kopecks(body.get("amount")), body.get("metadata") or {}
        recurs = body.get("save_payment_method") or "payment_method_id" in body
        if not self.is_enabled or recurs and not self.may_debit:
            raise Refused(403, "forbidden", "This store can't make such payments")
        if len(body.get("description") or "") > 128:
            raise invalid("Description is too long", "description")
        if len(metadata) > 16 or any(len(name) > 32 or len(str(value)) > 512 for name, value in metadata.items()):
            raise invalid("Incorrect metadata", "metadata")
        if self.register and body.get("receipt") is None:
            raise invalid("Receipt is missing or illegal", "receipt")
        self.check_receipt(body.get("receipt"), total)
        payment: JSON = {
            "id": str(uuid.uuid4()), "status": "pending", "paid": False, "amount": roubles(total),
            "created_at": self.bank.now(), "description": body.get("description") or "", "metadata": metadata,
            "refundable": False, "test": self.is_test, "recipient": {"account_id": self.number, "gateway_id": "100700"},
        }
        hidden = {"capture": body.get("capture", False), "total": total, "refunded": 0, "receipt": body.get("receipt"),
                  "way": (body.get("payment_method_data") or {}).get("type"), "saves": body.get("save_payment_method")}
        way = self.methods.get(body.get("payment_method_id", ""), {}).get("type") or hidden["way"]
        if not LEAST <= total <= (MOST_BY_SBP if way == "sbp" else MOST_BY_CARD):
            raise invalid("Payment amount is outside the limits of the payment method", "amount.value")
        if "payment_method_id" in body:
            return self.debit(payment, hidden, body["payment_method_id"])
        if hidden["way"]:
            self.check_way(hidden["way"])
        if hidden["way"] == "sbp" and not hidden["capture"]:
            raise invalid("Two-stage payments are not available for this payment method", "capture")
        hidden["return"] = self.way_back(body)
        payment["confirmation"] = {
            "type": "redirect", "confirmation_url": f"{self.bank.address}/pay/{payment['id']}",
            "return_url": hidden["return"]}
        self.payments[payment["id"]], self.hidden[payment["id"]] = payment, hidden
        return payment

    def debit(self, payment: JSON, hidden: JSON, number: str) -> JSON:
        method = self.methods.get(number)
        if method is None or not method["saved"]:
            raise invalid("This payment_method_id doesn't exist or is not saved", "payment_method_id")
        planned = self.bank.trouble["debits"]
        outcome, self.bank.trouble["debits"] = (planned[0] if planned else "succeeded"), planned[1:]
        if outcome == "succeeded":
            outcome = self.hidden[number].get("refusal") or outcome
        if outcome == "forbidden":
            raise Refused(403, "forbidden", "This store can't make recurring payments")
        payment["payment_method"] = {**described(method["type"]), "id": number, "saved": True}
        self.payments[payment["id"]], self.hidden[payment["id"]] = payment, hidden
        if outcome == "succeeded":
            self.succeed(payment)
        elif outcome != "pending":
            self.end(payment, "payment_network", outcome)
        return payment

    def held(self, number: str) -> JSON:
        payment = self.find(self.payments, number)
        if payment["status"] != "waiting_for_capture":
            raise invalid(f"Incorrect payment status: {payment['status']}", "payment_id")
        return payment

    def capture(self, number: str, body: JSON) -> JSON:
        payment, hidden = self.held(number), self.hidden[number]
        total = kopecks(body["amount"]) if body.get("amount") else hidden["total"]
        if total > hidden["total"]:
            raise invalid("Capture amount is larger than payment amount", "amount.value")
        hidden["total"] = total
        payment.update(amount=roubles(total))
        self.succeed(payment)
        return payment

    def cancel(self, number: str) -> JSON:
        payment = self.held(number)
        self.end(payment, "merchant", "canceled_by_merchant")
        return payment

    def answer(self, number: str, agrees: bool) -> None:
        """The payer says yes or no on the bank's page."""
        payment, hidden = self.payments[number], self.hidden[number]
        if payment["status"] != "pending":
            return
        if not agrees:
            self.end(payment, "payment_network", "general_decline")
            return
        payment["payment_method"] = {**described(hidden["way"]), "id": number, "saved": hidden["saves"] is True}
        if hidden["saves"]:
            self.methods[number] = {
                **payment["payment_method"], "status": "active", "holder": {"account_id": self.number}}
        if hidden["capture"] and (hidden["way"] == "sbp" or not self.bank.trouble["hold"]):
            self.succeed(payment)
        else:
            payment.update(status="waiting_for_capture", paid=True)
            self.bank.say("payment.waiting_for_capture", payment)

    def succeed(self, payment: JSON) -> None:
        hidden = self.hidden[payment["id"]]
        payment.update(status="succeeded", paid=True, refundable=True, captured_at=self.bank.now(),
                       income_amount=roubles(hidden["total"] - hidden["total"] * 28 // 1000))
        payment.pop("confirmation", None)
        if hidden["receipt"]:
            self.register_receipt(hidden["receipt"], "cashless", hidden["total"], payment, payment_id=payment["id"])
        self.bank.say("payment.succeeded", payment)

    def end(self, payment: JSON, party: str, reason: str) -> None:
        payment.update(
            status="canceled", paid=False, refundable=False, cancellation_details={"party": party, "reason": reason})
        payment.pop("confirmation", None)
        self.bank.say("payment.canceled", payment)

    def expire(self) -> None:
        """Cancels the payments that their payer has not confirmed, or the shop has not captured, in time."""
        for payment in self.payments.values():
            if payment["status"] in LIVES and "confirmation" in payment:
                life, reason = LIVES[payment["status"]]
                if self.bank.time() >= datetime.datetime.fromisoformat(payment["created_at"]) + life:
                    self.end(payment, "yoo_money", reason)

    # Methods that are saved without money

    def save_method(self, body: JSON) -> JSON:
        if not self.may_debit:
            raise Refused(403, "forbidden", "This store can't make recurring payments")
        self.check_way(body.get("type"))
        number, way_back = str(uuid.uuid4()), self.way_back(body)
        self.hidden[number] = {"return": way_back}
        self.methods[number] = {
            "id": number, "type": body["type"], "saved": False, "status": "pending",
            "holder": {"account_id": self.number},
            "confirmation": {"type": "redirect", "confirmation_url": f"{self.bank.address}/save/{number}"}}
        return self.methods[number]

    def answer_saving(self, number: str, agrees: bool) -> None:
        method = self.methods[number]
        if method["status"] != "pending":
            return
        del method["confirmation"]
        method.update(status="active" if agrees else "inactive", saved=agrees)
        if agrees:
            method.update(described(method["type"]))
            self.bank.say("payment_method.active", method)

    # Refunds

    def refund(self, body: JSON, in_cabinet: bool = False) -> JSON:
        number = body.get("payment_id", "")
        if self.payments.get(number, {}).get("status") != "succeeded":
            raise invalid("Payment cannot be refunded", "payment_id")
        total, hidden = kopecks(body.get("amount")), self.hidden[number]
        if hidden["refunded"] + total > hidden["total"]:
            raise invalid("Refund amount exceeds payment amount", "amount.value")
        if total < LEAST or 0 < hidden["total"] - hidden["refunded"] - total < LEAST:
            raise invalid("A refund takes at least one rouble, and leaves nothing or at least one rouble", "amount.value")
        if not in_cabinet:
            if self.bank.spends("forbid"):
                raise Refused(403, "forbidden", "Refunds are not allowed for this shop")
            # With the whole payment its own receipt is turned round; for a part the shop says what of it.
            if hidden["receipt"] and (body.get("receipt") is None) != (total == hidden["total"]):
                raise invalid("Receipt is for partial refunds only, and needed for them", "receipt")
            self.check_receipt(body.get("receipt"), total)
        refund: JSON = {"id": str(uuid.uuid4()), "payment_id": number, "status": "pending", "amount": roubles(total),
                        "created_at": self.bank.now(), "description": body.get("description") or ""}
        self.refunds[refund["id"]] = refund
        hidden["refunded"] += total
        if not in_cabinet and self.bank.spends("refuse"):
            self.end_refund(refund, well=False)
        elif not self.bank.trouble["slowRefunds"]:
            self.end_refund(refund, well=True)
        return refund

    def end_refund(self, refund: JSON, well: bool) -> None:
        payment, hidden = self.payments[refund["payment_id"]], self.hidden[refund["payment_id"]]
        total = kopecks(refund["amount"])
        if not well:
            hidden["refunded"] -= total
            refund.update(
                status="canceled",
                cancellation_details={"party": "refund_network", "reason": self.bank.trouble["refundReason"]})
            return
        refund.update(status="succeeded")
        gone = total + (kopecks(payment["refunded_amount"]) if "refunded_amount" in payment else 0)
        payment.update(refunded_amount=roubles(gone), refundable=gone < hidden["total"])
        if hidden["receipt"]:
            self.register_receipt(hidden["receipt"], "cashless", total, refund, refund_id=refund["id"])
        self.bank.say("refund.succeeded", refund)

    # Receipts

    def offset(self, body: JSON) -> JSON:
        """The receipt that offsets an advance.

        ЮKassa's OpenAPI file allows a separate refund receipt only in the scenario «payment first, receipt later», for a refund or for
        a cancelled or partly captured payment. These shops send their receipts with the payment, so they take none.
        """
        number, settlements = body.get("payment_id", ""), body.get("settlements") or []
        if body.get("type") not in ("payment", "refund") or body.get("send") is not True or not settlements:
            raise invalid("Type, send and settlements are required")
        if body["type"] == "refund":
            raise invalid("This shop sends a refund receipt only together with its refund", "type")
        if "refund_id" in body:
            raise invalid("A payment receipt names no refund", "refund_id")
        if self.payments.get(number, {}).get("status") != "succeeded":
            raise invalid("Payment takes no receipt", "payment_id")
        if sum(receipt.get("payment_id") == number for receipt in self.receipts.values()) >= MOST_RECEIPTS:
            raise invalid("Too many receipts for this payment", "payment_id")
        total = sum(kopecks(settlement.get("amount"), "settlements.amount") for settlement in settlements)
        self.check_receipt(body, total)
        return self.register_receipt(body, settlements[0].get("type"), total, None, payment_id=number)

    def register_receipt(self, data: JSON, settlement: str, total: int, owner: JSON | None, **of: str) -> JSON:
        fails, waits = self.bank.spends("failReceipts"), self.bank.trouble["slowReceipts"]
        receipt: JSON = {"id": f"rt-{uuid.uuid4()}", "type": "refund" if "refund_id" in of else "payment", **of,
                         "items": data["items"], "settlements": [{"type": settlement, "amount": roubles(total)}]}
        self.receipts[receipt["id"]] = receipt
        self.hidden[receipt["id"]] = {"made": self.bank.now(), "owner": owner}
        self.set_receipt(receipt, "canceled" if fails else "pending" if waits else "succeeded")
        return receipt

    def set_receipt(self, receipt: JSON, status: str) -> None:
        """No notification tells of it."""
        receipt["status"] = status
        if status == "succeeded":
            receipt["registered_at"] = self.bank.now()
        owner = self.hidden[receipt["id"]]["owner"]
        if owner is not None:
            owner["receipt_registration"] = status

    def finish(self, well: bool) -> None:
        """Ends the debits, refunds and receipts that wait."""
        for payment in self.payments.values():
            if payment["status"] == "pending" and "confirmation" not in payment:
                if well:
                    self.succeed(payment)
                else:
                    self.end(payment, "payment_network", "general_decline")
        for refund in self.refunds.values():
            if refund["status"] == "pending":
                self.end_refund(refund, well)
        for receipt in self.receipts.values():
            if receipt["status"] == "pending":
                self.set_receipt(receipt, "succeeded" if well else "canceled")
