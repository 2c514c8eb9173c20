"""What people see: the payer's pages, the list of shops, and a shop's own cabinet."""
from html import escape

from .bank import Bank
from .protocol import JSON, Refused
from .shop import Shop

# The bank's pages are none of ours and look so.
STYLE = (
    "body{font:1.125rem/1.5 sans-serif;max-width:36rem;margin:3rem auto;padding:0 1rem;background:#eef1f4;"
    "color:#1b2530;overflow-wrap:anywhere}h1{font-size:2.25rem;margin:1rem 0 0}li{margin:0 0 1rem}"
    "button,input,select{font:inherit;min-height:3rem;max-width:100%;margin:.25rem 0;padding:0 1.25rem;"
    "box-sizing:border-box;border:1px solid #6a7785;border-radius:4px;background:#fff}"
    "button[value=pay]{background:#0b6b3a;border-color:#0b6b3a;color:#fff}")
STATES = {"pending": "ожидает", "waiting_for_capture": "удержан", "succeeded": "проведён", "canceled": "отменён"}
REGISTERS = {"": "не подключены", "own": "чеки от ЮKassa", "other": "своя касса"}
REFUSALS = {
    "": "проходит", "insufficient_funds": "не хватает денег", "card_expired": "срок карты истёк",
    "permission_revoked": "плательщик отозвал разрешение", "issuer_unavailable": "банк плательщика недоступен",
}
# The troubles that the first page switches: name, words, the value when it is on and when it is off.
SWITCHES = [
    ("notify", "Уведомления не приходят", "off", "once"), ("failReceipts", "Следующий чек не пробивается", 1, 0),
    ("refuse", "Следующий возврат отклоняется", 1, 0), ("drop", "Следующий ответ теряется", 1, 0),
]


class SeeOther(Exception):
    """The browser goes on to the address."""


def document(title: str, body: str) -> str:
    return ('<!doctype html><html lang="ru"><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
            f'<link rel="icon" href="data:,"><style>{STYLE}</style><title>{title}</title>'
            f"<body><p>Учебный эквайринг: настоящие деньги не списываются.</p>{body}</body></html>")


def post(act: str, words: str, fields: str = "", **hidden: str) -> str:
    given = "".join(f'<input type="hidden" name="{name}" value="{escape(value)}">' for name, value in hidden.items())
    return f'<form method="post">{given}{fields} <button name="act" value="{act}">{words}</button></form>'


def choice(label: str, name: str, options: dict[str, str], chosen: str | None) -> str:
    drawn = "".join(f'<option value="{value}"{" selected" * (value == (chosen or ""))}>{words}</option>'
                    for value, words in options.items())
    return f'<label>{label} <select name="{name}">{drawn}</select></label>'


def answer(bank: Bank, path: str, form: dict[str, str] | None) -> str:
    """The page at a path; `form` is None unless one was sent."""
    kind, _, number = path.strip("/").partition("/")
    if kind in ("pay", "save"):
        return payers_page(bank.shop_of(number), kind, number, form)
    if kind == "cabinet":
        return cabinet(bank.shop(number), form)
    if kind == "":
        return shops(bank, form)
    raise Refused(404, "not_found", "no such address")


def payers_page(shop: Shop, kind: str, number: str, form: dict[str, str] | None) -> str:
    thing = shop.find(shop.payments if kind == "pay" else shop.methods, number)
    way_back = shop.hidden[number].get("return")
    if way_back is None:
        raise Refused(404, "not_found", "a debit has no page")
    if form is not None:
        (shop.answer if kind == "pay" else shop.answer_saving)(number, form.get("answer") == "pay")
        raise SeeOther(way_back)
    if kind == "pay":
        heading, words, yes = f"{thing['amount']['value']} ₽", escape(thing["description"]), "Оплатить"
        words += "</p><p>Через СБП." * (shop.hidden[number]["way"] == "sbp")
        words += "</p><p>Способ оплаты сохранится для автоплатежей." * bool(shop.hidden[number]["saves"])
    else:
        heading, words, yes = "Привязка", "Счёт в СБП" if thing["type"] == "sbp" else "Карта *4477", "Привязать"
    buttons = (f'<form method="post"><button name="answer" value="pay">{yes}</button> '
               '<button name="answer" value="refuse">Отказаться</button></form>')
    if thing["status"] != "pending":
        buttons = f'<p>Платёж завершён. <a href="{escape(way_back)}">Вернуться</a></p>'
    return document(f"Оплата {heading}" if kind == "pay" else heading, f"<h1>{heading}</h1><p>{words}</p>{buttons}")


