"""BY-01: a reload, Back and Forward never repeat or undo a finished sale, and an unanswered one keeps its id."""
import json
import subprocess
from pathlib import Path

import pytest
from another_clock import for_browsers
from conftest import wait_for
from playwright.sync_api import expect
from test_old_browser import SEEN, send
from test_till import button, hungry, opened, read, switch_on

TEA = "Чай с лимоном"
#: In the worker: `lose` is "forms", "answers" to forms or nothing, `pages` says whether pages come, and `posts` counts the forms.
NETWORK = """() => {
    const send = fetch;
    self.network = { lose: null, pages: true, posts: 0 };
    self.fetch = async (request) => {
        const isForm = request.method === "POST";
        network.posts += isForm;
        if (isForm && network.lose === "answers") await send(request);
        if (isForm ? network.lose : !network.pages) throw new TypeError("no network");
        return send(request);
    };
}"""
payments = pytest.mark.parametrize("payment", ["account", "cash"])


class Till:
    """A cashier's page with its worker, and one child who buys there."""

    def __init__(self, cashier, demo):
        self.demo, self.context = demo, cashier.context
        [(self.child, self.surname, self.card)] = hungry(demo, 1)
        self.earlier = {}
        self.earlier = self.sales()
        with self.context.expect_event("serviceworker") as started:
            self.page = opened(cashier)
        wait_for(lambda: self.page.evaluate("navigator.serviceWorker.controller !== null"), "the worker serves the page")
        self.worker = started.value
        self.worker.evaluate(NETWORK)

    def sales(self):
        """The state of each sale that the test has made, by id."""
        rows = self.demo.ask(f"""
            select id, case when undone_because is null then state else 'undone' end from canteen.sale where person_id = '{self.child}'
            union all
            select id, case when undone_at is null then 'completed' else 'undone' end from canteen.cash_sale
            where person_id = '{self.child}'""")
        return {sale: state for sale, state in rows if sale not in self.earlier}

    def network(self, lose=None, pages=True):
        self.worker.evaluate("(state) => { Object.assign(network, state); }", {"lose": lose, "pages": pages})

    def disconnect(self):
        self.network("forms", pages=False)
        self.context.set_offline(True)

    def reconnect(self):
        self.network()
        self.context.set_offline(False)
        self.page.evaluate("dispatchEvent(new Event('online'))")
        self.expect_sent()

    def open_bill(self):
        """Returns the bill's id."""
        with self.page.expect_navigation():
            read(self.page, self.card)
        button(self.page, TEA).click()
        return self.page.locator("[name=sale]").input_value()

    def press(self, payment):
        self.page.locator("[data-cash]:visible" if payment == "cash" else ".pay:visible").click()

    def pay(self, payment):
        with self.page.expect_navigation():
            self.press(payment)

    def expect_sent(self):
        expect(self.page.get_by_text("Сеть снова есть, всё отправлено")).to_be_visible()

    def expect_no_bill(self):
        expect(self.page.locator("[data-guest]:visible")).to_be_visible()
        expect(self.page.locator(".bill:visible")).to_have_count(0)

    def expect_waiting(self, count):
        expect(self.page.get_by_text(f"Продаж и отмен в очереди на отправку: {count}")).to_be_visible()

    def expect_forms(self, count):
        assert self.worker.evaluate("network.posts") == count

    def expect_sales(self, states):
        wait_for(lambda: "pending" not in self.sales().values(), "the sales have ended")
        assert self.sales() == states


@pytest.fixture
def till(visitor, demo):
    cashier = visitor("cashier")
    yield Till(cashier, demo)
    cashier.complaints[:] = [said for said in cashier.complaints if "net::ERR" not in said]


@payments
def test_a_reload_leaves_a_paid_sale_alone(till, payment):
    sale = till.open_bill()
    till.pay(payment)
    expect(till.page.locator("[data-paid]")).to_contain_text("Оплачено")
    till.disconnect()
    till.page.reload()
    till.expect_forms(1)
    till.expect_no_bill()
    till.page.keyboard.press("Escape")
    till.expect_waiting(0)
    till.reconnect()
    till.expect_sales({sale: "completed"})


def test_a_reload_repeats_no_undoing(till):
    sale = till.open_bill()
    till.pay("cash")
    till.page.get_by_text("Отмена продажи").first.click()
    with till.page.expect_navigation():
        till.page.locator(f"[data-sale='{sale}'] button").click()
    expect(till.page.locator("[data-ready]")).to_be_visible()
    # The browser has not noticed that the server is gone.
    till.network("forms", pages=False)
    till.page.reload()
    till.expect_forms(2)
    till.expect_waiting(0)
    till.expect_sales({sale: "undone"})


def test_back_and_forward_show_no_answered_bill(till):
    till.open_bill()
    till.page.locator("#given").fill("1")
    till.pay("cash")
    till.page.reload()
    expect(till.page.get_by_role("alert").filter(has_text="Наличных не хватает")).to_be_visible()
    sale = till.page.locator("[name=sale]").input_value()
    till.page.locator("#given").fill("100")
    till.pay("cash")
    for step in ("back", "back", "forward", "forward"):
        with till.page.expect_navigation(url="**/canteen/till"):
            till.page.evaluate(f"history.{step}()")
        till.expect_no_bill()
    till.expect_forms(2)
    till.expect_sales({sale: "completed"})


