// Draws a lesson's keypad: what the school has recorded, and what is still on its way.

import { find, make, wordsOf, write } from "../../../../../Shared/Web/Assets/elements.js";

/** @import { Press } from "./press.js" */
/** @import { Lesson, Pupil, Sign, Stop } from "./queue.js" */

export const place = find(document, "[data-presses]");
export const words = wordsOf(place);
export const form = find(place, "#press", HTMLFormElement);
export const questionForm = find(place, ".keypad-question", HTMLFormElement);
export const reason = find(questionForm, "[name=reason]:not([type=hidden])", HTMLInputElement);
const undone = find(form, "[name=undone]", HTMLInputElement);
// A lesson that is shut has no keys, and none of the next three elements.
/** @type {HTMLInputElement | null} */
export const comment = place.querySelector("#comment");
const last = place.querySelector(".keypad-last");
const whom = place.querySelector(".keypad-whom");
let lastRecorded = last?.firstElementChild?.textContent ?? "";

/**
 * JSON has identifiers in capitals, the page in small letters.
 * @param {string} pupil
 */
const seatOf = (pupil) => form.querySelector(`[name=pupil][value="${pupil}" i]`)?.closest("label");
export const chosenSeat = () => form.querySelector("[name=pupil]:checked")?.closest("label");
/** @param {Element} seat */
const nameAt = (seat) => [...find(seat, ".keypad-pupil").children].slice(0, 2).map((one) => one.textContent).join(" ");

export function showChosen() {
  const seat = chosenSeat();
  if (!seat || !whom) return;
  write(find(whom, "b"), nameAt(seat));
  write(find(whom, "small"), seat.dataset.standing ?? "");
  if (comment && !comment.closest("[open]")) comment.value = seat.dataset.comment ?? "";
}

/** @param {Sign} sign */
function makeSign({ text, meaning, isBad, isWord, hasComment }) {
  const className = [isBad && "alarm", isWord && "keypad-word", hasComment && "mark--note"].filter(Boolean).join(" ");
  return make("b", { className }, text, meaning ? make("span", { className: "vh" }, ` ${meaning}`) : "");
}

/** @param {Pupil} pupil */
function showPupil(pupil) {
  const seat = seatOf(pupil.id);
  if (!seat) return;
  Object.assign(seat.dataset, { standing: pupil.standing, comment: pupil.comment ?? "" });
  find(seat, ".keypad-pupil").classList.toggle("keypad-pupil--away", pupil.isAway);
  const lists = Object.entries({ away: pupil.isAway, unseen: pupil.isUnseen, came: pupil.isLate }).filter(([, isListed]) => isListed);
  const fields = [...pupil.seen, ...lists.map(([name]) => ({ name, value: pupil.id }))];
  const inputs = fields.map((field) => make("input", { type: "hidden", ...field }));
  find(seat, ".keypad-signs").replaceChildren(...pupil.signs.map(makeSign), ...inputs);
}

/**
 * @param {HTMLElement} strip
 * @param {Lesson["strip"]} content
 */
function showStrip(strip, { text, names, more = [], key, button, hereButton }) {
  strip.classList.toggle("keypad-strip--asks", Boolean(key));
  write(find(strip, "span span"), text);
  write(find(strip, "b"), names ?? "");
  for (const old of strip.querySelectorAll(".keypad-cause")) old.remove();
  find(strip, "b").after(...more.map((one) => make("span", { className: "keypad-cause" }, `${one.cause} `, make("b", {}, one.names))));
  Object.assign(find(strip, "button"), { value: key ?? "", textContent: button ?? "", hidden: !key });
  const here = strip.querySelector("[value=here]");
  if (!hereButton) here?.remove();
  else if (here) write(here, hereButton);
  else strip.append(make("button", { className: "keypad-link", name: "key", value: "here" }, hereButton));
}

/** @param {Lesson} lesson */
export function showRecorded(lesson) {
  lesson.pupils.forEach(showPupil);
  showStrip(find(place, ".keypad-strip"), lesson.strip);
  const late = find(place, ".keypad-late");
  late.hidden = !lesson.lateStrip;
  if (lesson.lateStrip) showStrip(late, lesson.lateStrip);
  find(form, "[name=shown]", HTMLInputElement).value = String(lesson.shown ?? "");
  undone.value = lesson.last?.token ?? "";
  lastRecorded = lesson.last?.text ?? lastRecorded;
  place.querySelector(".keypad-sheet [value=present]")?.toggleAttribute("hidden", !lesson.offersRoll);
  showChosen();
}

/**
 * @param {number} waiting
 * @param {Stop | null} stop
 */
function statusOf(waiting, stop) {
  if (!waiting) return lastRecorded;
  if (!stop) return words.sending;
  if (stop.isUnsaved) return words.failed;
  if (stop.press && waiting > 1) return `${words.heldUp} ${waiting}`;
  return stop.press ? words.failed : `${stop.isSignedOut ? words.signedOut : words.waiting} ${waiting}`;
}

/** @param {Stop} stop */
function showRefusal({ press, question, problem }) {
  if (!press) return;
  questionForm.hidden = false;
  const seat = press.pupils.length === 1 && seatOf(press.pupils[0]);
  const subject = seat ? `${nameAt(seat)}, ${press.sign}. ` : press.label ? `${press.label}. ` : "";
  find(questionForm, "p").textContent = subject + (question?.text ?? problem ?? words.failed);
  const button = find(questionForm, "button");
  button.textContent = question ? question.button ?? "" : words.again;
  button.hidden = Boolean(question && !question.button);
  const both = find(questionForm, "[data-both]");
  both.textContent = question?.both?.button ?? "";
  both.hidden = !question?.both;
  reason.hidden = reason.disabled = !question?.asksReason;
}

/**
 * Shows what is on its way, and why it is not getting there.
 * @param {Press[]} presses
 * @param {Stop | null} stop
 * @param {boolean} hasUndone
 */
export function showWaiting(presses, stop, hasUndone) {
  for (const old of form.querySelectorAll(".keypad-unsent")) old.remove();
  const unsent = new Map(presses.flatMap((one) => one.pupils.map((pupil) => [pupil, one.sign])));
  for (const [pupil, sign] of unsent) {
    seatOf(pupil)?.querySelector(".keypad-signs")?.append(make("b", { className: "keypad-unsent" }, sign));
  }
  if (stop) showRefusal(stop);
  if (!last) return;
  const newest = presses.slice(-1).pop();
  last.classList.toggle("keypad-last--waits", Boolean(newest && stop));
  write(last.children[0], statusOf(presses.length, stop));
  find(last, "button").hidden = hasUndone || (newest ? Boolean(stop?.press) || newest.isFinal : !undone.value);
}
