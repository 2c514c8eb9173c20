"""Carries the acts that protect somebody from the data that a restore replaces into the restored data, where the service applies them.

The acts are read and written in SQL, because the installed program may be of an older release than the data that are replaced.
"""

import argparse
import datetime
import json
import sys
from collections import Counter
from dataclasses import dataclass
from typing import Any

from .installation import Installation, numbers_of
from .pitr import moments
from .schema import Schema
from .system import ERRORS, Failed, say

TABLE = "protective_act"
#: The first release whose programs record and apply acts.
FIRST_RELEASE = "1.3.0"
#: How many acts of one kind a restore prints.
PRINTED_OF_A_KIND = 20
#: The kind that is only counted; a town's people sign out thousands of times a day.
COUNTED_KIND = "session-ended"
#: The states of an act that the service could not apply, and what each means to the operator.
FAILURES = {"failed": "listed for the school until it is ticked off, or the service learns of the person", "checked": "on no school's list"}
#: By the kind of a copy, the kinds of Identity's acts from which it follows.
ORIGINS = {
    "copy-of-rights": {"parent-rights-ended", "pickup-restricted", "guardianship-ended", "access-narrowed", "role-ended", "person-erased"},
    "copy-of-school": {"school-closed", "admission-ended"},
    "copy-of-erased-name": {"person-erased"},
    "copy-of-withdrawn-consent": {"consent-withdrawn", "paper-consent-cancelled"},
}


@dataclass
class Act:
    service: str
    row: dict[str, Any]

    @property
    def name(self) -> str:
        """What the operator types to leave the act out."""
        return self.row["id"][-8:]

    @property
    def is_copy(self) -> bool:
        """A service's copy of another service's act holds only until the service has caught up, so the operator is not shown it."""
        return self.row["kind"].startswith("copy-")

    @property
    def is_settled(self) -> bool:
        """An act that an earlier restore left out, or that the school has ticked off, is carried over and never applied."""
        return bool(self.row.get("left_out") or self.row.get("ticked"))

    @property
    def at(self) -> float:
        return datetime.datetime.fromisoformat(self.row["at"]).timestamp()

    @property
    def copies(self) -> set[tuple[str, str]]:
        """The kinds of the copies that follow from this act, each with the person or school that it is about."""
        return {(kind, self.about) for kind, origins in ORIGINS.items() if self.row["kind"] in origins}

    @property
    def about(self) -> str:
        return self.row["person_id"] or (self.row["subject"] if self.is_copy else self.row["school_id"])

    def __str__(self) -> str:
        summary = "".join(character if character.isprintable() else " " for character in self.row["summary"])
        return f"{self.name}  {moments.printed(self.at)}  {self.service}: {summary}"


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group("protective acts, such as ended rights and recorded allergies, which are applied again")
    group.add_argument("--list-acts", action="store_true", help="print them all, and restore nothing")
    group.add_argument("--leave-out", action="append", default=[], type=str.lower, metavar="ACT", help="do not apply this one; repeatable")
    group.add_argument("--leave-out-from", type=moments.parsed, metavar="TIME", help="do not apply those of this time or later")
    group.add_argument("--repeat-by-hand", action="store_true", help="confirm that the schools repeat those that 1.2.0 cannot apply")


def ask(question: str) -> str:
    try:
        return input(question).strip().lower()
    except EOFError:
        return "no"


