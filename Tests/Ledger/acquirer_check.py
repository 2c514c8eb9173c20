"""The emulator of the acquirer, asked by the acquirer's own client library: what the library understands is the protocol.

acquirer_check.py ADDRESS SHOP SECRET    prints one line for everything that holds; ends with 1 at the first thing that does not.
"""
import json
import sys
import urllib.parse
import urllib.request
import uuid

from yookassa import Configuration, Payment, PaymentMethod, Receipt, Refund, Settings
from yookassa.domain.exceptions import BadRequestError, ForbiddenError, NotFoundError, UnauthorizedError
from yookassa.domain.notification import WebhookNotificationFactory

address, shop, secret = sys.argv[1:4]
Configuration.configure(shop, secret, api_url=f"{address}/v3", timeout=5000, max_attempts=1, verify=False)


def holds(what, is_so):
    if not is_so:
        sys.exit(f"does not hold: {what}")
    print(what)


def refused(error, what, act):
    try:
        act()
    except error as refusal:
        return holds(what, refusal.content.get("type") == "error" if isinstance(refusal.content, dict) else True)
    sys.exit(f"was not refused: {what}")


def order(total="100.00", **more):
    return {"amount": {"value": total, "currency": "RUB"}, "confirmation": {"type": "redirect", "return_url": "https://localhost/back"},
            "capture": True, "description": "Пополнение лицевого счёта 0270000001", "metadata": {"order": "7"}, **more}


def say(payment, answer):
    """Answers on the bank's page as a payer does, without following the way back."""
    class Stay(urllib.request.HTTPRedirectHandler):
        def redirect_request(self, *_):
            return None
    try:
        urllib.request.build_opener(Stay).open(payment.confirmation.confirmation_url, urllib.parse.urlencode({"answer": answer}).encode())
    except urllib.error.HTTPError as way_back:
        return way_back.code, way_back.headers["Location"]


def control(name, **body):
    return json.load(urllib.request.urlopen(f"{address}/emulator/{name}", json.dumps(body).encode()))


def create(body):
    return Payment.create(body, str(uuid.uuid4()))


def paid_for(body):
    made = create(body)
    say(made, "pay")
    return Payment.find_one(made.id)


holds("the account answers", Settings.get_account_settings()["account_id"] == shop)
key = str(uuid.uuid4())
payment = Payment.create(order(), key)
holds("a payment begins pending and unpaid", payment.status == "pending" and not payment.paid)
holds("the same key gives the same payment", Payment.create(order(), key).id == payment.id)
refused(BadRequestError, "the same key with another sum is refused", lambda: Payment.create(order("200.00"), key))
holds("another key gives another payment", Payment.create(order(), str(uuid.uuid4())).id != payment.id)
holds("the payer goes back to us", say(payment, "pay") == (303, "https://localhost/back"))
paid = Payment.find_one(payment.id)
holds("it has succeeded", paid.status == "succeeded" and paid.paid and str(paid.amount.value) == "100.00")
holds("the card and our word came with it", paid.payment_method.card.last4 == "4477" and paid.metadata["order"] == "7")
holds("it stays so, whatever the payer says later", say(payment, "refuse") and Payment.find_one(payment.id).status == "succeeded")
notice = WebhookNotificationFactory().create({"type": "notification", "event": "payment.succeeded", "object": dict(paid)})
holds("a notification of it can be read", notice.event == "payment.succeeded" and notice.object.id == payment.id)

declined = Payment.create(order(), str(uuid.uuid4()))
say(declined, "refuse")
declined = Payment.find_one(declined.id)
holds("a refused one is cancelled with party and reason", declined.status == "canceled" and declined.cancellation_details.reason == "general_decline")

held = Payment.create(order(capture=False), str(uuid.uuid4()))
refused(BadRequestError, "what is not held cannot be captured", lambda: Payment.capture(held.id))
say(held, "pay")
holds("a payment in two steps is held", Payment.find_one(held.id).status == "waiting_for_capture")
holds("a part of it can be captured", Payment.capture(held.id, {"amount": {"value": "60.00", "currency": "RUB"}}).amount.value == 60)
let_go = Payment.create(order(capture=False), str(uuid.uuid4()))
say(let_go, "pay")
holds("what is held can be let go", Payment.cancel(let_go.id).cancellation_details.party == "merchant")

refund_key = str(uuid.uuid4())
back = {"payment_id": payment.id, "amount": {"value": "40.00", "currency": "RUB"}}
refund = Refund.create(back, refund_key)
holds("a part is given back", refund.status == "succeeded" and Refund.create(back, refund_key).id == refund.id)
refused(BadRequestError, "no more than was paid is given back",
        lambda: Refund.create({**back, "amount": {"value": "60.01", "currency": "RUB"}}, str(uuid.uuid4())))
holds("the refunds of a payment are listed", [one.id for one in Refund.list({"payment_id": payment.id}).items] == [refund.id])
holds("the payment says what was given back", Payment.find_one(payment.id).refunded_amount.value == 40)

