// Says what is not saved yet and why, and asks what to do with refused, pasted and shifted cells.

import { find, make, wordsOf, write } from "../../../../../Shared/Web/Assets/elements.js";
import { showUnsaved } from "../keypad/backlog.js";
import { canUndo, cellOfPress, discard, fieldsOf, insist, lessonFields, queues, saveAll } from "./saving.js";
import { book, cellOf, cells, columnOf, enter, form, labelOf, maximumOf, meaningOf, rows, uncoverFocused } from "./table.js";
import { ofOneKind, partsOf, placeCopied, rowsToShift, runWith, shifted } from "./typing.js";

/** @import { PressQueue, Stop } from "../keypad/queue.js" */
/** @import { Cell } from "./table.js" */
/** @import { Rows } from "./typing.js" */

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
  const keepBoth = () => {
    const stops = made.stops.map((stop) => ({ ...stop, question: stop.question && { ...stop.question, ...stop.question.both } }));
    insist(queue, stops, "");
    panel.dispatchEvent(new Event("answered"));
  };
  const both = question?.both ? [button(question.both.button, keepBoth)] : [];
  element.append(make("p", { className: "row" }, first, ...both, button(theirs || phrases.discard, refuse)));
  questions.append(element);
  return made;
}

function showQuestions() {
  for (const question of asked.values()) question.stops = [];
  for (const queue of queues.values()) {
    showUnsaved(queue, (list) => questions.append(list));
    for (const stop of queue.unsaved ? [] : queue.refused()) {
      // The choice between two values is made for each cell by itself.
      const disputed = (stop.status === 409 && stop.recorded) || stop.question?.both ? stop.press?.cell ?? stop.press?.token : "";
      const key = [queue.address, stop.question?.text ?? stop.problem, stop.question?.button, disputed].join();
      const question = asked.get(key) ?? makeQuestion(queue, stop);
      asked.set(key, question);
      question.stops.push(stop);
      const cell = stop.press && cellOfPress(queue, stop.press);
      const one = `${cell ? labelOf(cell) : stop.press?.label ?? queue.title}: «${stop.press?.text || stop.press?.sign}».`;
      const { dataset } = question.element;
      dataset.subject = question.stops.length > 1 ? `${dataset.subject} ${one}` : one;
    }
  }
  for (const [key, { element, stops }] of asked) {
    write(find(element, "b"), element.dataset.subject ?? "");
    if (stops.length) continue;
    element.remove();
    asked.delete(key);
  }
}

/** Leaves in the lines above the table only the pupils whose cells of the open lesson are empty. */
function showNamed() {
  /** @param {Element} named */
  const isOpen = (named) => !cells.some(({ was, saved, pupil }) => was && saved && pupil === named.getAttribute("value"));
  for (const line of form.querySelectorAll("[data-missing] p > span")) {
    const names = [...line.querySelectorAll("data")].filter(isOpen).map(({ title }) => title);
    write(find(line, "b"), names.join(", "));
    line.toggleAttribute("hidden", !names.length);
  }
  for (const one of form.querySelectorAll("[form=returned]")) one.toggleAttribute("hidden", !isOpen(one));
  for (const one of form.querySelectorAll("[form=unseen]")) one.parentElement?.toggleAttribute("hidden", !isOpen(one));
  form.querySelector("[data-seen]")?.toggleAttribute("hidden", !form.querySelector("[data-seen] > span:not([hidden])"));
  form.querySelector("[value=here]")?.toggleAttribute("hidden", ![...document.querySelectorAll("#absentees [name=unseen]")].some(isOpen));
  form.querySelector("[data-missing]")?.toggleAttribute("hidden", !form.querySelector("[data-missing] p > span:not([hidden])"));
}

