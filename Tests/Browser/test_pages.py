"""Every page of everybody, on a phone and on a desk: it ends within three screens, nothing sticks out, everything has a name, the
keyboard reaches it.

The walk opens the pages that are listed here, and one of each other kind that their links lead to. The pages of families and of
the public, and everybody's first page, are also checked by axe-core and with enlarged text.
"""
import re
from collections import deque
from urllib.parse import urlsplit

import pytest
from accessibility import axe_violations, large_text_faults
from conftest import DESK, PASSWORD, PHONE, give_login, sign_in

SCREENS = 3
#: Whose every page gets the costlier checks; of the others only the first one does.
AUDITED = {"guardian", "small-guardian", "pupil", None}
#: Where contrast is checked too: all pages take their colours from the same few tokens.
COLOURED = {"/", "/identity/sign-in", "/journal/diary", "/notifier/parts"}
#: The kinds of pages that may be longer, and why.
LONG = {
    "/notifier/parts": "a catalogue of every part of the interface, for developers",
    "/notifier/letters/*": "a letter, shown as it was sent",
}
#: Links to files, and ways out of a session or to another system.
NO_PAGE = re.compile(r"\.\w+$|-example$|/kept$|/files?/|sign-out|renewal|gosuslugi|unsubscribe")

# {child} is the demo mother's elder child, {class} his class, {parent} the mother, {register} the municipality, {palace} its organisation,
# and {small} the school that keeps its marks elsewhere.
PAGES = {
    "guardian": [
        "/", "/journal/diary", "/journal/timetable", "/ledger/money", "/canteen/meals", "/access/attendance", "/notifier/letters", "/identity/profile",
        "/identity/family", "/identity/family/consents", "/identity/sections", "/identity/profile/second-factor", "/identity/profile/consents", "/identity/profile/export",
        "/identity/profile/deletion", "/identity/profile/confirmation", "/identity/children/{child}/looks", "/identity/children/{child}/pin",
        "/identity/children/{child}/transfer", "/identity/children/{child}/certificate", "/identity/children/{child}/consents",
        "/identity/children/{child}/export", "/identity/children/{child}/deletion", "/ledger/children/{child}/statement",
        "/ledger/children/{child}/transfers", "/ledger/children/{child}/cash-outs", "/ledger/children/{child}/subsidies",
        "/ledger/children/{child}/certificate", "/ledger/children/{child}/limit", "/canteen/children/{child}/purchases",
        "/canteen/children/{child}/bans", "/journal/results", "/journal/children/{child}/results/missed",
        "/journal/children/{child}/results/homework", "/journal/children/{child}/results/control-works", "/journal/children/{child}/results/all-years",
        "/journal/children/{child}/results/words", "/journal/children/{child}/marks", "/notifier/announcements", "/notifier/news", "/notifier/events",
        "/notifier/messages", "/notifier/messages/new", "/journal/absence", "/journal/people", "/journal/children/{child}/statistics",
        "/journal/children/{child}/clubs", "/journal/children/{child}/calendar", "/access/library", "/access/security", "/access/schools/{school}/books",
        "/journal/programmes", "/journal/organisations", "/journal/children/{child}/navigator",
        "/journal/contracts", "/journal/contracts?tab=waiting", "/journal/children/{child}/certificate",
        "/notifier/help", "/notifier/help/videos", "/notifier/help/questions"],
    "pupil": ["/", "/journal/diary", "/journal/timetable", "/journal/results", "/canteen/meals", "/access/attendance", "/identity/profile",
              "/notifier/messages/new", "/notifier/subscription", "/journal/tests", "/journal/courses"],
    "class-teacher": ["/", "/journal/gradebook", "/journal/reviews",
                      "/journal/quizzes", "/identity/invitations", "/identity/consents", "/identity/classes/{class}/consents", "/canteen/meals",
                      "/journal/classes/{class}/results", "/journal/classes/{class}/control-works", "/journal/classes/{class}/report", "/journal/my-class",
                      "/journal/classes/{class}/register", "/journal/children/{child}/earlier-marks", "/journal/children/{child}/written-marks", "/journal/classes/{class}/missed", "/journal/classes/{class}/releases", "/journal/classes/{class}/papers", "/access/class-books"],
    "subjectTeacher": ["/", "/journal/gradebook", "/journal/report", "/access/my-books", "/ledger/my-account"],
    "accountant": ["/", "/ledger/desk", "/ledger/desk/receipts", "/ledger/settlement", "/ledger/cash-outs", "/canteen/categories", "/ledger/subsidies", "/ledger/certificates", "/canteen/sales",
                   "/ledger/desk?part=account", "/ledger/desk/paying-in", "/ledger/schools/{school}/paying-in/shop",
                   "/ledger/schools/{school}/paying-in/terms", "/ledger/schools/{school}/paying-in/details",
                   "/ledger/schools/{school}/cash", "/ledger/schools/{school}/holders/desk",
                   "/ledger/schools/{school}/card-differences", "/ledger/desk/debts", "/ledger/desk/auto-top-ups",
                   "/ledger/desk/bank", "/ledger/desk/schools"],
    "cashier": ["/", "/canteen/till", "/canteen/till?cash=1", "/canteen/till/shift", "/canteen/till/day", "/ledger/refunds"],
    "kitchen": ["/", "/canteen/kitchen", "/canteen/kitchen/portions", "/canteen/kitchen/day", "/canteen/complaints"],
    "guard": ["/", "/access/inside", "/access/schools/{school}/cards", "/access/schools/{school}/cards?class={class}",
              "/access/schools/{school}/card-row",
              "/access/schools/{school}/temporary-cards", "/access/children/{child}/cards",
              "/access/visitors", "/access/schools/{school}/visitors", "/access/schools/{school}/by-hand?who=ив",
              "/access/schools/{school}/inside?who=ив", "/access/schools/{school}/log", "/access/roll-calls"],
    "librarian": ["/", "/access/schools/{school}/library/overdue", "/access/schools/{school}/library/rules", "/access/schools/{school}/books",
                  "/access/schools/{school}/book-lists", "/access/schools/{school}/loan-lists", "/access/classes/{class}/textbooks"],
    "curator": [
        "/", "/identity/people", "/identity/search?q=иван", "/identity/people/{child}", "/identity/people/{parent}", "/identity/people/{parent}/snils",
        "/identity/people/{child}/parents", "/identity/people/{parent}/merging", "/identity/mergings", "/identity/children/{child}/contract",
        "/identity/children/{child}/contract/print", "/identity/invitations", "/identity/classes/{class}/invitations", "/identity/transfers",
        "/identity/staff", "/identity/people/{parent}/roles", "/identity/audit", "/identity/guesses", "/identity/consents", "/identity/consent-texts",
        "/identity/schools/{school}/privacy", "/identity/people/{child}/health-consent", "/identity/people/{child}/parents/{parent}/rights",
        "/identity/people/{child}/parents/{parent}/contacts",
        "/identity/schools/{school}/orders", "/identity/schools/{school}/alphabetical-book",
        "/identity/schools/{school}/study-certificates", "/identity/search?q=справка+иван", "/identity/schools/{school}/letterhead",
        "/identity/schools/{school}/buildings",
        "/journal/schools/{school}/movement", "/identity/schools/{school}/buildings",
        "/identity/schools/{school}/orders/new?kind=promotion&from={class}",
        "/identity/modules", "/identity/terminals", "/access/devices", "/access/schools/{school}/visitor-term", "/notifier/messages", "/notifier/fates", "/notifier/fates?all=1",
        "/notifier/applications", "/notifier/applications/{parent}"],
    "secretary": ["/", "/identity/people/{child}", "/journal/classes/{class}/today", "/identity/schools/{school}/classes",
                  "/identity/schools/{school}/staff/subjects"],
    "tutor": ["/"],
    "nurse": ["/", "/identity/people/{child}"],
    "operator": ["/", "/access/devices", "/canteen/tills", "/identity/terminals", "/notifier/news/new"],
    "director": ["/", "/identity/staff", "/identity/transfers", "/journal/periods", "/journal/schools/{school}/subjects", "/notifier/announcements/new", "/notifier/messages/new", "/notifier/news/new", "/notifier/events/new",
                 "/notifier/messages/log", "/notifier/messages/hours", "/notifier/schools/{school}/page", "/access/early-leave", "/access/fire",
                 "/journal/schools/{school}/town-year", "/journal/schools/{school}/year-copy", "/canteen/schools/{school}/menu-copy"],
    "deputyHead": [
        "/identity/people/{child}",
        "/journal/school", "/journal/schools/{school}/absent", "/journal/schools/{school}/teachers", "/journal/schools/{school}/search?q=7",
        "/journal/schools/{school}/gradebooks", "/journal/schools/{school}/failing", "/journal/schools/{school}/free-rooms",
        "/canteen/schools/{school}/today", "/ledger/schools/{school}/today", "/notifier/decisions", "/canteen/categories",
        "/journal/timetable", "/journal/substitutions", "/journal/schools/{school}/substitutions?class={class}",
        "/journal/schools/{school}/substitution-hours", "/journal/schools/{school}/timetable-files", "/journal/schools/{school}/school-year",
        "/journal/schools/{school}/mark-lists", "/journal/schools/{school}/school-year/class-hours",
        "/journal/schools/{school}/school-year/class-days",
        *(f"/journal/schools/{{school}}/planning/{page}"
          for page in ("curriculum", "curriculum/class?class={class}", "curriculum/item", "curriculum-lists", "load", "wishes", "draft")),
        "/journal/schools/{school}/home-periods", "/journal/schools/{school}/home-periods/new",
        "/journal/schools/{school}/home-periods/new?one=1", "/journal/schools/{school}/curricula",
        "/journal/schools/{school}/curricula/{child}", "/journal/schools/{school}/curricula/{child}/subject",
        "/journal/schools/{school}/placement", "/journal/schools/{school}/reports/view?kind=control-works",
        "/journal/schools/{school}/timetable-lines?class={class}", "/journal/course-offers", "/journal/schools/{school}/course-offers",
        "/journal/schools/{school}/programmes", "/journal/schools/{school}/organisation", "/journal/schools/{school}/new-programme"],
    "organiser": ["/", "/journal/schools/{palace}/study-contracts", "/ledger/schools/{palace}/certificate-register"],
    "registerKeeper": ["/", "/identity/certificates", "/identity/schools/{register}/certificates?q=лес",
                       "/identity/schools/{register}/certificates/{child}", "/identity/schools/{register}/certificate-lists"],
    "authorisedBody": ["/", "/ledger/certificate-terms", "/ledger/schools/{register}/certificate-registers/{palace}",
                       "/identity/municipal-staff", "/identity/municipalities/{register}/staff/new"],
    "educationOfficer": ["/", "/ledger/department", "/canteen/department/categories", "/journal/department/terms"],
    "catererManager": ["/", "/canteen/caterer/menu", "/canteen/caterer/complaints", "/ledger/caterer", "/identity/caterer-staff"],
    "catererAccountant": ["/", "/ledger/caterer"],
    "small-director": ["/", "/journal/schools/{small}/school-year/class-days", "/canteen/schools/{small}/opening-balances"],
    "small-teacher": ["/"],
    "small-guardian": ["/", "/journal/diary"],
    None: ["/identity/sign-in", "/identity/privacy", "/identity/privacy?school={school}",
           "/identity/registration", "/identity/recovery", "/identity/kiosk", "/notifier/parts", "/notifier/rules",
           "/notifier/schools", "/notifier/schools/{school}", "/notifier/help",
           *(f"/notifier/help/guides/{guide}"
             for guide in ("handing-in", "year-change", "orders", "meal-month", "certificates", "timetable", "archive", "roll-call",
                           "gradebook", "afternoon-groups", "extended-day", "days-at-home", "own-curricula", "moves", "families",
                           "messages", "moving-in", "department", "caterer"))],
}