def test_a_bill_that_was_sold_offline_does_not_come_back(till):
    sale = till.open_bill()
    till.page.evaluate("dispatchEvent(new Event('offline'))")
    till.press("cash")
    expect(till.page.locator("[data-done]")).to_contain_text("Записано без сети")
    till.page.reload()
    till.expect_no_bill()
    expect(till.page.locator("[data-ready]")).to_be_visible()
    till.expect_sales({sale: "completed"})


@payments
@pytest.mark.parametrize("lost", ["forms", "answers"])
def test_an_unanswered_bill_keeps_its_id(till, payment, lost):
    sale = till.open_bill()
    till.network(lost, pages=False)
    till.pay(payment)
    till.disconnect()
    for step in (till.page.reload, till.page.go_back):
        step()
        expect(till.page.locator("[data-lines]")).to_contain_text(TEA)
    expect(till.page.locator(".pay:visible" if payment == "cash" else "[data-cash]:visible")).to_be_disabled()
    till.press(payment)
    till.expect_waiting(1)
    till.page.reload()
    till.expect_no_bill()
    till.reconnect()
    till.expect_sales({sale: "completed"})


def test_an_unanswered_bill_that_is_dropped_is_taken_back(till):
    sale = till.open_bill()
    till.network("answers", pages=False)
    till.pay("account")
    till.disconnect()
    expect(till.page.locator("[data-lines]")).to_contain_text(TEA)
    till.page.keyboard.press("Escape")
    till.expect_waiting(1)
    till.page.reload()
    till.expect_no_bill()
    till.reconnect()
    till.expect_sales({sale: "undone"})


def test_a_lost_answer_is_replaced_by_the_servers_list(till):
    sale = till.open_bill()
    till.page.locator("#given").fill("100")
    till.network("answers")
    till.pay("cash")
    for words in ("Уже оплачено", till.surname, "Сдача"):
        expect(till.page.locator("[data-paid]")).to_contain_text(words)
    till.expect_no_bill()
    till.expect_sales({sale: "completed"})


def test_a_scan_that_a_reload_interrupts_is_sold_once(till):
    switch_on(till.page)
    till.page.evaluate("() => { const send = fetch; window.fetch = (...request) => send(...request).then(() => new Promise(() => {})); }")
    read(till.page, till.card)
    [sale] = wait_for(till.sales, "the scan has arrived")
    till.disconnect()
    till.page.reload()
    expect(till.page.locator("[data-done]")).to_contain_text(till.surname)
    till.reconnect()
    till.expect_sales({sale: "completed"})


def test_the_offline_copy_gets_every_module(till):
    """A released page that is still open after an upgrade stores the new page without its modules."""
    modules = till.page.evaluate("""() => performance.getEntriesByType("resource").map((one) => one.name)
        .filter((name) => name.includes("/canteen/assets/") && name.endsWith(".js"))""")
    assert len(modules) > 10
    till.page.evaluate("(all) => caches.open('till').then((cache) => Promise.all(all.map((one) => cache.delete(one))))", modules)
    till.page.reload()
    expect(till.page.locator("[data-ready]")).to_be_visible()
    assert all(till.page.evaluate("(all) => Promise.all(all.map((one) => caches.match(one).then(Boolean)))", modules))


def test_a_till_sells_and_reloads_in_a_browser_of_2020(demo):
    """BY-12: Chromium 87 runs the modules, and its reload sends no form again."""
    cashier, address = next(one for one in demo.facts["signIns"] if one["who"] == "cashier"), demo.facts["address"]
    steps = [
        f"{address}/identity/sign-in", send(login=cashier["login"], password=cashier["password"]), f"{address}/canteen/till?cash=1",
        "for (const one of ['.tile', '.pay']) document.querySelector(one).click();", "location.reload();"]
    with for_browsers():
        done = subprocess.run(
            ["/usr/bin/python3", Path(__file__).with_name("old_browser.py"), SEEN], input=json.dumps(steps),
            stdout=subprocess.PIPE, text=True, check=True, timeout=180)
    *_, paid, reloaded = map(json.loads, done.stdout.splitlines())
    assert "Оплачено наличными" in paid["text"] and "Оплачено" not in reloaded["text"]
    assert reloaded["errors"] == []


def test_an_interrupted_renewal_keeps_the_offline_copy(till):
    till.page.add_init_script("Cache.prototype.addAll = async () => { window.isInterrupted = true; throw new TypeError('no network'); }")
    till.disconnect()
    till.expect_waiting(0)
    till.reconnect()
    wait_for(lambda: till.page.evaluate("window.isInterrupted"), "the page renews its copy")
    till.disconnect()
    expect(till.page.get_by_text("Сеть снова есть")).to_have_count(0)
    till.page.reload()
    till.expect_waiting(0)
    read(till.page, till.card)
    expect(button(till.page, TEA)).to_be_visible()
