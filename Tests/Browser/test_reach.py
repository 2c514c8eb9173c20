"""Every page that somebody may open is reached by links from his first page.

The walk follows links, fragments and searches through one page of each route. Each route that it has not met, and
whose permission the reader's role holds, is then asked for with the identifiers that it has seen. While one of these
answers with a whole page, the walk goes on through more pages of that service, because not every row has every link.
What is left in the end opens only by a typed address.
"""
import functools
import html
import itertools
import json
import re
import urllib.error
import uuid
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

import pytest
from conftest import PASSWORD, PHONE, fits, give_login, sign_in, wait_for, write
from playwright.sync_api import expect

#: Readers, and the words by which a route's summary names them. The director holds all that a deputy head holds.
READERS = {
    "guardian": "guardians", "pupil": "the pupil", "class-teacher": "classTeacher|subjectTeacher",
    "organiser": "curator",
} | {role: role for role in (
    "subjectTeacher", "accountant", "cashier", "kitchen", "guard", "librarian", "curator", "tutor", "nurse", "operator",
    "director", "secretary", "registerKeeper", "authorisedBody", "educationOfficer", "catererManager", "catererAccountant")}
FAMILY = {"guardian", "pupil"}
#: They work for a municipality or a caterer, and at no school.
PARTNERS = {"registerKeeper", "authorisedBody", "educationOfficer", "catererManager", "catererAccountant"}
MOTHER = "leaver's mother"
EVERYBODY = {*READERS, MOTHER}
STAFF = set(READERS) - FAMILY
HEADS = {"class-teacher", "director"}
#: Pages to which no link needs to lead: a pattern of routes with _ for a parameter, for whom, and why.
UNLINKED = [
    # Another address shows the same.
    ("/notifier/home", FAMILY | {MOTHER}, "the proxy shows it at /"),
    ("/notifier/children", FAMILY, "home again, for the menu of leavers' parents"),
    ("/notifier/children/_/day", FAMILY, "a child's part of home, which a telephone's notification opens"),
    ("/access/children/_/attendance", FAMILY, "/access/attendance has all own children"),
    ("/canteen/schools/_/menu", EVERYBODY, "/canteen/meals has the school's menu"),
    ("/canteen/children/_/menu", STAFF, "/canteen/meals has the school's menu"),
    ("/canteen/schools/_/tills", {"curator", "operator"}, "/canteen/tills has the tills of one's only school"),
    ("/canteen/caterers/_/(complaints|portions)", {"catererManager"}, "/canteen/caterer has those of one's only caterer"),
    ("/canteen/municipalities/_/categories", {"educationOfficer"}, "/canteen/department/categories is the same page"),
    ("/journal/children/_/people", HEADS, "/journal/classes/_/people has the same people"),
    ("/journal/children/_/results/remarks", HEADS | {"guardian", MOTHER}, "who reads the diary has them in …/words"),
    ("/journal/children/_/leaving", HEADS, "the school prints these papers from its list of leavers"),
    ("/canteen/children/_/diet", {"class-teacher", "cashier"}, "the class's request and the till name the diet"),
    ("/ledger/children/_/certificate", {"guardian", MOTHER}, "for programs; people have the journal's page"),
    ("/journal/report", HEADS | {"subjectTeacher"}, "for programs; people have /journal/reports/own"),
    ("/journal/groups/_/(gradebook|register|results|control-works|lessons/_/_/(homework|keypad))", {"director"},
     "the pages of /journal/classes/_/, for a subgroup; lists of gradebooks have few of these"),
    ("/ledger/money", {MOTHER}, "home leads to the statement itself"),
    ("/canteen/children/_/purchases", {MOTHER}, "the statement has them"),
    ("/ledger/desk/schools", {"accountant"}, "/ledger/desk has the figures of one's only school"),
    ("/identity/schools/_/api-keys", {"accountant"}, "/identity/api-keys is the same page"),
    # A form leads there.
    ("/identity/profile/confirmation", EVERYBODY, "follows registration and the profile's «Подтвердить»"),
    ("/ledger/children/_/auto-top-up/bank", {"guardian", MOTHER}, "follows the form that links a card"),
    ("/journal/quizzes/_/list/preview", {"class-teacher", "subjectTeacher", "director"}, "follows a sent list"),
    ("/identity/people/_/merging", {"curator"}, "on the card of an adult, whom a typed name finds"),
    ("/identity/people/_(/data|/merging|/snils)?", {"organiser"}, "the same, and no list of pupils has other cards"),
    # The link appears when the page has something to say.
    ("/identity/family/consents", EVERYBODY, "while a consent for letters is missing"),
    ("/identity/mergings", {"curator", "organiser"}, "once two accounts were merged"),
    ("/journal/children/_/leaving", FAMILY, "once the pupil leaves"),
    ("/journal/children/_/marks", FAMILY | HEADS | {MOTHER}, "once the period has a mark"),
    ("/journal/children/_/clubs", FAMILY | HEADS, "in the diary of a member of a club"),
    ("/journal/children/_/pickup", {"guardian", MOTHER}, "in the diary of a child in an extended-day group"),
    ("/access/schools/_/card-tasks", EVERYBODY, "while a card waits to be blocked or allowed in another system"),
    ("/access/children/_/early-leave", FAMILY | HEADS, "where the school's rule covers the pupil"),
    ("/ledger/children/_/subsidies", {"guardian", MOTHER}, "in the statement of a child with a subsidy"),
    ("/journal/quiz-results/_/answers", HEADS | {"subjectTeacher"}, "when a test has answers to read"),
    ("/canteen/schools/_/compensation/corrections", {"accountant"}, "once a month is closed"),
    ("/ledger/schools/_/certificate-register", {"accountant"}, "at a school that certificates pay"),
    ("/journal/(schools|classes)/_/new-year(/clubs)?|/journal/groups/_/next-year", {"curator", "director"},
     "once the change of year is scheduled"),
    ("/identity/classes/_/newcomers/invitations", {"curator"}, "once the class expects newcomers"),
    (r"/\w+/protections", EVERYBODY, "once a restore has left protective acts to repeat"),
    ("/ledger/schools/_/lost-payments", STAFF, "once a restore has taken payments away"),
    ("/ledger/schools/_/set-aside", HEADS, "beside a set-aside row of confirmed opening balances"),
    ("/ledger/schools/_/supplier/disagreements", {"accountant"}, "while an act has meals of days when another caterer was admitted"),
    ("/ledger/desk/bank", {"accountant"}, "once a bank statement is loaded"),
    ("/ledger/caterers/_/(statement-lists|balances)", {"catererAccountant"}, "once the caterer holds a school's money"),
    ("/canteen/caterers/_/menu/day", {"catererManager"}, "beside a day that can still be published"),
    ("/journal/schools/_/town-year", {"curator", "director", "organiser"}, "once the education department has entered a calendar"),
    ("/journal/schools/_/year-copy|/canteen/schools/_/menu-copy", {"curator", "director", "operator", "organiser"},
     "in a new school's checklist, for somebody who administers another school too"),
    ("/canteen/schools/_/year-change", {"kitchen"}, "after the change of year"),
    # The permission is held, and the page is empty for this reader.
    ("/access/attendance", HEADS, "of own children"),
    ("/identity/schools/_/api-keys/admission", {"authorisedBody"}, "only a school admits another's key"),
    ("/identity/people/_/snils", {"secretary"}, "only the curator enters the number"),
    ("/ledger/(money|services)", {"accountant"}, "of own children"),
    ("/access/my-books", FAMILY | PARTNERS, "of a school's staff; a family has /access/library"),
    ("/journal/(reviews|reports/own(/view)?)", {"director"}, "of the groups that one teaches"),
    ("/ledger/schools/_/certificate-(regulation|requests|terms)", {"accountant"}, "the municipality keeps them"),
    ("/notifier/(announcements|appeals|events|messages(/new|/hours)?|news|subscription)", PARTNERS, "a school's talk"),
    ("/access/.*|/canteen/(meals|children/_/(bans|diet|menu))|/identity/family(/study-certificates)?"
     "|/ledger/(services|children/_/(auto-top-up|limit|top-up))|/notifier/(children/_/day|letters(/next)?)"
     "|/journal/(timetable|children/_/(absence|calendar|clubs|diary|statistics))",
     {MOTHER}, "of a child who goes to school"),
    ("/notifier/family-changes", {"pupil", MOTHER}, "only the parents of a child who goes to school are told"),
    ("/ledger/children/_/transfers", {MOTHER}, "there is no other child"),
    ("/(access|canteen)/.*|/ledger/my-account|/identity/terminals", {"organiser"}, "of modules that are off"),
    ("/identity/(consents|transfers)|/notifier/(arrivals|letters(/next)?)"
     "|/identity/schools/_/(alphabetical-book|book-lists|buildings|invitations|leavers|letterhead|orders(/new)?"
     "|study-certificates|waiting-lines)"
     "|/journal/schools/_/(curricula|home-periods(/new)?|movement|new-year(/clubs)?|placement|substitution-hours|substitutions)"
     "|/journal/groups/_/next-year|/journal/schools/_/planning/curriculum-lists",
     {"organiser"}, "of classes, which an organisation does not have"),
]
#: How many pages of one route the walk reads, round by round.
PAGES_OF_A_ROUTE = (1, 3, 9, 27)
LINK = re.compile(r'(?:<a\b[^>]*?\bhref|\bdata-fragment|<form\b(?![^>]*method="post")[^>]*?\baction)="(/[^"#]*)')
FILE = re.compile(r"\.|-example$|/list-examples/|/kept$|/files/")
PARAMETER = re.compile(r"\{(\w+)\}")