export function showNotices() {
  const known = new Set(questions.children);
  showQuestions();
  showNamed();
  const waiting = [...queues.values()].filter((queue) => queue.presses.length);
  const count = waiting.reduce((sum, queue) => sum + new Set(queue.presses.map((press) => press.cell ?? press.token)).size, 0);
  const isLoggedOut = waiting.some(({ stopped }) => stopped?.isSignedOut);
  const isCutOff = waiting.some(({ stopped }) => !navigator.onLine || (stopped && !stopped.press));
  const pending = questions.childElementCount ? phrases.unsaved : phrases.sending;
  const why = isLoggedOut ? phrases.signedOut : isCutOff ? phrases.offline : pending;
  const isTyped = hasPreview() || lessonFields?.isEdited() || cells.some(({ field, text }) => field && field.value.trim() !== text);
  const caution = isCutOff && waiting.some((queue) => !queue.isKept) ? `. ${phrases.unkept}` : "";
  hasWaited ||= count > 0;
  write(status, advice || (count ? `${why} ${count}${caution}` : hasWaited && !isTyped ? phrases.saved : phrases.idle));
  // The count changes with every key, so only its reason is read aloud.
  say(advice || (isCutOff ? why : hasWaited && !count && !isTyped ? phrases.saved : ""));
  panel.classList.toggle("grid-state--waits", isCutOff || Boolean(advice || panel.querySelector(".notice:not([hidden])")));
  panel.toggleAttribute("data-queued", isCutOff);
  find(panel, "[data-sign-in]").hidden = !isLoggedOut;
  find(panel, "[data-undo]").hidden = !canUndo();
  panel.hidden = !hasWaited && !lessonFields && cells.every((cell) => cell.isShut);
  [...asked.values()].find(({ element }) => !known.has(element))?.element.scrollIntoView({ block: "nearest" });
  uncoverFocused();
}