def shops(bank: Bank, form: dict[str, str] | None) -> str:
    if form is not None:
        if form.get("act") in ("real", "test"):
            raise SeeOther(f"/cabinet/{bank.open_shop(is_test=form['act'] == 'test').number}")
        for name, _, on, off in SWITCHES:
            if form.get("act") == name:
                bank.trouble[name] = off if bank.trouble[name] == on else on
        raise SeeOther("/")
    rows = "".join(f'<li><a href="/cabinet/{shop.number}">Магазин {shop.number}</a>{", тестовый" * shop.is_test}</li>'
                   for shop in bank.shops.values())
    switches = "".join(post(name, "Выключить" if bank.trouble[name] == on else "Включить", words)
                       for name, words, on, _ in SWITCHES)
    return document("Магазины", f"<h1>Магазины</h1><ul>{rows}</ul>{post('real', 'Открыть магазин')}"
                                f"{post('test', 'Открыть тестовый магазин')}<h2>Неполадки</h2>{switches}")


def cabinet(shop: Shop, form: dict[str, str] | None) -> str:
    wrong = ""
    if form is not None:
        try:
            act_in_cabinet(shop, form)
            raise SeeOther(f"/cabinet/{shop.number}")
        except Refused as refusal:
            wrong = f'<p role="alert">Не получилось: {escape(refusal.description)}</p>'
    secret = "задан при запуске" if shop is shop.bank.first else f'<code id="secret">{escape(shop.secret)}</code>'
    methods = "".join(
        f"<li>{method.get('title', 'СБП')}, {number}"
        + post("method", "Сохранить", choice("Списание", "refusal", REFUSALS, shop.hidden[number].get("refusal")),
               method=number) + "</li>" for number, method in shop.methods.items() if method["saved"])
    payments = "".join(payment_row(shop, payment) for payment in list(shop.payments.values())[::-1][:100])
    return document(
        f"Магазин {shop.number}",
        f'<h1>Магазин <span id="shop">{shop.number}</span></h1>{wrong}{"<p>Тестовый магазин.</p>" * shop.is_test}'
        f"<p>Секретный ключ: {secret}</p>{post('secret', 'Выпустить новый ключ') * (shop is not shop.bank.first)}"
        f"{post('register', 'Сохранить', choice('Чеки', 'register', REGISTERS, shop.register))}"
        f"<h2>Платежи</h2><ul>{payments}</ul><h2>Сохранённые способы оплаты</h2><ul>{methods}</ul>"
        '<p><a href="/">Все магазины</a></p>')


def act_in_cabinet(shop: Shop, form: dict[str, str]) -> None:
    act = form.get("act")
    if act == "refund":
        amount = {"value": form.get("value", "").strip().replace(",", "."), "currency": "RUB"}
        shop.refund({"payment_id": form.get("payment"), "amount": amount}, in_cabinet=True)
    elif act == "secret" and shop is not shop.bank.first:
        shop.secret = shop.bank.new_secret(shop.is_test)
    elif act == "register" and form.get("register", "") in REGISTERS:
        shop.register = form.get("register") or None
    elif act == "method" and form.get("method") in shop.methods:
        shop.hidden[form["method"]]["refusal"] = form.get("refusal")


def payment_row(shop: Shop, payment: JSON) -> str:
    number = payment["id"]
    lines = [f"<b>{payment['amount']['value']} ₽</b>, {STATES[payment['status']]}", escape(payment["description"]),
             f"<small>{number}</small>"]
    lines += [f"Возврат {refund['amount']['value']} ₽: {STATES[refund['status']]}"
              for refund in shop.refunds.values() if refund["payment_id"] == number]
    lines += [f"Чек «{escape(receipt['items'][0]['description'])}», {receipt['settlements'][0]['amount']['value']} ₽: "
              + STATES[receipt["status"]] for receipt in shop.receipts.values() if receipt.get("payment_id") == number]
    field = '<label>Сумма возврата <input name="value" inputmode="decimal" size="8" required></label>'
    refund = post("refund", "Вернуть", field, payment=number) if payment["refundable"] else ""
    return f'<li id="{number}">{"<br>".join(lines)}{refund}</li>'
