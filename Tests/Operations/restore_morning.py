"""Part of `deploy/test Restore`: all services are restored on a school morning, and the lost entries make nobody absent.

The protective acts of the lost period stay in force, and its payment is listed.

It has a small installation of its own, and runs alone at any hour:

    .run-tools/tests/bin/python -m pytest -v Tests/Operations/restore_morning.py
"""

import datetime
import html
import http.cookiejar
import os
import re
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from pathlib import Path

import pytest
from site_of_tests import ROOT, Site, demo_layout, eventually

sys.path.append(str(ROOT / "Tests" / "Outage"))
from chaos import stopped  # noqa: E402
from school import write  # noqa: E402
from small_school import PASSWORD, PUPILS, SmallSchool  # noqa: E402
from stack import up  # noqa: E402

Browser = urllib.request.OpenerDirector
PAGE = {"Accept": "text/html", "Accept-Language": "ru"}
NO_ENTRY = "не было входа в школу"
NO_DATA = "Нет данных турникетов с"
#: The pupils who enter after the backup.
LOST = (2, 3, 4)


class Morning:
    """Five pupils have lessons. Two enter before the backup, and three between the backup and the restore."""

    def __init__(self, site: Site, folder: Path) -> None:
        self.site, self.demo = site, site.demo
        # The school lies where it is past ten: its lessons last from 8:00 to 12:45.
        ahead = (10 - datetime.datetime.now(datetime.UTC).hour + 12) % 24 - 12
        self.demo.save(zone=f"Etc/GMT{-ahead:+d}")
        self.school = school = SmallSchool(self.demo, folder)
        write(folder / "staff.csv", ["school", "staff_number", "surname", "given_name", "gender", "role"],
              [[school.code, f"{school.code}-{who}", surname, "Пётр", "m", role]
               for who, surname, role in [("G", "Зуев", "guard"), ("A", "Лосев", "accountant")]])
        self.demo.run("identity", "import-roster", "--wait", folder / "staff.csv")
        self.enter(0, 1)
        self.teacher, self.guard = school.signed_in("T"), school.signed_in("G")
        self.accountant, careful = school.signed_in("A"), school.mother(0)
        for pupil in (1, *LOST):
            school.mother(pupil)
        self.wait_for_confirmation(site.value("select now()"))
        self.back_up()

        self.enter(*LOST)
        site.settle()
        self.mothers_cookies = self.sign_in_as_mother(LOST[0])
        self.demo.run("access", "register-device", "--name", "yard", "--place", "Двор", "--school", school.name)
        self.protect_and_pay(careful)
        self.listed = site.deploy("restore", "all", "--list-acts")
        mistake = next(line.split()[0] for line in self.listed.splitlines() if "password changed; Белова" in line)
        self.advice = site.deploy("restore", "all", "--leave-out", mistake)
        restored_at = site.value("select now()")

        self.wait_for_confirmation(restored_at)
        self.run_journals_round()
        # The hour after which parents are alerted ended with the restore.
        self.demo.ask(f"update journal.discrepancy set found_at = timestamptz '{restored_at}' - interval '1 hour'")
        self.run_journals_round()
        site.settle()

    def enter(self, *pupils: int) -> None:
        count = "select count(*) from journal.gate_passage"
        expected = int(self.site.value(count)) + len(pupils)
        for pupil in pupils:
            self.school.enter(pupil)
        eventually("Journal has the entries", lambda: int(self.site.value(count)) == expected)

    def protect_and_pay(self, mother: Browser) -> None:
        """The first pupil's card is blocked, he gets an allergy and money, and the passwords of two people are changed."""
        child = self.school.pupils[0]
        card = self.site.value(f"select id from access.card where person_id = '{child}'")
        self.demo.send(mother, f"/access/cards/{card}/lost", {})
        self.demo.send(mother, f"/canteen/children/{child}/diet", {"kind": "allergy", "what": "арахис"})
        self.demo.send(self.accountant, f"/ledger/children/{child}/top-ups", {"id": child, "amount": "317", "receipt": "Д-17"})
        for who in ("M0", "M1"):
            self.school.signed_in(who)

    def sign_in_as_mother(self, pupil: int) -> http.cookiejar.CookieJar:
        cookies = http.cookiejar.CookieJar()
        form = {"login": f"{self.school.code}-M{pupil}".lower(), "password": PASSWORD}
        assert "в школе с" in self.demo.request(self.demo.opener(cookies), "/identity/sign-in", form=form, headers=PAGE)[1]
        return cookies

    def back_up(self) -> None:
        """Access dates a loss by the last heartbeat in its backup. An earlier one spares the 15 minutes before a teacher is asked."""
        with stopped(self.demo, "access"):
            self.demo.ask("update access.database_heartbeat set seen_at = seen_at - interval '20 minutes'")
            last = float(self.site.value("select extract(epoch from max(seen_at)) from access.database_heartbeat"))
            # The loss begins ten seconds before that heartbeat.
            self.lost_since = datetime.datetime.fromtimestamp(last - 10, self.demo.zone)
            self.site.deploy("backup", "all")

    def wait_for_confirmation(self, moment: str) -> None:
        """Until the gate itself is complete beyond a moment, and Journal has that confirmation. Only a loss can then hold it back."""
        sql = ("select 1 from access.gate_progress gate, journal.gate_coverage known"
               f" where gate.complete_until > '{moment}' and known.checked_at >= gate.complete_until")
        eventually("Access confirms the passages", lambda: self.demo.ask(sql), 300)

    def run_journals_round(self) -> None:
        """It runs at every start, and then every five minutes."""
        with stopped(self.demo, "journal"):
            pass
        metrics = self.demo.facts["services"]["journal"]["health"] + "/metrics"
        ended = rb'zvonok_round_ended_timestamp_seconds\{[^}]*"gate and register"[^}]*\} [1-9]'
        eventually("Journal's round", lambda: re.search(ended, urllib.request.urlopen(metrics, timeout=30).read()))

    def words(self, browser: Browser, address: str, form: dict[str, str] | None = None) -> str:
        """The main part of the page at which a link or a form ends."""
        status, text = self.demo.patient(browser, address, form=form, headers=PAGE)
        assert status == 200, text
        return " ".join(html.unescape(re.sub(r"<[^>]+>", " ", text.partition("<main")[2].partition("</main>")[0])).split())

    @property
    def gap(self) -> str:
        return f"{NO_DATA} {self.lost_since.hour}:{self.lost_since:%M}"


