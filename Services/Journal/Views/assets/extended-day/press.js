// Makes the press that is kept and sent out of a form of an extended-day group's list.

/** @import { Press } from "../keypad/press.js" */

/**
 * Returns a time of day as `16:42`. A page that stays open past midnight keeps to its own day.
 * @param {number} seconds
 */
export function clockTime(seconds) {
  const minutes = Math.min(Math.max(Math.floor(seconds / 60), 0), 24 * 60 - 1);
  return [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, "0")).join(":");
}

/** @param {string} body */
const isDeparture = (body) => [null, "collected", "alone", "lessons"].includes(new URLSearchParams(body).get("key"));

/**
 * Returns the presses that wait once a button has been pressed.
 * @param {Press[]} waiting
 * @param {URLSearchParams} form The form's fields, with that of the button.
 * @param {{ token: string, sign: string, time?: string }} press `time` is the school's time now, on today's list.
 * @returns {Press[]}
 */
export function afterButton(waiting, form, { token, sign, time }) {
  const body = new URLSearchParams(form);
  const pupil = body.get("pupil");
  const isUndo = body.get("key") === "undo";
  const newest = waiting.filter((one) => !pupil || one.pupils.includes(pupil)).pop();
  const same = ["key", "pupil", "collector", "name"].map((name) => body.get(name)).join();
  // The same press again comes from a finger that bounced.
  if (newest?.same === same) return waiting;
  const isUnsent = newest && !newest.mayHaveArrived && !newest.isFinal && (!pupil || newest.pupils.length === 1);
  // What has never left the telephone is taken back or corrected here, and no parent hears of it.
  const isReplaced = isUnsent && (isUndo || isDeparture(newest.body) && isDeparture(String(body)));
  const kept = waiting.filter((one) => !isReplaced || one !== newest);
  if (isUndo && isReplaced) return kept;
  if (isUndo && newest) body.set("undone", newest.token);
  if (time && !body.get("time")) body.set("time", time);
  body.set("press", token);
  const pupils = pupil ? [pupil] : isUndo ? newest?.pupils ?? [] : [...body.getAll("came"), ...body.getAll("away")];
  return [...kept, { token, body: String(body), same, pupils, sign, isFinal: isUndo }];
}