# What a reader with a keyboard or a screen reader would stumble over.
CHECKS = """() => {
    const wrong = [], seen = e => !!(e.offsetWidth || e.offsetHeight || e.getClientRects().length);
    const name = e => (e.getAttribute('aria-label') || (e.getAttribute('aria-labelledby') || '').split(' ').map(i => (document.getElementById(i) || {}).textContent || '').join(' ')
        || (e.labels && [...e.labels].map(l => l.textContent).join(' ')) || e.textContent || e.title || e.value || '').trim();
    if (document.querySelectorAll('h1').length !== 1) wrong.push(document.querySelectorAll('h1').length + ' headings of the first level');
    if (!document.documentElement.lang) wrong.push('no language');
    if (!document.querySelector('main')) wrong.push('no main');
    for (const e of document.querySelectorAll('input:not([type=hidden]),select,textarea'))
        if (seen(e) && !name({...e, getAttribute: n => e.getAttribute(n), labels: e.labels, textContent: '', title: e.title, value: ''})) wrong.push('a field without a name: ' + e.outerHTML.slice(0, 120));
    for (const e of document.querySelectorAll('a[href],button'))
        if (seen(e) && !name(e)) wrong.push('a link or button without a name: ' + e.outerHTML.slice(0, 120));
    for (const e of document.querySelectorAll('img')) if (!e.hasAttribute('alt')) wrong.push('a picture without alt');
    for (const e of document.querySelectorAll('svg[role=img]')) if (!name(e) && !e.querySelector('title')) wrong.push('a drawing without a name');
    for (const e of document.querySelectorAll('table:not([role=presentation])')) if (!e.caption && !e.getAttribute('aria-label') && !e.getAttribute('aria-labelledby')) wrong.push('a table without a caption');
    const ids = [...document.querySelectorAll('[id]')].map(e => e.id), twice = ids.filter((id, i) => ids.indexOf(id) !== i);
    if (twice.length) wrong.push('identifiers used twice: ' + twice.slice(0, 3));
    for (const e of document.querySelectorAll('[style],[onclick]')) { wrong.push('code or style inside: ' + e.outerHTML.slice(0, 80)); break; }
    for (const e of document.querySelectorAll('.tabs-foot a'))
        if (e.scrollWidth > e.clientWidth) wrong.push('a word does not fit into the bar: ' + e.textContent);
    const help = document.querySelector('body > .help'), text = document.querySelector('main > .wrap');
    if (help && seen(help)) {
        const at = help.getBoundingClientRect(), bar = document.querySelector('.tabs-foot');
        const free = seen(bar) ? bar.lastElementChild.getBoundingClientRect().right : text.getBoundingClientRect().right - parseFloat(getComputedStyle(text).paddingRight);
        if (at.left < free || (seen(bar) && at.top < bar.getBoundingClientRect().top)) wrong.push('the «?» covers something');
    }
    return wrong;
}"""

