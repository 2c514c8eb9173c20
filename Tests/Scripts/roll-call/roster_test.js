import assert from "node:assert/strict";
import { missingOf, readersGroup, rosterOf } from "../../../Services/Access/Views/assets/roll-call/roster.js";

/** @import { List, Listed, Taught, Tick } from "../../../Shared/Web/Assets/roll-call-keeping.js" */

const beganAt = Date.UTC(2027, 0, 15, 9);
const lead = 5 * 60000;
/** @type {(id: string, more?: Partial<Listed>) => Listed} */
const person = (id, more) => ({ id, name: id, isInside: false, ...more });
const inside = person("inside", { isInside: true });
const home = person("home");

const labels = { typed: "typed", notIn: "not in", notDue: "not due", began: "began", left: () => "left" };

/**
 * Returns the roster of one class, beside a guest who is inside and one who is not.
 * @param {Listed[]} people
 * @param {Partial<List>} [changes]
 * @param {Tick[]} ticks
 * @param {boolean} isBegunHere
 */
function roster(people, changes, ticks = [], isBegunHere = false) {
  const visitors = { id: "visitors", name: "Гости", people: [person("guest", { isInside: true }), person("gone")] };
  const list = {
    school: "",
    reader: "",
    now: beganAt,
    longest: 0,
    lead,
    mayEnd: false,
    groups: [{ id: "7", name: "7", people }, visitors],
  };
  const made = rosterOf({ ...list, ...changes }, { start: "", beganAt, ticks, isBegunHere }, labels);
  return { ...made, missing: missingOf(made.groups.flatMap((group) => group.people)).map(({ id }) => id) };
}

Deno.test("a roll call that was begun offline waits for the phone's owner", () => {
  assert.deepEqual(roster([inside, home], { reader: "home" }).missing, ["inside", "guest"]);
  const { missing, groups } = roster([inside, home], { reader: "home" }, [], true);
  assert.deepEqual([missing, groups[0].people[1].note], [["inside", "home", "guest"], "began"]);
});

Deno.test("the roll call waits for those who are inside, have just left, or whose place is withheld", () => {
  const left = [person("just", { leftAt: beganAt - lead }), person("earlier", { leftAt: beganAt - lead - 1 })];
  const { missing, groups } = roster([inside, home, ...left, person("withheld", { isWithheld: true })]);
  assert.deepEqual(missing, ["inside", "just", "withheld", "guest"]);
  assert.deepEqual(groups[0].people.map(({ note }) => note), ["", "not in", "left", "not in", ""]);
});

Deno.test("a sighting adds its person with the evidence, and says nothing of the others", () => {
  const seen = person("seen", { seen: { from: beganAt, until: beganAt + 1 }, reason: "a mark" });
  const over = person("over", { seen: { from: beganAt - 9, until: beganAt }, reason: "a mark" });
  const { missing, groups } = roster([inside, seen, over]);
  assert.deepEqual(missing, ["inside", "seen", "guest"]);
  assert.deepEqual(groups[0].people.map(({ note }) => note), ["", "a mark", "not in"]);
  assert.deepEqual(roster([seen, home]).missing, ["seen", "home", "guest"]);
});

Deno.test("with a list of half an hour ago it waits for the whole school", () => {
  assert.deepEqual(roster([inside, home], { now: beganAt - 30 * 60000 }).missing, ["inside", "home", "guest"]);
  assert.deepEqual(roster([inside, home], { now: beganAt - 30 * 60000 + 1 }).missing, ["inside", "guest"]);
});

Deno.test("neither a guest nor a latecomer proves that the gates work", () => {
  assert.deepEqual(roster([home]).missing, ["home", "guest"]);
  assert.equal(roster([inside, home], { call: { start: "", starts: [], beganAt, ticks: [], expectsEverybody: true } }).isSure, false);
});

Deno.test("without a gate it waits for those who have lessons at the start, and says why", () => {
  const learns = person("learns", { hours: [{ from: beganAt, until: beganAt + 1 }], reason: "no gate" });
  const finished = person("finished", { hours: [{ from: 0, until: beganAt }], reason: "no gate" });
  const { missing, groups, isSure } = roster([learns, finished, home], { isByLessons: true });
  assert.deepEqual([missing, isSure], [["learns", "guest"], true]);
  assert.deepEqual(groups[0].people.map(({ note }) => note), ["no gate", "not due", "not due"]);
});

Deno.test("a tick ends the waiting, and typed names make a group of their own", () => {
  const { missing, groups } = roster([inside], {}, [{ id: "1", person: "inside" }, { id: "2", person: "new", name: "Курьер" }]);
  assert.deepEqual(missing, ["guest"]);
  assert.deepEqual(groups[2].people, [{ id: "2", name: "Курьер", group: "typed", isOut: true, isTyped: true, note: "" }]);
});

Deno.test("a teacher's phone opens on the pupils whom she has at the start, and on her own class when she has none", () => {
  const groups = ["5", "6", "7"].map((id) => ({
    id,
    name: id,
    people: ["a", "b"].map((letter) => ({ id: id + letter, name: "", group: id, note: "", isOut: false })),
  }));
  /** @param {Partial<Taught>[]} lessons */
  function opened(...lessons) {
    const taught = lessons.map((lesson) => ({ from: beganAt, until: beganAt + 1, name: lesson.group ?? "chess", ...lesson }));
    const list = { school: "", reader: "", now: beganAt, longest: 0, lead, mayEnd: false, groups: [], own: "7", taught };
    const group = readersGroup(list, { start: "", beganAt, ticks: [] }, groups);
    return [group?.id, group?.name, group?.people.map(({ id }) => id).join(" ")];
  }
  assert.deepEqual(opened({ group: "5" }), ["5", "5", "5a 5b"]);
  assert.deepEqual(opened({ people: ["6b", "5a"] }), ["taught", "chess", "5a 6b"]);
  assert.deepEqual(opened({ group: "5" }, { group: "6" }), ["taught", "5, 6", "5a 5b 6a 6b"]);
  assert.deepEqual(opened({ group: "5", until: beganAt }, { group: "6", from: beganAt + 1 }), ["7", "7", "7a 7b"]);
  assert.deepEqual(opened({ people: ["on no list"] }), ["7", "7", "7a 7b"]);
});