class Review:
    """Shows the operator each act once, and keeps those that he does not leave out."""

    def __init__(self, installation: Installation, options: argparse.Namespace) -> None:
        self.installation, self.options = installation, options
        self.shown: set[str] = set()
        #: The services whose replaced data had a readable record of acts.
        self.recorded: set[str] = set()
        #: The acts that the restored services apply, and those that their programs are too old to apply.
        self.to_apply: list[Act] = []
        self.to_repeat: list[Act] = []
        #: The acts that the restored services only list for the schools.
        self.to_list: list[Act] = []

    def read(self, schema: Schema, restored_ids: set[str]) -> list[Act]:
        """The acts of the live schema that the restored data lack. A staging copy has none, and neither have unreadable data."""
        self.recorded.discard(schema.name)
        if self.installation.is_staging:
            return []
        try:
            rows = [row[0] for row in schema.query(f"select to_jsonb(act) from {schema.name}.{TABLE}_named act")]
            if schema.rows("directory_school", "id"):
                self.recorded.add(schema.name)
        except ERRORS:
            return []
        acts = [Act(schema.name, row) for row in rows if row["id"] not in restored_ids]
        if schema.name == "ledger":
            self.add_names([act for act in acts if act.row["person_id"] and not act.is_copy and not (act.row["names"] or "").strip()])
        return acts

    def add_names(self, acts: list[Act]) -> None:
        """Ledger keeps no names, so they are taken from Identity where this machine can read it."""
        if not acts:
            return
        try:
            names = dict(self.installation.schema("identity").query(
                "select id::text, concat_ws(' ', surname, given_name, patronymic) from identity.person where id = any(%s::uuid[])",
                [act.row["person_id"] for act in acts]))
        except ERRORS:
            return
        for act in acts:
            if name := names.get(act.row["person_id"]):
                kind, *rest = [part for part in act.row["summary"].split("; ") if part.strip()]
                act.row |= {"names": name, "summary": "; ".join([kind, name, *rest])}

    def is_left_out(self, act: Act) -> bool:
        since = self.options.leave_out_from
        return bool(act.row.get("left_out")) or act.name in self.options.leave_out or (since is not None and act.at >= since.at)

    def begin(self, acts: list[Act]) -> None:
        """Runs before anything is stopped."""
        if unknown := set(self.options.leave_out) - {act.name for act in acts}:
            raise Failed(f"nothing is changed, because no act is called {', '.join(sorted(unknown))}; --list-acts prints their names")
        if self.options.list_acts and all(act.is_copy for act in acts):
            say("This restore has no protective act to apply again.")
        self.choose(acts)

    def choose(self, acts: list[Act]) -> None:
        """Prints the acts that have not been shown yet, and fails unless the operator agrees to them."""
        acts = sorted(acts, key=lambda act: act.at)
        wanted = [act for act in acts if not self.is_left_out(act)]
        # A copy goes with the acts that caused it: a service could act on it before it has caught up, and some are never replaced.
        undone = {copy for act in acts for copy in act.copies} - {copy for act in wanted for copy in act.copies}
        wanted = [act for act in wanted if (act.row["kind"], act.about) not in undone]
        services = {act.service for act in acts}
        too_old = {service for service in services if self.installation.version(service) < numbers_of(FIRST_RELEASE)}
        wanted = [act for act in wanted if not act.is_settled]
        self.to_apply = [act for act in wanted if act.service not in too_old]
        self.to_list = [
            act for act in acts if (act.is_settled or self.is_left_out(act)) and not act.is_copy and act.service not in too_old]
        self.to_repeat = [act for act in wanted if act.service in too_old and not act.is_copy]
        new = [act for act in acts if act.row["id"] not in self.shown and not act.is_copy]
        self.shown |= {act.row["id"] for act in new}
        self.show("These protective acts, of all schools, are left out. The schools' lists show the allergies, bans and limits among them:",
                  [act for act in new if self.is_left_out(act)])
        kept = [act for act in new if not self.is_left_out(act) and not act.is_settled]
        self.show("The schools have entered these protective acts again, so they are not applied:",
                  [act for act in new if not self.is_left_out(act) and act.is_settled])
        self.show("These protective acts are newer than the restored data, and are applied again:",
                  [act for act in kept if act.service not in too_old])
        if by_hand := [act for act in kept if act.service in too_old]:
            say("\n".join(["The installed program cannot apply these protective acts, so the restore undoes them:", *map(str, by_hand)]))
        if new and not self.options.list_acts:
            self.confirm(needs_yes=bool(by_hand) and not self.options.repeat_by_hand)

    def show(self, heading: str, acts: list[Act]) -> None:
        if not acts:
            return
        say(heading)
        counts: Counter[tuple[str, str]] = Counter()
        for act in acts:
            counts[act.service, act.row["kind"]] += 1
            is_among_first = act.row["kind"] != COUNTED_KIND and counts[act.service, act.row["kind"]] <= PRINTED_OF_A_KIND
            if self.options.list_acts or is_among_first:
                say(str(act))
        if self.options.list_acts:
            return
        for (service, kind), count in counts.items():
            if kind == COUNTED_KIND:
                say(f"{service}: {count} of the kind «{kind}», which --list-acts prints")
            elif count > PRINTED_OF_A_KIND:
                say(f"{service}: {count - PRINTED_OF_A_KIND} more of the kind «{kind}», which --list-acts prints")

    def confirm(self, needs_yes: bool) -> None:
        """Only a person at a terminal is asked. A script goes on, unless protections would be lost."""
        if needs_yes:
            if not sys.stdin.isatty() or ask("Will the schools repeat them by hand? Type yes to restore and start: ") != "yes":
                raise Failed("nothing is restored. Give the schools this list, and confirm with --repeat-by-hand")
        elif sys.stdin.isatty() and ask("Restore? [y/N] ") not in ("y", "yes", "д", "да"):
            raise Failed("nothing is restored. --leave-out ACT and --leave-out-from TIME leave acts out")

    def rows_for(self, service: str) -> list[dict[str, Any]]:
        """Returns the rows that a restored service gets. It lists a due row that is left out instead of applying it."""
        due = [act.row | {"state": "due", "left_out": False, "ticked": False} for act in self.to_apply if act.service == service]
        return due + [
            act.row | {"state": "checked" if act.row.get("ticked") else "due", "left_out": self.is_left_out(act)}
            for act in self.to_list if act.service == service]

    def insertion(self, service: str) -> str:
        """Returns the statement that inserts a service's acts; it can be repeated, and does nothing before the table exists."""
        # In hexadecimal, no name can end a quotation.
        rows = json.dumps(self.rows_for(service)).encode().hex()
        return f"""
            do $$ begin if to_regclass('{service}.{TABLE}') is not null then
                insert into {service}.{TABLE} select * from jsonb_populate_recordset(
                    null::{service}.{TABLE}, convert_from(decode('{rows}', 'hex'), 'UTF8')::jsonb) on conflict do nothing;
            end if; end $$"""

    def has_acts_for(self, service: str) -> bool:
        return any(act.service == service for act in self.to_apply + self.to_list)

    def outcome(self, service: str) -> str:
        """What the operator is told of a restored service's acts."""
        if service not in self.recorded:
            return "Its protective acts of that time could not be read, so the schools must repeat them."
        if count := sum(act.service == service for act in self.to_repeat):
            return f"The schools must repeat the protective acts printed above: {count}."
        acts = [act for act in self.to_apply if act.service == service and not act.is_copy]
        if not acts:
            return "It had no protective act to apply again."
        states = dict(self.installation.schema(service).rows(TABLE, "id::text, state"))
        if failed := [f"{act} ({FAILURES[state]})" for act in acts if (state := states.get(act.row["id"])) in FAILURES]:
            return "\n".join([f"Protective acts applied again: {len(acts) - len(failed)}. These cannot be applied:", *failed])
        if any(states.get(act.row["id"]) == "due" for act in acts):
            return f"Protective acts that it applies as soon as it starts: {len(acts)}."
        return f"Protective acts applied again: {len(acts)}."