# A page is measured when its fonts and the fragments of other services have come.
MEASURES = f"""async () => {{
    while (document.querySelector('[data-fragment][aria-busy]')) await new Promise(changed => new MutationObserver(changed)
        .observe(document.body, {{subtree: true, childList: true, attributeFilter: ['aria-busy']}}));
    const root = document.documentElement;
    root.offsetHeight;
    await document.fonts.ready;
    const measures = [innerWidth, root.scrollHeight, root.scrollWidth - root.clientWidth, ({CHECKS})()];
    // Puts the keyboard where it is when a page has just been loaded.
    scrollTo(0, 0);
    const asking = document.querySelector('[autofocus]');
    if (asking) asking.focus();
    else {{
        document.body.tabIndex = -1;
        document.body.focus();
        document.body.removeAttribute('tabindex');
    }}
    return measures;
}}"""

LINKS = """() => [...document.querySelectorAll('a[href]:not([download])')]
    .filter(link => link.origin === location.origin).map(link => link.pathname + link.search)"""


def kind_of(address):
    """A path with a star for each identifier, number and day."""
    return re.sub(r"/(\{\w+\}|[0-9a-fA-F-]{36}|[\d-]+)(?=/|$)", "/*", urlsplit(address).path)


@pytest.fixture(scope="module")
def chromium(launch):
    """A browser that lays pages out and never paints them, which saves two fifths of its work. A click would wait for ever in it."""
    return launch("chromium-headless-shell", "--disable-threaded-compositing")