class Routes:
    """The six services' pages that need a permission, by their OpenAPI documents."""

    def __init__(self, demo):
        self.holders = {}
        for service in demo.facts["services"]:
            document = json.loads(demo.request(demo.opener(), f"/{service}/openapi.json?all=1")[1])
            for path, item in document["paths"].items():
                get = item.get("get", {})
                answers = get.get("responses", {}).get("200", {}).get("content", {})
                if "x-permission" in get and "text/html" in answers and not FILE.search(path):
                    self.holders[path] = get["summary"].partition(":")[2]
        self.patterns = defaultdict(list)
        # A word in a path wins over a parameter in its place.
        for path in sorted(self.holders, key=lambda path: path.count("{")):
            self.patterns[self.shape(path)].append((path, re.compile(PARAMETER.sub(r"(?P<\1>[^/.]+)", path))))
        self.of = functools.cache(self.of)

    @staticmethod
    def shape(path):
        return path.split("/")[1], path.count("/")

    def of(self, path):
        """The route of a path and its parameters."""
        for route, pattern in self.patterns[self.shape(path)]:
            if found := pattern.fullmatch(path):
                return route, found.groupdict()
        return None, {}

    def wanted_by(self, who):
        """The routes whose permission a reader holds, and to which a link has to lead."""
        named = re.compile(rf"\b(everyone|{READERS.get(who, 'guardians')}{'|a member of staff' * (who in STAFF)})\b")
        excused = [pattern for pattern, readers, _ in UNLINKED if who in readers]
        held = [route for route, holders in self.holders.items() if named.search(holders)]
        return [route for route in held if not any(re.fullmatch(one, PARAMETER.sub("_", route)) for one in excused)]


