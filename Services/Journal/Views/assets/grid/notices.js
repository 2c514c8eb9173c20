// Says what is not saved yet and why, and asks what to do with refused cells.

import { find, make, wordsOf, write } from "../../../../../Shared/Web/Assets/elements.js";
import { canUndo, cellOfPress, discard, fieldsOf, insist, lessonFields, queues } from "./saving.js";
import { cells, enter, form, labelOf } from "./table.js";

/** @import { PressQueue, Stop } from "../keypad/queue.js" */

export const panel = find(document, ".grid-state");
export const phrases = wordsOf(panel);
const status = find(panel, "[data-status]");
const questions = find(panel, "[data-questions]");
/**
 * The questions on the page by lesson and text. Cells that were refused for the same reason share one.
 * @type {Map<string, { element: HTMLElement, stops: Stop[] }>}
 */
const asked = new Map();
let hasWaited = false;
let advice = "";

/**
 * @param {string} title
 * @param {() => void} onclick
 */
const button = (title, onclick) => make("button", { type: "button", className: "btn", onclick }, title);

/**
 * @param {PressQueue} queue
 * @param {Stop} stop
 */
function makeQuestion(queue, { press, question, problem, recorded, status }) {
  const text = question?.text ?? (status === 403 || status === 404 ? phrases.foreign : problem ?? phrases.failed);
  const element = make("div", { className: "notice notice--alarm" }, make("p", {}, make("b"), " ", text));
  const made = { element, stops: /** @type {Stop[]} */ ([]) };
  const reason = make("input", { className: "input" });
  const cell = press && cellOfPress(queue, press);
  const agree = () => {
    if (question?.asksReason && !reason.value.trim()) return reason.focus();
    insist(queue, made.stops, reason.value.trim());
    panel.dispatchEvent(new Event("answered"));
  };
  const refuse = () => {
    discard(queue, made.stops);
    panel.dispatchEvent(new Event("answered"));
  };
  reason.addEventListener("keydown", (event) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    agree();
  });
  element.setAttribute("role", "alert");
  if (question?.asksReason) element.append(make("label", {}, phrases.reason, reason));
  const field = press && fieldsOf(queue)?.fieldOf(press);
  const isRetyped = question && !question.button && (field || (cell && !cell.isShut));
  const theirs = status === 409 && recorded && `${phrases.keep} ${recorded.text ? `«${recorded.text}»` : phrases.nothing}`;
  const retype = () => (field ? field.focus() : enter(made.stops[0].press && cellOfPress(queue, made.stops[0].press)));
  const place = field ? phrases.toField : phrases.retype;
  const first = isRetyped ? button(place, retype) : button(question?.button ?? phrases.again, agree);
  element.append(make("p", { className: "row" }, first, button(theirs || phrases.discard, refuse)));
  questions.append(element);
  return made;
}

function showQuestions() {
  for (const question of asked.values()) question.stops = [];
  for (const queue of queues.values()) {
    for (const stop of queue.refused()) {
      const key = [queue.address, stop.question?.text ?? stop.problem, stop.question?.button].join();
      const question = asked.get(key) ?? makeQuestion(queue, stop);
      asked.set(key, question);
      question.stops.push(stop);
      const cell = stop.press && cellOfPress(queue, stop.press);
      const one = `${cell ? labelOf(cell) : stop.press?.label ?? queue.title}: «${stop.press?.text || stop.press?.sign}».`;
      question.element.dataset.subject = question.stops.length > 1 ? `${queue.title}. ${phrases.unsaved} ${question.stops.length}.` : one;
    }
  }
  for (const [key, { element, stops }] of asked) {
    write(find(element, "b"), element.dataset.subject ?? "");
    if (stops.length) continue;
    element.remove();
    asked.delete(key);
  }
}

export function showNotices() {
  showQuestions();
  const waiting = [...queues.values()].filter((queue) => queue.presses.length);
  const count = waiting.reduce((sum, queue) => sum + new Set(queue.presses.map((press) => press.cell ?? press.token)).size, 0);
  const isLoggedOut = waiting.some(({ stopped }) => stopped?.isSignedOut);
  const isCutOff = waiting.some(({ stopped }) => !navigator.onLine || (stopped && !stopped.press));
  const cause = waiting.some(({ stopped }) => stopped?.isOutdated) ? phrases.outdated : phrases.offline;
  const why = isLoggedOut ? phrases.signedOut : isCutOff ? cause : asked.size ? phrases.unsaved : phrases.sending;
  const isPreviewed = !find(panel, "[data-preview]").hidden;
  const isTyped = isPreviewed || lessonFields?.isEdited() || cells.some(({ field, text }) => field && field.value.trim() !== text);
  const caution = isCutOff && waiting.some((queue) => !queue.isKept) ? `. ${phrases.unkept}` : "";
  hasWaited ||= count > 0;
  write(status, advice || (count ? `${why} ${count}${caution}` : hasWaited && !isTyped ? phrases.saved : phrases.idle));
  // The count changes with every key, so only its reason is read aloud.
  say(advice || (isCutOff ? why : hasWaited && !count && !isTyped ? phrases.saved : ""));
  panel.classList.toggle("grid-state--waits", isCutOff || Boolean(advice || panel.querySelector(".notice:not([hidden])")));
  find(panel, "[data-sign-in]").hidden = !isLoggedOut;
  find(panel, "[data-undo]").hidden = !canUndo();
  panel.hidden = !hasWaited && !lessonFields && cells.every((cell) => cell.isShut);
}

form.addEventListener("input", ({ target }) => {
  if (target instanceof HTMLInputElement && lessonFields?.fieldOf({ cell: target.name })) showNotices();
});

/**
 * Shows a sentence in place of the state, until it is called without one.
 * @param {string} [text]
 */
export function advise(text = "") {
  advice = text;
  showNotices();
}

/** Moves the focus to the first question, and returns whether there is one. */
export function focusQuestion() {
  if (asked.size) find(questions, "input, button").focus();
  return asked.size > 0;
}
