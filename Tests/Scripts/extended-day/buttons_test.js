import assert from "node:assert/strict";
import { afterButton, clockTime } from "../../../Services/Journal/Views/assets/extended-day/press.js";

/**
 * @param {import("../../../Services/Journal/Views/assets/keypad/press.js").Press[]} waiting
 * @param {string} form
 */
const press = (waiting, form, token = "next") => afterButton(waiting, new URLSearchParams(form), { token, sign: "", time: "16:42" });
const [granny] = press([], "pupil=masha&collector=granny&press=page", "first");

Deno.test("a press carries its own token, and the time at which it was made unless one was typed", () => {
  assert.equal(granny.body, "pupil=masha&collector=granny&press=first&time=16%3A42");
  assert.match(press([], "pupil=masha&key=alone&time=15:00")[0].body, /time=15/);
  assert.deepEqual([-5, 32700, 90000].map(clockTime), ["00:00", "09:05", "23:59"]);
});

Deno.test("what has not left the telephone is undone or corrected there", () => {
  assert.deepEqual(press([granny], "pupil=masha&collector=granny"), [granny]);
  assert.deepEqual(press([granny], "key=undo"), []);
  assert.deepEqual(press([granny], "pupil=masha&collector=father").map((one) => one.token), ["next"]);
  assert.equal(press([granny], "pupil=petya&key=undo&undone=old").length, 2);
});

Deno.test("what may have arrived, and one child of many, is undone by the school", () => {
  assert.match(press([{ ...granny, mayHaveArrived: true }], "key=undo&undone=old")[1].body, /undone=first/);
  assert.match(press(press([], "key=roll&came=masha&came=petya", "all"), "key=undo&pupil=petya")[1].body, /undone=all/);
});