@pytest.fixture(scope="module")
def met():
    """The kinds of pages that are listed for somebody, or that a link has led to."""
    return {kind_of(path) for paths in PAGES.values() for path in paths}


@pytest.mark.parametrize("who", list(PAGES), ids=lambda who: who or "nobody")
def test_pages(visitor, demo, family, met, who):
    """Short, semantic, beautiful on a phone, usable by keyboard and screen reader."""
    page = visitor(who, PHONE).page
    child = family[0]["id"]
    school_class, parent, school = demo.ask(
        f"select u.class_id, g.guardian_id, u.school_id from identity.pupil u join identity.guardianship g on g.child_id = u.person_id"
        f" where u.person_id = '{child}' and g.is_primary and not g.ended")[0]
    palace = demo.ask("select id from identity.school where code = 'palace'")[0][0]
    waiting = deque(
        path.replace("{child}", child).replace("{class}", school_class).replace("{parent}", parent)
        .replace("{school}", school).replace("{register}", demo.facts["municipality"]).replace("{palace}", palace)
        .replace("{small}", demo.facts["smallSchool"])
        for path in PAGES[who])
    wrong, measured = [], set()
    while waiting:
        path = waiting.popleft()
        status = page.goto(path).status
        if status != 200:
            wrong.append(f"{path}: {status}")
            continue
        # Several addresses may lead on to one page.
        if page.url in measured:
            continue
        measured.add(page.url)
        met.add(kind_of(page.url))
        is_audited = who in AUDITED or len(measured) == 1
        # The next page is loaded at the width at which this one ends: half of them begin on a phone, half on a desk.
        wrong += [f"{path} at {page.viewport_size['width']}: {what}" for what in faults(page, is_audited, path in COLOURED)]
        page.set_viewport_size(DESK if page.viewport_size == PHONE else PHONE)
        wrong += [f"{path} at {page.viewport_size['width']}: {what}" for what in faults(page, is_audited, path in COLOURED)]
        for link in page.evaluate(LINKS):
            if kind_of(link) not in met and not NO_PAGE.search(kind_of(link)):
                met.add(kind_of(link))
                waiting.append(link)
    assert wrong == []


