// The gradebook's table: what each key does, and when a cell is saved.

import { find } from "../../../../../Shared/Web/Assets/elements.js";
import "../keypad/backlog.js";
import { advise, endPaste, focusQuestion, hasPasted, panel, phrases, showNotices } from "./notices.js";
import { finishCell, isSending, isWaiting, keepHolding, prolongHolding, queues, release, save, startSaving, undo } from "./saving.js";
import { book, cellOf, cells, enter, fillField, form, labelOf, rows, showOpenLesson, words } from "./table.js";
import { collectedEntries, continued, tidied, wholeEntry } from "./typing.js";

/** @import { Cell } from "./table.js" */

/** @type {HTMLElement | null} */
const saveButton = form.querySelector("[data-save]");
/**
 * The entry from which the cursor has just moved on by itself. The next key may still belong to it.
 * @type {{ cell: Cell, text: string } | undefined}
 */
let passed;
/**
 * The cell that is saved and still being typed.
 * @type {Cell | undefined}
 */
let resumed;
/** @type {Cell | undefined} */
let lastFocused;
/**
 * The cell under the cursor, once it has been clicked.
 * @type {Cell | undefined}
 */
let clicked;

/** @param {Cell} cell */
const isEdited = ({ field }) => field?.value !== field?.defaultValue;
/** @param {Cell} cell */
const needsEnter = (cell) => !cell.was && cell.text !== "" && cell !== resumed;
/** @param {Cell} cell */
const below = (cell, step = 1) => rows[cell.row + step]?.[cell.column];

/**
 * @param {Cell} cell
 * @param {boolean} [isConfirmed] Whether the teacher also means an absence that the lesson has only offered.
 */
function commit(cell, isConfirmed) {
  const isOffered = !form.dataset.typed && !cell.isShut && !cell.text;
  if (!cell.field || !(isEdited(cell) || (isConfirmed && isOffered))) return;
  const text = tidied(cell.field.value);
  fillField(cell, text);
  // An offered absence that is erased leaves nothing to save.
  if (!text && !cell.text && !cell.saved) cell.field.classList.remove("cell-waits");
  save(cell, text, cell === resumed);
}

/** Saves the cell under the cursor, which stays there, and sends all that waits. */
function commitFocused() {
  const cell = cellOf(document.activeElement);
  if (cell && isEdited(cell) && !needsEnter(cell)) {
    commit(cell);
    resumed = cell;
  }
  release();
}

/**
 * Saves a cell whose entry is whole and moves on. In the last row the cursor stays behind the entry.
 * @param {Cell} cell
 */
function moveOnIfWhole(cell) {
  const text = cell.field && wholeEntry(cell.field.value, "ones" in words);
  if (!cell.field || !text || needsEnter(cell)) return;
  cell.field.value = text;
  commit(cell, true);
  const next = below(cell);
  resumed = next ? undefined : cell;
  enter(next);
  passed = next && { cell, text };
}

/**
 * Gives each entry that has collected in a cell to its own pupil, and returns the cell of the last one.
 * @param {Cell} first
 */
function spreadDown(first) {
  const entries = collectedEntries(first.field?.value ?? "") ?? [];
  const targets = entries.map((_, step) => below(first, step));
  if (targets.some((cell) => !cell || cell.isShut || needsEnter(cell))) return first;
  // Leaving a cell saves it.
  targets.forEach((cell, step) => {
    if (step) enter(cell);
    if (cell.field) cell.field.value = entries[step];
  });
  return targets.pop() ?? first;
}

book.addEventListener("input", (event) => {
  let cell = cellOf(event.target);
  if (!cell?.field) return;
  const isKey = event instanceof InputEvent && event.inputType === "insertText";
  const longer = isKey && passed && continued(passed.text, cell.field.value);
  if (passed && longer) {
    cell.field.value = cell.field.defaultValue;
    cell = passed.cell;
    enter(cell);
    resumed = cell;
    keepHolding();
    if (cell.field) cell.field.value = longer;
  }
  passed = undefined;
  cell.field?.classList.toggle("long", cell.field.value.length > 3);
  advise(needsEnter(cell) && isEdited(cell) ? phrases.needsEnter : "");
  if (isKey) moveOnIfWhole(spreadDown(cell));
});

book.addEventListener("focusout", ({ target, relatedTarget }) => {
  const cell = cellOf(target);
  // A window that loses the focus keeps its cursor.
  if (!cell?.field || target === document.activeElement) return;
  if (isEdited(cell) && needsEnter(cell)) advise(`${labelOf(cell)}: ${phrases.unchanged}`);
  else commit(cell);
  if (!cellOf(relatedTarget)) release();
  else if (cell === resumed) finishCell();
  [passed, resumed, clicked, lastFocused] = [undefined, undefined, undefined, cell];
  if (cell.was) return;
  const { field } = cell;
  cell.field = undefined;
  field.remove();
});

// The first press on a cell selects its text, even if the keys have led there, and the second places the cursor.
book.addEventListener("mousedown", (event) => {
  const cell = cells.find(({ box, field, was }) => event.target === (was ? field : box));
  passed = undefined;
  if (!cell || event.button || (cell.field === document.activeElement && (cell === clicked || isEdited(cell)))) return;
  event.preventDefault();
  enter(cell);
  clicked = cell;
});