class Walk:
    """What one reader's links lead to."""

    def __init__(self, demo, opener, routes, pool):
        self.demo, self.opener, self.routes, self.pool = demo, opener, routes, pool
        opener.addheaders = [("Accept", "text/html")]
        self.met, self.known, self.read = set(), set(), Counter()
        #: The first value of each parameter, and the links of each kind of page in the order of their meeting.
        self.values, self.links = {}, defaultdict(list)

    def fetch(self, address):
        """The route at which a request ends, and the page there; no text for a refusal or a file."""
        try:
            with self.opener.open(self.demo.facts["address"] + address, timeout=60) as answer:
                is_page = "text/html" in answer.headers.get("Content-Type", "")
                return self.routes.of(urlsplit(answer.url).path)[0], answer.read().decode() if is_page else ""
        except urllib.error.HTTPError as refusal:
            assert refusal.code < 500, f"{address}: {refusal}"
            return None, ""

    def open(self, addresses):
        for ended, page in self.pool.map(self.fetch, addresses):
            self.met.add(ended)
            for link in map(html.unescape, LINK.findall(page)):
                route, parameters = self.routes.of(link.partition("?")[0])
                if route and link not in self.known:
                    self.known.add(link)
                    self.met.add(route)
                    self.values = parameters | self.values
                    # A query may choose a tab with links of its own.
                    self.links[route, *re.findall(r"\b(?:tab|view)=\w+", link)].append(link)

    def follow(self, pages, services=("",)):
        """Reads so many pages of each route of these services, and one of every other, until no link is new."""
        while True:
            addresses = []
            for kind, links in self.links.items():
                more = links[self.read[kind]:pages if kind[0].startswith(services) else 1]
                self.read[kind] += len(more)
                addresses += more
            if not addresses:
                return
            self.open(addresses)

    def opens(self, route):
        """Whether a route answers with a whole page of its own."""
        if not set(PARAMETER.findall(route)) <= self.values.keys():
            return False
        ended, page = self.fetch(route.format_map(self.values))
        return ended == route and "<main" in page

    def unreached(self, who):
        self.open(["/"])
        self.follow(PAGES_OF_A_ROUTE[0])
        unmet = [route for route in self.routes.wanted_by(who) if route not in self.met]
        left = list(itertools.compress(unmet, self.pool.map(self.opens, unmet)))
        for pages in PAGES_OF_A_ROUTE[1:]:
            self.follow(pages, tuple(f"/{route.split('/')[1]}/" for route in left))
            left = [route for route in left if route not in self.met]
        return left