line = {"description": "Аванс за питание", "quantity": "1.0", "amount": {"value": "100.00", "currency": "RUB"}, "vat_code": 1,
        "payment_mode": "advance", "payment_subject": "payment"}
receipt = {"customer": {"email": "p@example.ru"}, "tax_system_code": 1, "items": [line]}
holds("a receipt is taken", Payment.create(order(receipt=receipt), str(uuid.uuid4())).status == "pending")
receipted = Payment.create(order(receipt=receipt), str(uuid.uuid4()))
say(receipted, "pay")
whole = {"payment_id": receipted.id, "amount": {"value": "100.00", "currency": "RUB"}}
refused(BadRequestError, "the whole payment goes back without a receipt of ours",
        lambda: Refund.create({**whole, "receipt": receipt}, str(uuid.uuid4())))
holds("and then it does", Refund.create(whole, str(uuid.uuid4())).status == "succeeded")
refused(BadRequestError, "a receipt of another sum is refused",
        lambda: Payment.create(order("99.00", receipt=receipt), str(uuid.uuid4())))
refused(NotFoundError, "what does not exist is not found", lambda: Payment.find_one(str(uuid.uuid4())))
holds("payments are listed", len(Payment.list({"limit": 10}).items) >= 5)
first = Payment.list({"limit": 3})
second = Payment.list({"limit": 100, "cursor": first.next_cursor})
holds("a cursor leads to the rest", [one.id for one in first.items + second.items]
      == [one["id"] for one in control("state")["payments"]][::-1] and second.next_cursor is None)
holds("a list keeps to its time", Payment.list({"created_at.lt": "2020-01-01T00:00:00.000Z"}).items == [])

by_sbp = {"payment_method_data": {"type": "sbp"}}
holds("СБП is named in what it has paid", paid_for(order(**by_sbp)).payment_method.type == "sbp")
refused(BadRequestError, "СБП has one stage", lambda: create(order(capture=False, **by_sbp)))

saved = paid_for(order(save_payment_method=True)).payment_method
debit = {"amount": {"value": "10.00", "currency": "RUB"}, "capture": True, "payment_method_id": saved.id}
holds("a saved method is debited without the payer", saved.saved and create(debit).status == "succeeded")
refused(BadRequestError, "one that was not saved is not", lambda: create({**debit, "payment_method_id": payment.id}))
control("trouble", debits=["card_expired", "forbidden"])
holds("a refused debit has its reason", create(debit).cancellation_details.reason == "card_expired")
refused(ForbiddenError, "a shop may lack the permission", lambda: create(debit))
method = PaymentMethod.create({"type": "bank_card", "confirmation": order()["confirmation"]}, str(uuid.uuid4()))
say(method, "pay")
holds("a method is saved without money",
      method.status == "pending" and PaymentMethod.find_one(method.id).status == "active")

control("trouble", failReceipts=1)
advance = paid_for(order(receipt=receipt))
holds("a payment succeeds while its receipt fails", advance.paid and advance.receipt_registration == "canceled")
offset = {"type": "payment", "payment_id": advance.id, "send": True, "customer": receipt["customer"],
          "items": [{**line, "payment_mode": "full_payment"}],
          "settlements": [{"type": "prepayment", "amount": line["amount"]}]}
refused(BadRequestError, "no refund receipt takes an offset back", lambda: Receipt.create({**offset, "type": "refund"}, str(uuid.uuid4())))
made = [Receipt.create(offset, str(uuid.uuid4())) for _ in range(29)]
holds("an advance is offset", made[0].status == "succeeded" and made[0].settlements[0].type == "prepayment")
refused(BadRequestError, "a payment has 30 receipts at most", lambda: Receipt.create(offset, str(uuid.uuid4())))
holds("they are listed", len(Receipt.list({"payment_id": advance.id, "limit": 100}).items) == 30)

foreign = control("refund", payment=advance.id, value="20.00")
holds("a refund in the cabinet is one like any other",
      Refund.find_one(foreign["id"]).payment_id == advance.id
      and Payment.find_one(advance.id).refunded_amount.value == 20)
control("clock", forward=86400)
holds("a key lives a day", Payment.create(order(), key).id != payment.id)

other = control("shops", register="own")
Configuration.configure(other["shop"], other["secret"], api_url=f"{address}/v3", timeout=5000, max_attempts=1)
me = Settings.get_account_settings()
holds("another shop says what it is", not me["test"] and me["fiscalization"]["provider"] == "avanpost")
refused(NotFoundError, "it knows nothing of the first", lambda: Payment.find_one(payment.id))
refused(BadRequestError, "with a register it wants a receipt", lambda: create(order()))
Configuration.configure(shop, "another", api_url=f"{address}/v3", timeout=5000, max_attempts=1, verify=False)
refused(UnauthorizedError, "a wrong secret is refused", lambda: Payment.find_one(payment.id))
