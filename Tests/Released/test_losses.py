"""The comparison itself: it finds what is lost, and an exception excuses what it names alone."""

import corrections
import figures
import interface
import misdescribed
import pages
from corrections import Correction
from misdescribed import Excuse

MARKS, HOME = "guardian /journal/children/1/marks", "guardian /notifier/home"


def test_marks_keep_their_figures_and_other_pages_their_fields():
    marks = {"marks": [{"value": "5"}, {"value": "5"}, {"value": "4"}], "count": 3}
    kept = pages.promised({MARKS: marks, HOME: {"rows": [{"sum": "12 ₽"}, {"sum": "7 ₽", "note": "late"}]}})
    assert pages.lost(kept, {MARKS: marks | {"new": 1}, HOME: {"rows": [{"sum": "9 ₽", "note": "other"}]}}) == []
    assert pages.lost(kept, {MARKS: {"marks": [{"value": "5"}, {"value": "4"}], "count": 2}, HOME: {"rows": [{"sum": "12 ₽"}]}}) == [
        f"{MARKS}: .marks[].value is no longer 5", f"{MARKS}: .count is no longer 3", f"{HOME}: no field .rows[].note"]
    assert pages.lost(kept, {MARKS: marks, HOME: 404}) == [f"{HOME}: answered 200, now 404"]


def test_a_figure_may_not_move_vanish_or_appear():
    def results(**marks):
        return {"subjects": [{"name": name, "marks": [{"value": value} for value in values]} for name, values in marks.items()]}

    page = "director /journal/children/1/results?period=2026-1"
    kept = {page: figures.of(page, results(music="54", art="3"))}
    assert figures.changed(kept, {page: results(art="3", music="54") | {"newer": {"value": 1}}}) == []
    assert figures.changed(kept, {page: results(music="5", art="34")}) == [
        f"{page}: .subjects[music].marks[1].value was 4, is None", f"{page}: .subjects[art].marks[1].value was None, is 4"]
    assert figures.changed({page: {}}, {page: 404}) == [f"{page}: status was None, is 404"]


def test_an_exception_excuses_what_it_names_and_needs_its_reason():
    losses = [f"{HOME}: no field .rows[].note", f"{HOME}: no field .rows[].sum"]
    assert corrections.unexplained(losses, [Correction("It was a stranger's.", ["* /notifier/home: no field .rows[].note"])]) == losses[1:]
    assert corrections.unexplained([], [Correction("Why.", losses[:1])]) == [f"corrected.toml names what is not lost: {losses[0]}"]
    assert corrections.unexplained(losses[:1], [Correction("", losses[:1])]) == [f"corrected.toml gives no reason for: {losses[0]}"]


def form(required=(), **inputs):
    body = {"content": {"application/json": {"schema": {"properties": inputs, "required": list(required)}}}}
    return {"paths": {"/ledger/{child}/limit": {"post": {"requestBody": body, "responses": {}}}}}


def changes(before, after):
    return interface.of_openapi(before).broken_by(interface.of_openapi(after))


def test_an_input_may_take_more_values_but_not_fewer():
    for before in form(way={"enum": ["cash", "card"]}), form(way={"description": "one of: cash, card; not empty"}):
        assert changes(before, form(way={"enum": ["cash", "card", "bank"]})) == changes(before, form(way={})) == []
        assert changes(before, form(way={"enum": ["cash"]})) == ["gone: POST /ledger/{}/limit takes application/json .way = card"]


def test_only_a_refused_or_ignored_input_is_excused():
    route = "POST /ledger/{}/limit"
    before = form(sum={"description": "a sum; not empty"}, note={"description": "a line"}, fields={}, way={"enum": ["cash", "card"]})
    broken = changes(before, form(["sum", "note"], sum={}, note={}, way={"enum": ["cash"]}))
    excuses = {Excuse("refused_without", route, "sum"), Excuse("ignored", route, "fields"), Excuse("ignored", route, "way")}
    assert misdescribed.unexcused(broken, excuses) == [
        f"demanded now: {route} needs application/json .note", f"gone: {route} takes application/json .way = card"]
    assert misdescribed.idle(broken, excuses) == {Excuse("ignored", route, "way")}
    untrue = Excuse("refused_without", route, "note")
    assert misdescribed.contradicted([before], excuses | {untrue}) == {untrue}
    assert misdescribed.unexcused(changes(before, {"paths": {}}), excuses)[0] == f"gone: {route}"