@pytest.fixture(scope="module")
def walk(demo):
    routes = Routes(demo)
    with ThreadPoolExecutor(4) as pool:
        yield lambda opener: Walk(demo, opener, routes, pool)


@pytest.mark.parametrize("who", READERS)
def test_links_lead_to_every_page(demo, walk, who):
    assert walk(demo.signed_in(who)).unreached(who) == []


@pytest.fixture
def leaver(demo, tmp_path):
    """An only child who has left a school of his own with 3,000 ₽, and his mother's login."""
    code = f"left{uuid.uuid4().hex[:6]}"
    pupil, mother, head = (f"{code}{who}".upper() for who in "PMH")
    lists = {
        "school": ("school name time_zone modules", [[code, f"Школа {code}", demo.facts["zone"], "canteen;wallet"]]),
        "classes": ("school class", [[code, "5Ю"]]),
        "pupils": (
            "school class pupil_number surname given_name gender birth_date",
            [[code, "5Ю", pupil, "Тверяков", "Иван", "m", f"{demo.today.year - 11}-03-04"]]),
        "guardians": (
            "pupil_number guardian_number relation surname given_name gender",
            [[pupil, mother, "мать", "Тверякова", "Нина", "f"]]),
        "staff": (
            "school staff_number surname given_name gender role",
            [[code, head, "Приказова", "Вера", "f", role] for role in ("curator", "accountant")]),
    }
    for name, (columns, lines) in lists.items():
        write(tmp_path / f"{name}.csv", columns.split(), lines)
    demo.run("identity", "import-roster", tmp_path, "--wait")
    child, school = demo.ask(f"""
        select p.id, u.school_id from identity.person p join identity.pupil u on u.person_id = p.id
        where p.roster_number = '{pupil}'""")[0]
    office = demo.sign_in(give_login(demo, head), PASSWORD)
    wait_for(lambda: demo.ask(f"select 1 from ledger.account where person_id = '{child}'"), "his account")
    demo.send(office, f"/ledger/children/{child}/top-ups", {"id": uuid.uuid4(), "amount": "3000", "receipt": "1"})
    demo.send(office, f"/identity/schools/{school}/orders/new", {
        "kind": "leaving", "pupil": child, "effective": demo.today, "reason": "familysWish", "elsewhere": "Тверь",
        "order": "1", "signed": demo.today})
    for service in demo.facts["services"].keys() - {"identity"}:
        left = f"select 1 from {service}.directory_pupil where id = '{child}' and ended"
        wait_for(functools.partial(demo.ask, left), f"{service} hears that he has left")
    return give_login(demo, mother)


def test_a_leavers_mother_finds_money_refund_marks_and_papers(demo, walk, visitor, leaver):
    page = visitor(size=PHONE).page
    sign_in(page, leaver, PASSWORD)
    expect(page.locator("main summary", has_text="Иван")).to_contain_text("больше не учится в школе")
    fits(page)
    for link, words in {
        "Выписка по счёту": re.compile(r"3\s?000"), "Вернуть остаток со счёта": "Отправить заявление",
        "Оценки": "Успеваемость", "Документы для новой школы": "Справка об обучении",
    }.items():
        page.locator("main details a", has_text=link).click()
        expect(page.locator("main")).to_contain_text(words)
        page.locator(".tabs-foot").get_by_role("link", name="Мои дети").click()
    assert walk(demo.sign_in(leaver, PASSWORD)).unreached(MOTHER) == []
