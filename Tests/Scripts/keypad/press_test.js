import assert from "node:assert/strict";
import { afterKey, confirmedAhead } from "../../../Services/Journal/Views/assets/keypad/press.js";
import { entriesOf, forAnotherLesson } from "../../../Services/Journal/Views/assets/keypad/queue.js";

const form = new FormData();
const fields = "press=page&undone=recorded&ahead=&pupil=anna&was-anna=4&was-boris=3&away=boris&away=vera&work=oral&comment=good";
for (const [name, value] of new URLSearchParams(fields)) form.append(name, value);
const [five] = afterKey([], "5", form, "first");

Deno.test("a mark carries its own token, and what the teacher saw of that pupil alone", () => {
  assert.deepEqual(five, {
    token: "first",
    body: "key=5&press=first&undone=recorded&ahead=&pupil=anna&was-anna=4&work=oral&alone=1",
    same: "5,anna,oral,",
    pupils: ["anna"],
    sign: "5",
    isFinal: false,
  });
});

Deno.test("a press is alone unless one that waits may change its pupil's cell", () => {
  const bodies = [["boris"], ["anna"], []].map((pupils) => afterKey([{ ...five, pupils }], "4", form, "second")[1].body);
  assert.deepEqual(bodies.map((body) => body.includes("alone=1")), [true, false, false]);
});

Deno.test("a comment is sent with its own key", () => {
  assert.match(afterKey([], "comment", form, "first")[0].body, /&comment=good&/);
});

Deno.test("a key for the class ignores the chosen pupil", () => {
  const [absent, present] = afterKey(afterKey([], "absent", form, "first"), "present", form, "second");
  assert.deepEqual([absent.pupils, absent.sign, present.pupils, present.isFinal], [["boris", "vera"], "н", [], true]);
  assert.doesNotMatch(absent.body + present.body, /anna/);
});

Deno.test("a finger that bounces makes one press", () => {
  assert.deepEqual(afterKey([five], "5", form, "second"), [five]);
  assert.equal(afterKey([five], "4", form, "second").length, 2);
});

Deno.test("undoing drops a press that never left, and names one that may have arrived", () => {
  assert.deepEqual(afterKey([five], "undo", form, "second"), []);
  const [, undo] = afterKey([{ ...five, mayHaveArrived: true }], "undo", form, "second");
  assert.deepEqual([new URLSearchParams(undo.body).get("undone"), undo.pupils, undo.isFinal], ["first", ["anna"], true]);
  assert.match(afterKey([], "undo", form, "second")[0].body, /&undone=recorded&/);
});

Deno.test("confirming a lesson that has not begun twice is the same as once", () => {
  assert.equal(confirmedAhead(confirmedAhead(five)).body, five.body.replace("ahead=", "ahead=1"));
});

Deno.test("presses go into another lesson without what they saw or confirmed in their own", () => {
  const moved = forAnotherLesson(afterKey([confirmedAhead(five)], "present", form, "second"));
  assert.deepEqual(moved.map(({ body }) => body), ["key=5&press=first&undone=recorded&pupil=anna&work=oral&alone=1&carried=1"]);
  assert.deepEqual(forAnotherLesson(moved), moved);
});

Deno.test("what was not saved is listed by the pupils' names, with the last text of each cell", () => {
  const names = [{ pupil: "anna", name: "Аня" }, { pupil: "boris", name: "Борис" }, { pupil: "vera", name: "Вера" }];
  const topics = ["Кор", "Корень"].map((text) => ({ ...five, pupils: [], cell: "topic", label: "Тема", text }));
  const entries = entriesOf([...afterKey([five], "absent", form, "second"), ...topics], names);
  assert.deepEqual(entries.map(({ title, text }) => `${title} ${text}`), ["Аня 5", "Борис н", "Вера н", "Тема Корень"]);
});

Deno.test("a press carries exactly the pupils that the page named for it, and a sighting the page's time", () => {
  const named = new FormData();
  const sent = "shown=7&pupil=anna&away=boris&away=vera&unseen=vera&came=gleb";
  for (const [name, value] of new URLSearchParams(sent)) named.append(name, value);
  const bodies = ["absent", "present", "here", "back", "late"].map((key) => afterKey([], key, named, "t")[0].body.split("press=t&")[1]);
  assert.deepEqual(bodies, [
    "away=boris&away=vera",
    "shown=7&away=boris&away=vera",
    "shown=7&unseen=vera",
    "shown=7&pupil=anna&alone=1",
    "came=gleb",
  ]);
  assert.deepEqual(["here", "back"].map((key) => afterKey([], key, named, "t")[0].isFinal), [false, false]);
});
