import assert from "node:assert/strict";
import { missingOf, rosterOf } from "../../../Services/Access/Views/assets/roll-call/roster.js";

/** @import { List, Listed, Tick } from "../../../Shared/Web/Assets/roll-call-keeping.js" */

const beganAt = Date.UTC(2027, 0, 15, 9);
const lead = 5 * 60000;
/** @type {(id: string, more?: Partial<Listed>) => Listed} */
const person = (id, more) => ({ id, name: id, isInside: false, ...more });
const inside = person("inside", { isInside: true });
const home = person("home");

/**
 * Returns the roster of one class, beside a guest who is inside and one who is not.
 * @param {Listed[]} people
 * @param {Partial<List>} [changes]
 * @param {Tick[]} ticks
 */
function roster(people, changes, ticks = []) {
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
  const labels = { typed: "typed", notIn: "not in", notDue: "not due", left: () => "left" };
  const made = rosterOf({ ...list, ...changes }, { start: "", beganAt, ticks }, labels);
  return { ...made, missing: missingOf(made.groups.flatMap((group) => group.people)).map(({ id }) => id) };
}

Deno.test("the roll call waits for those who are inside, have just left, or whose place is withheld", () => {
  const left = [person("just", { leftAt: beganAt - lead }), person("earlier", { leftAt: beganAt - lead - 1 })];
  const { missing, groups } = roster([inside, home, ...left, person("withheld", { isWithheld: true })]);
  assert.deepEqual(missing, ["inside", "just", "withheld", "guest"]);
  assert.deepEqual(groups[0].people.map(({ note }) => note), ["", "not in", "left", "not in", ""]);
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