@pytest.fixture(scope="module")
def morning(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Morning]:
    folder = ROOT / ".run-tests" / "restore-morning"
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ZVONOK_RUN", str(folder))
        patch.setenv("ZVONOK_PORTS", os.environ.get("ZVONOK_TEST_PORTS", "26000"))
        patch.setenv("ZVONOK_DEMO", str(folder / "demo.json"))
        # What a killed run has left may be half restored.
        subprocess.run([ROOT / "deploy" / "down", "--wipe"], stdout=subprocess.DEVNULL)
        up.build(demo_layout())
        site = Site("--empty", "--for-tests")
        try:
            yield Morning(site, tmp_path_factory.mktemp("lists"))
        finally:
            site.end()


def test_no_mother_is_alerted(morning: Morning) -> None:
    demo, pupils = morning.demo, morning.school.pupils
    assert {row[0] for row in demo.ask("select person_id from access.passage")} == set(pupils[:2])
    assert [pupil for pupil in LOST if NO_ENTRY in morning.school.letters(pupil).lower()] == []
    # A letter follows its notice by a minute.
    assert demo.ask("select child_id from notifier.notice where kind = 'absence'") == []
    # The three alerts are due, and wait only for the gate's data.
    held = demo.ask("select person_id from journal.discrepancy where is_held and version = 0")
    assert {row[0] for row in held} == {pupils[pupil] for pupil in LOST}


def test_the_guard_is_told_that_data_are_missing(morning: Morning) -> None:
    assert morning.gap in morning.words(morning.guard, f"/access/schools/{morning.school.id}/inside")


def test_the_roll_call_says_so_and_expects_the_lost_pupils(morning: Morning) -> None:
    said = morning.words(morning.guard, f"/access/roll-calls?school={morning.school.id}", form={})
    assert "Здесь нет данных турникетов, поэтому учеников и учителей ждём по расписанию" in said
    assert [surname for surname in PUPILS if surname not in said] == []


def test_the_class_teacher_is_asked_to_check(morning: Morning) -> None:
    said = morning.words(morning.teacher, f"/journal/classes/{morning.school.class_id}/today")
    assert morning.gap in said and "Проверьте, пожалуйста, кто в школе" in said


def test_a_lost_sign_in_is_not_blamed_on_the_password(morning: Morning) -> None:
    # The short cookie lasts five minutes, and until then nobody asks Identity.
    short = next(cookie for cookie in morning.mothers_cookies if cookie.name == "__Host-session")
    morning.mothers_cookies.clear(short.domain, short.path, short.name)
    said = morning.words(morning.demo.opener(morning.mothers_cookies), "/")
    assert "Вход на этом устройстве больше не действует" in said and "Пароль сменён" not in said


def test_the_operator_is_told_to_register_devices_again(morning: Morning) -> None:
    assert morning.demo.ask("select name from access.device") == [[morning.school.code.lower()]]
    assert re.search(r"^access: .* Register the devices of that time again", morning.advice, re.MULTILINE), morning.advice


def test_protective_acts_are_printed_and_stay_in_force(morning: Morning) -> None:
    child = morning.school.pupils[0]
    assert [kind for kind in ("card blocked; Агеев", "password changed; Агеева") if kind not in morning.listed] == []
    assert "арахис" not in morning.listed + morning.advice
    assert morning.site.value(f"select status from access.card where person_id = '{child}'") == "blocked"
    assert morning.demo.ask(f"select what from canteen.diet where person_id = '{child}' and ended_at is null") == [["арахис"]]


def test_a_changed_password_is_blocked_unless_the_operator_leaves_it_out(morning: Morning) -> None:
    code = morning.school.code.lower()
    morning.demo.sign_in(f"{code}-m1", PASSWORD)
    with pytest.raises(SystemExit, match="could not sign in"):
        morning.demo.sign_in(f"{code}-m0", PASSWORD)


def test_the_accountant_finds_the_lost_payment(morning: Morning) -> None:
    said = morning.words(morning.school.signed_in("A"), f"/ledger/schools/{morning.school.id}/lost-payments")
    assert "317" in said and "Д-17" in said
