// Says what is not saved yet and why, and asks what to do with refused and pasted cells.

import { find, make, wordsOf, write } from "../../../../../Shared/Web/Assets/elements.js";
import { canUndo, cellOfPress, discard, insist, queues, saveAll } from "./saving.js";
import { book, cellOf, cells, enter, form, labelOf, rows } from "./table.js";
import { copiedCells, isLabel, tidied } from "./typing.js";

/** @import { PressQueue, Stop } from "../keypad/queue.js" */
/** @import { Cell } from "./table.js" */

export const panel = find(document, ".grid-state");
export const phrases = wordsOf(panel);
const status = find(panel, "[data-status]");
const questions = find(panel, "[data-questions]");
const taskFields = [...form.querySelectorAll("input")].filter(({ name }) => name === "topic" || name === "homework");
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
  const isRetyped = question && !question.button && cell && !cell.isShut;
  const theirs = status === 409 && recorded && `${phrases.keep} ${recorded.text ? `«${recorded.text}»` : phrases.nothing}`;
  const retype = () => enter(made.stops[0].press && cellOfPress(queue, made.stops[0].press));
  const first = isRetyped ? button(phrases.retype, retype) : button(question?.button ?? phrases.again, agree);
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
  const isTyped = hasPasted() || cells.some(({ field, text }) => field && tidied(field.value) !== text);
  const caution = isCutOff && waiting.some((queue) => !queue.isKept) ? `. ${phrases.unkept}` : "";
  hasWaited ||= count > 0;
  write(status, advice || (count ? `${why} ${count}${caution}` : hasWaited && !isTyped ? phrases.saved : phrases.idle));
  // The count changes with every key, so only its reason is read aloud.
  say(advice || (isCutOff ? why : hasWaited && !count && !isTyped ? phrases.saved : ""));
  const isTaskTyped = taskFields.some((field) => field.value !== field.defaultValue);
  const isTaskUnsent = isTaskTyped && Boolean(form.querySelector("[data-unsent]"));
  find(panel, "[data-unsaved-task]").hidden = !isTaskTyped;
  panel.classList.toggle("grid-state--waits", isCutOff || isTaskUnsent || Boolean(advice || panel.querySelector(".notice:not([hidden])")));
  find(panel, "[data-sign-in]").hidden = !isLoggedOut;
  find(panel, "[data-undo]").hidden = !canUndo();
  panel.hidden = !hasWaited && cells.every((cell) => cell.isShut);
}

for (const field of taskFields) field.addEventListener("input", showNotices);
// Text that was typed without a network is restored at this event.
addEventListener("pageshow", () => setTimeout(showNotices));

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

const pasteQuestion = find(panel, "[data-paste]");
const [accept, reject] = pasteQuestion.querySelectorAll("button");
/** @type {{ cell: Cell, text: string }[]} */
let pasted = [];

export const hasPasted = () => pasted.length > 0;

/** @param {typeof pasted} next */
function preview(next) {
  for (const { cell } of pasted) cell.box.classList.remove("cell-pasted");
  for (const old of book.querySelectorAll(".pasted-mark")) old.remove();
  pasted = next;
  for (const { cell, text } of [...pasted].reverse()) {
    const replaced = cell.text && cell.text !== text ? make("del", {}, cell.text.split(" ")[0]) : "";
    cell.who.append(make("b", { className: "pasted-mark", title: text }, replaced, " ", text));
    cell.box.classList.add("cell-pasted");
  }
  write(find(pasteQuestion, "b"), String(pasted.length));
  pasteQuestion.hidden = !pasted.length;
  advise();
}

/** @param {boolean} isAccepted */
export function endPaste(isAccepted) {
  const shown = pasted;
  if (!shown.length) return;
  preview([]);
  if (isAccepted) saveAll(shown);
  enter(shown[isAccepted ? shown.length - 1 : 0].cell);
}

// Cells copied from a spreadsheet fill the table downward and to the right, once the teacher has seen them beside the names.
book.addEventListener("paste", (event) => {
  const start = cellOf(event.target);
  const copied = copiedCells(event.clipboardData?.getData("text/plain") ?? "");
  if (!start || start.isShut || !copied) return;
  event.preventDefault();
  const placed = copied.map(({ down, right, text }) => ({ cell: rows[start.row + down]?.[start.column + right], text }));
  if (placed.some(({ cell, text }) => !cell || isLabel(text))) return advise(phrases.misfit);
  preview(placed);
  accept.focus({ preventScroll: true });
});
accept.addEventListener("click", () => endPaste(true));
reject.addEventListener("click", () => endPaste(false));
addEventListener("keydown", ({ key }) => key === "Escape" && endPaste(false));
