"""What Chromium puts on A4, read back from its PDF."""
import re
import subprocess

from conftest import DESK
from playwright.sync_api import expect

# Every word of the tables that the page has, folded or scrolled away too; not what is only for screen readers or the screen.
CELLS = """() => [...document.querySelectorAll('main table')].filter(table => !table.closest('.noprint')).flatMap(table => {
    const copy = table.cloneNode(true);
    for (const one of copy.querySelectorAll('.vh, .noprint, .btn, .confirm, .why p, svg')) one.remove();
    const texts = document.createTreeWalker(copy, NodeFilter.SHOW_TEXT), words = [];
    while (texts.nextNode()) words.push(...texts.currentNode.data.split(/\\s+/));
    return words.filter(Boolean);
})"""


def text_of(pdf):
    return subprocess.run(["pdftotext", "-raw", "-", "-"], input=pdf, capture_output=True, check=True).stdout.decode()


def printed_whole(page):
    """The page on paper, without spaces. It has school and date, no footer, and each word of its tables as often as they have it."""
    words = page.evaluate(CELLS)
    folded = page.locator("details:not([open])").count()
    text = "".join(text_of(page.pdf(prefer_css_page_size=True, format="A4", margin=dict.fromkeys(("left", "right"), "1cm"))).split())
    assert re.match(r".*Данныена.*Напечатано\d\d\.\d\d\.\d{4}", text[:200]), text[:200]
    assert text.count("Данныена") == 1 and "Телефонышколы" not in text and "Всеразделы" not in text
    assert words and [word for word in set(words) if text.count(word) < words.count(word)] == [], page.url
    # The screen is as it was.
    assert page.locator("details:not([open])").count() == folded and page.locator("main [style]").count() == 0
    return text


def test_a_gradebook_keeps_its_last_column_and_leads_to_its_pdf(visitor, demo):
    """AR-2, AB-5: the class teacher finds the papers from «Мой класс»; the browser prints even a year's register to its last lesson."""
    teacher = visitor("class-teacher", DESK)
    page = teacher.go("/journal/my-class")
    home = re.search(r"classes/([\w-]+)", page.url).group(1)
    page.get_by_role("link", name="Документы", exact=True).click()
    cards = text_of(page.request.get(page.get_by_role("link", name="Табели успеваемости").get_attribute("href")).body())
    with page.expect_navigation():
        page.get_by_role("link", name="Список класса").click()
    pupils = page.locator(".class-list b").all_text_contents()
    assert len(pupils) == cards.count("\f") > 10 and all(name in cards for name in pupils)

    subject, year = demo.ask(
        f"select subject, extract(year from max(day) - 182) from journal.lesson where class_id = '{home}' and group_id is null"
        " group by 1 order by count(*) desc, 1 limit 1")[0]
    teacher.go(f"/journal/classes/{home}/gradebook?subject={subject}")
    printed_whole(page)
    with page.expect_download() as download:
        page.get_by_role("link", name="Для печати, PDF").click()
    assert f"{subject} · " in text_of(download.value.path().read_bytes())
    teacher.go(f"/journal/classes/{home}/register?subject={subject}&period={year}")
    assert "Итог" in printed_whole(page)


def test_a_family_prints_what_is_folded_under_the_full_name(visitor, demo, family):
    mother = visitor("guardian", DESK)
    child = family[0]["id"]
    surname = demo.ask(f"select surname from identity.person where id = '{child}'")[0][0]
    page = mother.go(f"/journal/children/{child}/portfolio")
    expect(page.locator("details:not([open]) table").first).to_be_attached()
    assert surname in printed_whole(page)
    # The report card has no dates before it is unfolded or printed.
    year = demo.ask("select extract(year from min(starts_on)) from journal.term")[0][0]
    mother.go(f"/journal/children/{child}/results?period={year}")
    expect(page.locator(".log time")).to_have_count(0)
    text = "".join(text_of(page.pdf(format="A4")).split())
    assert page.locator(".log time").first.text_content() in text and "Датыиработы" not in text
    # Only its switch names a statement's period.
    period = mother.go(f"/ledger/children/{child}/statement").locator(".pager b").inner_text()
    assert "".join(period.split()) in "".join(text_of(page.pdf(format="A4")).split())