form.addEventListener("input", ({ target }) => {
  if ((target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement) && lessonFields?.fieldOf({ cell: target.name })) {
    showNotices();
  }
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
  // A list takes the focus itself, so that one Enter too many chooses no lesson.
  if (questions.childElementCount) find(questions, ".unsaved-list, input, button").focus();
  return questions.childElementCount > 0;
}

// Pasted and shifted entries stand beside the names until the teacher accepts them.
const previewNotice = find(panel, "[data-preview]");
const [accept, reject] = previewNotice.querySelectorAll("button");
const strangersLine = find(previewNotice, "[data-strangers]");
const extentLine = find(previewNotice, "[data-extent]");
const signsChoice = find(previewNotice, "[data-signs]");
const movesSigns = find(signsChoice, "input", HTMLInputElement);
/** @type {{ cell: Cell, text: string }[]} */
let previewed = [];
/**
 * Where the cursor was, and the direction and rows if the preview is of a shift.
 * @type {{ cell: Cell, step?: 1 | -1, moved?: Rows } | undefined}
 */
let origin;
/**
 * The rows that were typed last, one after another down a column.
 * @type {Rows & { column: number } | undefined}
 */
let run;

/** @param {Cell} cell */
const textsOf = (cell) => columnOf(cell).map(({ text }) => text);
/** @param {Cell} cell */
const runBy = ({ column }) => (run?.column === column ? run : undefined);

/** @param {Cell} cell */
export function noteTyped(cell) {
  run = { ...runWith(runBy(cell), textsOf(cell), columnOf(cell).indexOf(cell)), column: cell.column };
}

/** Returns the first and last pupil whose entries a shift moves, or the days of the lessons that a paste fills. */
function extentOfPreview() {
  if (!origin?.moved) return `${phrases.pastedInto} ${[...new Set(previewed.map(({ cell }) => cell.day))].join(", ")}.`;
  const { cell, moved } = origin;
  const filled = columnOf(cell).slice(moved.from, moved.to + 1).filter(({ text }) => (movesSigns.checked ? text : partsOf(text).mark));
  return `${phrases.shifted} ${[...new Set([filled[0]?.name, filled.pop()?.name])].join(" – ")}.`;
}

export const hasPreview = () => !previewNotice.hidden;

/**
 * @param {typeof previewed} next
 * @param {string[]} [strangers]
 */
function preview(next, strangers = []) {
  for (const { cell } of previewed) cell.box.classList.remove("cell-pasted");
  for (const old of book.querySelectorAll(".pasted-mark")) old.remove();
  previewed = next;
  for (const { cell, text } of [...previewed].reverse()) {
    const replaced = cell.text && !`${text} `.startsWith(`${cell.text} `) ? make("del", {}, cell.text.split(" ")[0]) : "";
    cell.who.append(make("b", { className: "pasted-mark", title: text }, replaced, " ", text));
    cell.box.classList.add("cell-pasted");
  }
  write(find(previewNotice, "b"), String(previewed.length));
  write(find(strangersLine, "b"), strangers.join("; "));
  write(extentLine, extentOfPreview());
  strangersLine.hidden = !strangers.length;
  const hasSigns = origin?.step && columnOf(origin.cell).some(({ text }) => partsOf(text).sign);
  signsChoice.hidden = !hasSigns;
  previewNotice.hidden = !origin;
  advise();
}

/** @param {boolean} isAccepted */
export function endPreview(isAccepted) {
  if (!origin) return;
  const { cell, step, moved } = origin;
  const changes = previewed;
  origin = undefined;
  preview([]);
  if (isAccepted) {
    saveAll(changes);
    const last = columnOf(cell).length - 1;
    run = step && moved && { from: Math.max(moved.from + step, 0), to: Math.min(moved.to + step, last), column: cell.column };
  }
  enter(isAccepted && !step ? changes[changes.length - 1].cell : cell);
}

/**
 * Returns the cells that a shift changes, or null if it would lose an entry.
 * @param {Cell} start
 * @param {1 | -1} step
 * @param {Rows} moved
 */
function changesOfShift(start, step, moved) {
  const column = columnOf(start);
  const texts = shifted(textsOf(start), moved, step, movesSigns.checked);
  return texts && column.map((cell, row) => ({ cell, text: texts[row] })).filter(({ cell, text }) => text !== cell.text);
}

/**
 * Offers to move the run just typed by one row, or else the entries from a cell down to the last pupil.
 * @param {Cell | undefined} start
 * @param {1 | -1} step
 */
export function offerShift(start, step) {
  endPreview(false);
  movesSigns.checked = false;
  const moved = start && rowsToShift(runBy(start), textsOf(start), columnOf(start).indexOf(start));
  const changes = moved && !start.isShut ? changesOfShift(start, step, moved) : [];
  if (!start || !changes?.length) return advise(changes ? phrases.shiftNothing : phrases.shiftBlocked);
  origin = { cell: start, step, moved };
  preview(changes);
  accept.focus({ preventScroll: true });
}

movesSigns.addEventListener("change", () => {
  const changes = origin?.step && origin.moved && changesOfShift(origin.cell, origin.step, origin.moved);
  if (changes) return preview(changes);
  movesSigns.checked = false;
  advise(phrases.shiftBlocked);
});

book.addEventListener("paste", (event) => {
  const start = cellOf(event.target);
  const names = rows.map((row) => row[0]?.name ?? "");
  const copied = start && !start.isShut && placeCopied(event.clipboardData?.getData("text/plain") ?? "", names, start.row);
  if (!start || !copied) return;
  event.preventDefault();
  const chosen = ofOneKind(copied.placed, maximumOf(start) > 0);
  const placed = chosen.map(({ row, right, text }) => ({ cell: rows[row]?.[start.column + right], text }));
  if (!placed.length || placed.some(({ cell }) => !cell)) return advise(phrases.misfit);
  origin = { cell: start };
  preview(placed.map(({ cell, text }) => ({ cell, text: meaningOf(cell, text, cell.text) })), copied.strangers);
  accept.focus({ preventScroll: true });
});
// What is typed meanwhile would be overwritten by a preview that was made before it.
book.addEventListener("input", () => {
  if (!origin) return;
  origin = undefined;
  preview([]);
});
accept.addEventListener("click", () => endPreview(true));
reject.addEventListener("click", () => endPreview(false));
addEventListener("keydown", ({ key }) => key === "Escape" && endPreview(false));
