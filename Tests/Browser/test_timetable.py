"""The timetable: a teacher who is ill, a lesson that changes from a day on, a short day."""
import datetime
import re

import pytest
from conftest import DESK, PASSWORD, PHONE, fits, give_login, sign_in, submit
from playwright.sync_api import expect


def ids(demo, number):
    return demo.ask(f"select id from journal.directory_person where roster_number = '{number}'")[0][0]


def sheets(page):
    """How many sheets of paper a page takes."""
    return len(re.findall(rb"/Type\s*/Page\b", page.pdf(format="A4")))


@pytest.mark.parametrize("size", [DESK, PHONE], ids=["desk", "phone"])
def test_a_teacher_is_ill_for_three_days(visitor, demo, size):
    """LS-12 to LS-14: the deputy head joins groups, replaces and cancels; a pupil of the second group sees his own day, the list prints."""
    ill, today = ids(demo, "S012"), demo.today
    deputy = visitor("deputyHead", size)
    page = deputy.go("/journal/substitutions")
    page.get_by_label("Кого не будет").select_option(ill)
    page.get_by_label("По какой день").fill((today + datetime.timedelta(days=2)).isoformat())
    submit(page, "Записать отсутствие")
    expect(page.locator("main")).to_contain_text("Не будет:")
    picks = page.locator("main select[name^='do-']").all()
    together = [pick.locator("option[value^='together-']") for pick in picks]
    assert len(picks) >= 2 and any(groups.count() for groups in together)
    # One lesson is not held: a whole class's, where there is one.
    off = next((place for place, groups in enumerate(together) if not groups.count()), 0)
    for place, pick in enumerate(picks):
        free = pick.locator("optgroup[label='Свободны и ведут этот предмет'] option")
        if place == off:
            pick.select_option("cancelled")
        elif together[place].count():
            pick.select_option(together[place].first.get_attribute("value"))
        elif free.count():
            pick.select_option(free.nth(place % free.count()).get_attribute("value"))
    submit(page, "Сохранить")
    expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()
    fits(page)

    gone = demo.ask(f"select held_on from journal.lesson_change where is_cancelled and '{ill}' = any(was_teacher_ids) order by 1")[0][0]
    day = deputy.go(deputy.go("/journal/substitutions").url + f"?day={gone}")
    expect(day.locator("main table")).to_contain_text("отменён")
    # On paper the list is alone, on one sheet.
    day.emulate_media(media="print")
    expect(day.locator("main table")).to_be_visible()
    expect(day.get_by_role("button", name="Записать отсутствие")).to_be_hidden()
    assert sheets(day) == 1
    day.emulate_media(media="screen")
    fits(day)

    # A pupil of the second group has one lesson of English at that hour: with the other group.
    group, joined = demo.ask(f"""
        select group_id, held_on from journal.lesson_change
        where joined_with is not null and '{ill}' = any(was_teacher_ids) order by held_on""")[0]
    number = demo.ask(f"""
        select roster_number from journal.study_group_member join journal.directory_person on id = person_id
        where group_id = '{group}' and until_on is null order by 1""")[0][0]
    pupil = visitor(size=size)
    sign_in(pupil.page, give_login(demo, number), PASSWORD)
    own = pupil.go(f"/journal/timetable?week={joined}")
    english = own.locator("main tbody tr", has_text="Английский язык")
    expect(english.filter(has_text="группы вместе").first).to_be_visible()
    assert set(re.findall(r"\d группа", " ".join(english.all_inner_texts()))) == {"2 группа"}
    fits(own)