/**
 * Moves sideways, and returns whether it did. An arrow leaves a bare mark at once; through a comment it moves letter by letter.
 * @param {Cell} cell
 * @param {KeyboardEvent} event
 */
function moveSideways(cell, { key, ctrlKey, shiftKey, target }) {
  const { value, selectionStart, selectionEnd } = /** @type {HTMLInputElement} */ (target);
  const step = key === "ArrowLeft" ? -1 : 1;
  if (shiftKey || (/\s/.test(value) && (step < 0 ? selectionStart !== 0 : selectionEnd !== value.length))) return false;
  const next = rows[cell.row][cell.column + step];
  /** @type {HTMLElement | null | undefined} */
  const remarks = cell.who.parentElement?.querySelector("a[tabindex]");
  if (step > 0 && (ctrlKey || !next)) remarks?.focus();
  else enter(next);
  return true;
}

/**
 * Does what a key means in a cell, and returns whether it means anything.
 * @param {Cell} cell
 * @param {KeyboardEvent} event
 */
function takeKey(cell, event) {
  const { key, shiftKey } = event;
  if (key === "ArrowLeft" || key === "ArrowRight") return moveSideways(cell, event);
  if ((event.ctrlKey || event.metaKey) && event.code === "KeyZ" && !shiftKey && !isEdited(cell)) {
    enter(undo());
  } else if (key === "Escape") {
    fillField(cell, cell.field?.defaultValue ?? "");
    enter(cell);
    advise();
  } else if (passed && key === "Backspace") {
    enter(passed.cell);
  } else if (passed && !shiftKey && (key === "Enter" || key === "Tab")) {
    // Whoever ends each mark with Enter, as in a spreadsheet, must not skip a pupil.
    finishCell();
  } else if (key === "Enter") {
    commit(cell, true);
    advise();
    const next = below(cell, shiftKey ? -1 : 1);
    if (next || shiftKey) enter(next);
    else if (!focusQuestion()) saveButton?.focus();
  } else if (key === "ArrowDown" || key === "ArrowUp") {
    enter(below(cell, key === "ArrowUp" ? -1 : 1));
  } else if (key === "Tab" && !cell.was && below(cell, shiftKey ? -1 : 1)) {
    enter(below(cell, shiftKey ? -1 : 1));
  } else {
    // A digit that is held down must not fill the column.
    return event.repeat && key.length === 1;
  }
  passed = undefined;
  return true;
}

form.addEventListener("keydown", (event) => {
  const cell = cellOf(event.target);
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
    event.preventDefault();
    if (cell) commit(cell);
    if (saveButton) form.requestSubmit(saveButton);
  } else if (cell) {
    prolongHolding();
    if (!event.altKey && takeKey(cell, event)) event.preventDefault();
  } else if (event.key === "ArrowLeft" && event.target instanceof Element && event.target.matches("tbody a[tabindex]")) {
    event.preventDefault();
    enter(lastFocused);
  }
});
find(panel, "[data-undo]").addEventListener("click", () => enter(undo()));
// A question that is answered with the mouse leaves the cursor where it is.
panel.addEventListener("mousedown", (event) => {
  if (event.target instanceof Element && event.target.matches("[data-questions] button")) event.preventDefault();
});
panel.addEventListener("answered", () => cellOf(document.activeElement) || focusQuestion() || enter(lastFocused));

/** @type {(() => void) | undefined} */
let postponed;
let hasWaited = false;
let isFormSent = false;

/**
 * Lets the presses that are on their way arrive before a form or a link leaves the page, and returns whether the event has to wait.
 * @param {Event} event
 * @param {() => void} repeat
 */
function postpone(event, repeat) {
  if (hasWaited) return false;
  commitFocused();
  if (!isSending()) return false;
  event.preventDefault();
  event.stopImmediatePropagation();
  postponed = repeat;
  return true;
}

book.addEventListener("presses", () => {
  showNotices();
  const repeat = postponed;
  if (!repeat || isSending()) return;
  postponed = undefined;
  setTimeout(() => {
    hasWaited = true;
    repeat();
    hasWaited = false;
  });
});
addEventListener("submit", (event) => {
  const sent = /** @type {HTMLFormElement} */ (event.target);
  if (sent === form) endPaste(true);
  if (postpone(event, () => sent.requestSubmit(event.submitter)) || sent !== form) return;
  // The form would write these cells in the name of whoever has signed in since.
  if ([...queues.values()].some((queue) => queue.refused().some(({ status }) => status === 404))) {
    event.preventDefault();
    focusQuestion();
  }
}, true);
addEventListener("submit", (event) => (isFormSent = event.target === form && !event.defaultPrevented));
addEventListener("click", (event) => {
  const link = event.target instanceof Element && event.target.closest("a");
  if (link && !link.target && !event.ctrlKey && !event.metaKey && !event.shiftKey) postpone(event, () => link.click());
}, true);
addEventListener("beforeunload", (event) => {
  commitFocused();
  if (!isFormSent && (isWaiting() || hasPasted())) event.preventDefault();
  isFormSent = false;
}, true);
addEventListener("pagehide", commitFocused);
document.addEventListener("visibilitychange", () => document.hidden && commitFocused());

startSaving();
showOpenLesson();
// Once more when everything has its width.
addEventListener("load", showOpenLesson, { once: true });
