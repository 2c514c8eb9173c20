"""From a mark to the report card, as a mother, a teacher and the deputy head see it."""
import re
import subprocess

from conftest import PHONE, fits, mean_it, press, submit
from opening import terms
from playwright.sync_api import expect


def test_the_report_card_opens_and_tries_out_marks_on_the_device_alone(visitor, demo, family):
    """JR-04 to JR-06, BY-15: a press on a subject shows dates and works; «what if» sends nothing."""
    # The year has marks on any day: the played one gives him one.
    page = visitor("guardian", PHONE).go(f"/journal/children/{family[0]['id']}/results?period={year(demo)}")
    subject = page.locator("main details").first
    expect(subject.locator("time").first).not_to_be_visible()
    subject.locator("summary").click()
    expect(subject.locator("time").first).to_be_visible()
    expect(subject).to_contain_text("средний балл")
    asked = []
    page.on("request", lambda request: asked.append(request.url))
    subject.get_by_role("button", name="5", exact=True).click()
    expect(subject.locator("output")).to_contain_text(re.compile(r"\+ 5 → \d,\d\d"))
    subject.get_by_role("button", name="2", exact=True).click()
    expect(subject.locator("output")).to_contain_text(re.compile(r"\+ 5, 2 → \d,\d\d"))
    assert asked == []


def test_a_report_card_that_lay_open_unfolds_with_the_marks_and_average_of_its_works(visitor, demo, family) -> None:
    page = visitor("guardian", PHONE).go(f"/journal/children/{family[0]['id']}/results?period={year(demo)}")
    subject = page.locator("main details").first
    summary, what_if = subject.locator("summary"), subject.locator("[data-what-if]")
    marks, fraction = summary.text_content(), what_if.get_attribute("data-what-if")
    # The page as it was before a mark came.
    subject.evaluate("""(subject) => {
        subject.querySelector(".weighed").remove();
        subject.querySelector(".mean").textContent = "1,00";
        subject.querySelector("[data-what-if]").dataset.whatIf = "10/10";
    }""")
    held = []
    page.route(re.compile("open="), lambda route: held.append(route))
    with page.expect_request(re.compile("open=")):
        summary.click()
    five = subject.get_by_role("button", name="5", exact=True)
    five.click()
    expect(subject.locator("output")).to_have_text("+ 5 → 3,00")
    held[0].continue_()
    expect(subject.locator("time").first).to_be_visible()
    expect(summary).to_have_text(marks)
    expect(five).to_be_focused()
    total, weights = map(int, fraction.split("/"))
    shown = float(subject.locator("output").inner_text().split()[-1].replace(",", "."))
    assert abs(shown - (total + 50) / (weights + 10)) < 0.01


def test_a_folded_report_card_is_printed_with_its_works_in_whole_words(visitor, demo, family) -> None:
    page = visitor("guardian").go(f"/journal/children/{family[0]['id']}/results?period={year(demo)}")
    page.evaluate("document.fonts.ready")
    printed = subprocess.run(["pdftotext", "-", "-"], input=page.pdf(), capture_output=True, check=True).stdout.decode()
    for words in ("Табель успеваемости", "Математика", "средний балл", "Работа на уроке"):
        assert words in printed


def test_one_press_leads_to_all_that_happened_to_a_mark(visitor, demo, family):
    """BY-14: when it was given and by whom; the page fits a telephone."""
    page = visitor("guardian", PHONE).go(f"/journal/children/{family[0]['id']}/results?period={year(demo)}")
    subject = page.locator("main details").first
    subject.locator("summary").click()
    subject.locator(".log a.mark").first.click()
    expect(page.get_by_role("heading", name="История оценок")).to_be_visible()
    expect(page.locator("main")).to_contain_text(re.compile("оценка|исправлено"))
    page.get_by_role("link", name="Все оценки по предмету").click()
    expect(page.get_by_role("heading", name="История оценок")).to_be_visible()
    fits(page)


def test_a_teacher_sets_the_marks_of_a_period_by_keyboard(visitor, demo, family):
    """FM-2: what is proposed is taken over at once; another mark needs its reason; Enter leads down and saves."""
    school_class = demo.ask(f"select class_id from identity.pupil where person_id = '{family[0]['id']}'")[0][0]
    page = visitor("class-teacher").go(f"/journal/classes/{school_class}/results")
    cells = page.locator("main table input:not([type=hidden])")
    count = cells.count()
    assert count > 20
    cells.first.focus()
    page.keyboard.press("ControlOrMeta+a")
    page.keyboard.type("осв")
    page.keyboard.press("Enter")
    expect(cells.nth(1)).to_be_focused()
    page.keyboard.press("ControlOrMeta+a")
    page.keyboard.type("5 олимпиада")
    page.keyboard.press("Enter")
    page.keyboard.type("6")
    page.keyboard.press("Tab")
    page.locator("main h1").click()
    page.get_by_role("alert").filter(has_text="«6»").get_by_role("button", name="Не записывать").click()
    expect(page.locator(".grid-state")).to_contain_text("Все клетки записаны")
    page.reload()
    expect(cells.first).to_have_value("осв")
    expect(cells.nth(1)).to_have_value("5 олимпиада")
    # On a term's first day the subject may have had no lesson, and so no marks to list.
    if str(demo.today) not in [first for _, first, _ in terms(demo.today)]:
        expect(page.locator("main td.behind", has_text=re.compile("[2-5]")).first).to_be_visible()
    fill = page.get_by_role("button", name=re.compile("выставить предложенные"))
    # In the holidays the period is over, and everybody has his mark already; in its first days nobody has enough marks.
    if fill.count():
        shown = {cell.get_attribute("id"): cell.get_attribute("placeholder") for cell in page.locator("[data-proposed]").all()}
        with page.expect_navigation():
            fill.click()
        assert shown and shown == {cell: page.locator(f"#{cell}").input_value() + "?" for cell in shown}
    for cell in cells.all():
        if not cell.input_value():
            expect(page.locator("main .notice", has_text="останутся пустыми")).to_contain_text(cell.get_attribute("aria-label"))


def test_a_test_beside_the_classwork_is_entered_with_a_thumb(visitor):
    """MK-1, MK-2, MK-6: one more work gets a column of its own; Enter leads down in it; a narrow screen holds both."""
    page = visitor("class-teacher", PHONE).go("/journal/gradebook")
    page.get_by_role("region", name="Все журналы").get_by_role("link").last.click()
    rows = page.locator("main table tbody tr")
    columns = rows.first.locator("input[data-cell]").count()
    more = page.locator("main details", has_text="Ещё одна работа на этом уроке")
    more.locator("summary").click()
    more.locator("input").first.fill(f"Тест {columns}")
    submit(page, "Добавить работу")
    cells = [rows.nth(place).locator("input[data-cell]").last for place in range(3)]
    expect(rows.first.locator("input[data-cell]")).to_have_count(columns + 1)
    # The first row lies next to the head, whose line of works must not cover it.
    cells[0].click()
    page.keyboard.type("4/3")
    page.keyboard.press("Enter")
    expect(cells[1]).to_be_focused()
    page.keyboard.type("2>5")
    page.keyboard.press("Enter")
    page.keyboard.type(".")
    press(page, "ControlOrMeta+Enter")
    mean_it(page)
    for cell, text in zip(cells, ["4/3", "2→5", "•"], strict=False):
        expect(cell).to_have_value(text)
        assert cell.bounding_box()["width"] >= 44
    fits(page)


def year(demo):
    """In which the school year of the demo began."""
    return demo.ask("select extract(year from min(starts_on)) from journal.term")[0][0]