@pytest.mark.parametrize(("size", "later"), [(DESK, 0), (PHONE, 1)], ids=["desk", "phone"])
def test_lessons_change_places_and_one_is_added(visitor, demo, guardian, size, later):
    """LS-12: the page offers what is possible; a family reads it at once."""
    # In the holidays only today has lessons, and those that a teacher has written down stay where they are.
    written = {line[0] for line in demo.ask(f"select class_id from journal.lesson where day = '{demo.today}'")}
    # The bells ring for seven lessons, and the older classes have no hour left for another.
    full = {line[0] for line in demo.ask("select distinct class_id from journal.class_day where jsonb_array_length(lessons) >= 7")}
    family = next(one for one in iter(guardian, None) if one.children[0].school_class not in written | full)
    added = f"Консультация {later + 1}"
    school_class = family.children[0].school_class
    days = [line[0] for line in demo.ask(f"""
        select day from journal.class_day where class_id = '{school_class}' and day > '{demo.today}' and jsonb_array_length(lessons) > 1
        order by day limit 10""")]
    deputy = visitor("deputyHead", size)
    plan = deputy.go("/journal/substitutions").url

    def swaps_of(day):
        """The ways to swap a lesson of a day: none where each teacher is busy at the other hours."""
        links = deputy.go(f"{plan}?day={day}&class={school_class}").locator("[aria-labelledby=lessons] ul.rows a").all()
        for lesson in [link.get_attribute("href") for link in links]:
            ways = deputy.go(lesson).get_by_role("navigation", name="Поменять местами с уроком").get_by_role("link")
            if ways.count():
                return ways
        return None

    # Before and in the holidays no school day may follow; today always is one.
    day, swaps = next((day, swaps) for day in [*days[later::2], str(demo.today)] if (swaps := swaps_of(day)))
    address = f"{plan}?day={day}&class={school_class}"
    page = deputy.page
    swaps.first.click()
    expect(page.get_by_label("Поменять уроки местами")).to_be_checked()
    fits(page)
    submit(page, "Сохранить")
    expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()

    deputy.go(address).get_by_role("navigation", name="Свободные часы этого дня").get_by_role("link").first.click()
    page.get_by_label("Предмет", exact=True).fill(added)
    fits(page)
    submit(page, "Добавить")
    expect(page.locator("main table")).to_contain_text(added)

    own = visitor(size=size)
    sign_in(own.page, family.login, PASSWORD)
    seen = own.go(f"/journal/timetable?week={day}")
    expect(seen.locator("main tbody tr").filter(has_text=added)).to_contain_text("дополнительный")
    expect(seen.locator("main tbody tr").filter(has_text="перенесён с").first).to_be_visible()
    fits(seen)


def test_hours_of_substitution_add_up(visitor, demo):
    """LS-13: what the teachers did for others is the sum below."""
    page = visitor("deputyHead").go("/journal/substitutions")
    page.get_by_role("link", name="Часы за месяц").click()
    expect(page.locator("main h1")).to_have_text("Часы замен")
    hours = [int(text) for text in page.locator("main table").first.locator("tbody td.a").all_inner_texts()]
    assert hours and (len(hours) == 1 or hours[-1] == sum(hours[:-1]))


def test_a_lesson_changes_from_a_day_on(visitor, demo):
    """LS-7, LS-12: what stands in the way is said before; the weeks before stay as they were."""
    school_class = demo.ask("select id from journal.directory_class where grade = 4 and letter = 'А' and not ended")[0][0]
    monday = demo.today + datetime.timedelta(days=7 - demo.today.weekday())
    page = visitor("deputyHead", PHONE).go(f"/journal/timetable?of=class-{school_class}")
    page.get_by_role("link", name="Изменить расписание").click()
    expect(page.locator("main h1")).to_have_text("Изменить расписание")
    fits(page)
    cell = page.locator(".week-plan tbody td").first
    lesson = cell.locator("a").first
    name = lesson.locator("b").inner_text()
    lesson.click()
    page.get_by_label("Действует с").fill(monday.isoformat())
    number = page.get_by_label("Урок", exact=True)
    usual = number.input_value()
    number.select_option(str(int(usual) + 1))
    submit(page, "Сохранить")
    expect(page.get_by_role("alert").filter(has_text="другой урок")).to_be_visible()
    fits(page)
    page.get_by_label("Урок", exact=True).select_option(usual)
    page.get_by_label("Кабинет").fill("Библиотека")
    submit(page, "Сохранить")
    expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()
    both = cell.locator("a", has_text=name)
    expect(both).to_have_count(2)
    expect(both.filter(has_text="Библиотека")).to_have_count(1)


def test_a_short_day_is_chosen_on_the_page_of_the_year(visitor, demo):
    """LS-8: families see in timetable and diary what rings then."""
    planned = demo.ask("select day from journal.short_day join journal.term on day between starts_on and ends_on order by day desc")
    # After the year's last term only today has lessons.
    day = planned[0][0] if planned else str(demo.today)
    deputy = visitor("deputyHead")
    year = f"/journal/schools/{demo.ask('select id from journal.directory_school where not ended order by id')[0][0]}/school-year"
    mother = visitor("guardian")
    for minutes in (40, 30):
        page = deputy.go(year)
        page.get_by_role("heading", name="Сокращённые дни").click()
        page.locator("#short").fill(day)
        page.get_by_label("Расписание звонков").select_option(label=f"Уроки по {minutes} минут")
        submit(page, "Добавить сокращённый день")
        expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()
        for where in ("timetable", "diary"):
            seen = mother.go(f"/journal/{where}")
            seen = mother.go(seen.url.split("?")[0] + f"?week={day}")
            expect(seen.locator("main")).to_contain_text(f"Уроки по {minutes} минут")


def test_the_holidays_of_the_year_are_behind_one_button(visitor):
    """JR-14."""
    page = visitor("guardian").go("/journal/timetable")
    page.get_by_text("Даты каникул").click()
    expect(page.get_by_text("Зимние каникулы")).to_be_visible()