@pytest.mark.parametrize("number", ["Z002", "Z003"], ids=["accountant", "social pedagogue"])
def test_the_menu_fits_at_a_school_that_keeps_its_own_certificates(visitor, demo, second_school, number):
    page = visitor(size=DESK).page
    sign_in(page, give_login(demo, number), PASSWORD)
    page.goto("/identity/sections")
    assert page.locator("main a[href='/ledger/certificate-terms']").is_visible()
    page.goto("/ledger/certificate-terms")
    assert page.locator("a[href='/ledger/certificate-terms'][aria-current]:visible").count() == 1
    assert faults(page) == []


def test_a_municipality_reads_its_tabs_and_is_sent_to_no_school(visitor):
    page = visitor("registerKeeper", PHONE).go("/notifier/help")
    assert page.get_by_text("Как активировать сертификат").is_visible()
    assert page.get_by_role("link", name="Спросить в школе").count() == 0
    assert page.evaluate("[...document.querySelectorAll('nav a')].filter(a => a.scrollWidth > a.clientWidth).length") == 0


def faults(page, is_audited=False, with_contrast=False):
    """What is wrong with a page at its present width."""
    width, height, sticks_out, wrong = page.evaluate(MEASURES)
    assert width == page.viewport_size["width"]
    if height > SCREENS * page.viewport_size["height"] and kind_of(page.url) not in LONG:
        wrong.append(f"{height} px, more than {SCREENS} screens")
    if sticks_out > 0:
        wrong.append(f"scrolls sideways by {sticks_out}")
    if is_audited and page.viewport_size == PHONE:
        wrong += axe_violations(page, with_contrast) + large_text_faults(page)
    # The first Tab goes to what skips the navigation, or to a field that asks for it; where it is can be seen.
    page.keyboard.press("Tab")
    focus = page.evaluate("""() => { const e = document.activeElement, s = getComputedStyle(e), b = e.getBoundingClientRect();
        return [e.tagName, s.outlineStyle !== 'none' || s.boxShadow !== 'none', b.width > 0 && b.bottom > 0]; }""")
    if focus[0] == "BODY" or not focus[1] or not focus[2]:
        wrong.append(f"Tab leads to {focus}")
    return wrong
