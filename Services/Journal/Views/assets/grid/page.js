// The table of a gradebook or of term marks: what each key does, and when a cell is saved.

import { find, make, wordsOf } from "../../../../../Shared/Web/Assets/elements.js";
import { advise, endPreview, focusQuestion, hasPreview, noteTyped, offerShift, panel, phrases, showNotices } from "./notices.js";
import {
  finishCell,
  isSending,
  isWaiting,
  keepHolding,
  lessonFields,
  prolongHolding,
  queues,
  release,
  save,
  startSaving,
  undo,
} from "./saving.js";
import {
  book,
  cellOf,
  cells,
  columnOf,
  enter,
  fillField,
  form,
  isSheet,
  labelOf,
  maximumOf,
  meaningOf,
  rows,
  showOpenLesson,
  words,
} from "./table.js";
import { continued, isMistyped, isWhole, partsOf, rejoined } from "./typing.js";

/** @import { Cell } from "./table.js" */

/** @type {HTMLElement | null} */
const saveButton = form.querySelector("[data-save]");
const quickEntry = find(panel, "[data-quick]", HTMLInputElement);
const quickEntryKey = `quick entry ${wordsOf(find(document, "[data-presses]")).presses}`;
/**
 * The entry from which quick entry has just moved on. The next key may still belong to it.
 * @type {{ cell: Cell, text: string } | undefined}
 */
let passed;
/**
 * The entry from which quick entry has moved into a cell, and what that cell held then. The two may turn out to be one pupil's points.
 * @type {{ first: { cell: Cell, text: string }, cell: Cell, before: string } | undefined}
 */
let pair;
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
/**
 * The cell under the cursor, if the teacher has deleted its absence or its mark.
 * @type {Cell | undefined}
 */
let erased;

/** @param {Cell} cell */
const isEdited = ({ field }) => field?.value !== field?.defaultValue;
/** @param {Cell} cell */
const needsEnter = (cell) => !cell.was && cell.text !== "" && cell !== resumed;
/** @param {Cell} cell */
const below = (cell, step = 1) => columnOf(cell)[columnOf(cell).indexOf(cell) + step];

/**
 * @param {Cell} cell
 * @param {boolean} [isConfirmed] Whether the teacher also means an absence that the lesson has only offered.
 */
function commit(cell, isConfirmed) {
  const isOffered = !form.dataset.typed && !cell.isShut && !cell.text;
  if (!cell.field || !(isEdited(cell) || (isConfirmed && isOffered))) return;
  const { value, defaultValue } = cell.field;
  const text = isEdited(cell) ? meaningOf(cell, value, cell === erased ? "" : defaultValue) : value;
  erased = undefined;
  fillField(cell, text);
  // An offered absence that is erased leaves nothing to save.
  if (!text && !cell.text && !cell.saved) cell.field.classList.remove("cell-waits");
  save(cell, text, cell === resumed);
  if (text) noteTyped(cell);
  if (isMistyped(text)) release();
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
 * In quick entry, saves a single mark or «н» and moves on. In the last row the cursor stays behind the entry.
 * @param {Cell} cell
 */
function moveOnIfWhole(cell) {
  const typed = cell.field?.value ?? "";
  const marks = maximumOf(cell) ? "" : "ones" in words ? "12345" : "2345";
  if (!quickEntry.checked || !isWhole(typed, marks) || (isSheet && !/^\d$/.test(typed)) || needsEnter(cell)) return;
  commit(cell, true);
  const next = below(cell);
  resumed = next ? undefined : cell;
  enter(next);
  passed = next && { cell, text: /\d/.test(typed) ? cell.text : "н" };
}

// Whoever deletes an absence before typing a mark means that the pupil was there, and the other way round.
book.addEventListener("beforeinput", (event) => {
  const cell = cellOf(event.target);
  if (cell?.field && event.inputType.startsWith("delete") && (!isEdited(cell) || partsOf(cell.field.value).sign)) erased = cell;
});

book.addEventListener("input", (event) => {
  let cell = cellOf(event.target);
  if (!cell?.field) return;
  const isKey = event instanceof InputEvent && event.inputType === "insertText";
  const longer = isKey && passed && continued(passed.text, cell.field.value);
  if (passed && !longer) pair = { first: passed, cell, before: cell.text };
  const points = isKey && !isSheet && pair?.cell === cell && rejoined(pair.first.text, cell.field.value);
  const owner = points ? pair?.first : longer && passed;
  if (owner) {
    cell.field.value = cell.field.defaultValue;
    if (points && cell.text !== pair?.before) undo(finishCell);
    if (points) pair = undefined;
    cell = owner.cell;
    enter(cell);
    resumed = cell;
    keepHolding();
    if (cell.field) cell.field.value = points || longer || "";
  }
  passed = undefined;
  cell.field?.classList.toggle("long", cell.field.value.length > 3);
  advise(points ? phrases.rejoined : needsEnter(cell) && isEdited(cell) ? phrases.needsEnter : "");
  if (isKey) moveOnIfWhole(cell);
});

book.addEventListener("focusout", ({ target, relatedTarget }) => {
  const cell = cellOf(target);
  // A window that loses the focus keeps its cursor.
  if (!cell?.field || target === document.activeElement) return;
  if (isEdited(cell) && needsEnter(cell)) advise(`${labelOf(cell)}: ${phrases.unchanged}`);
  else commit(cell);
  if (!cellOf(relatedTarget)) release();
  else if (cell === resumed) finishCell();
  passed =
    resumed =
    clicked =
    erased =
      undefined;
  lastFocused = cell;
  if (cell.was) return;
  const { field } = cell;
  cell.field = undefined;
  field.remove();
});

// The first press on a cell selects its text, even if the keys have led there, and the second places the cursor.
book.addEventListener("mousedown", (event) => {
  const cell = cells.find(({ box, field, was }) => event.target === (was ? field : box));
  passed = pair = undefined;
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
  const remarks = cell.who.parentElement?.querySelector("td a[tabindex]");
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
    erased = undefined;
    enter(cell);
    advise();
  } else if (passed && key === "Backspace") {
    enter(passed.cell);
  } else if (passed && !shiftKey && ["Enter", "Tab", "ArrowDown"].includes(key)) {
    // Whoever ends each mark with Enter or ↓, as in a spreadsheet, must not skip a pupil.
    finishCell();
  } else if (key === "Enter") {
    commit(cell, true);
    advise();
    const next = below(cell, shiftKey ? -1 : 1);
    if (next || shiftKey) enter(next);
    else if (!focusQuestion()) saveButton?.focus();
  } else if (key === "ArrowDown" || key === "ArrowUp") {
    if (!needsEnter(cell)) commit(cell);
    enter(below(cell, key === "ArrowUp" ? -1 : 1) ?? cell);
  } else if (key === "Tab" && !cell.was && below(cell, shiftKey ? -1 : 1)) {
    enter(below(cell, shiftKey ? -1 : 1));
  } else {
    // A digit that is held down must not fill the column.
    return event.repeat && key.length === 1;
  }
  passed = pair = undefined;
  return true;
}

/** @param {1 | -1} step */
function shift(step) {
  commitFocused();
  offerShift(cellOf(document.activeElement) ?? lastFocused, step);
}

form.addEventListener("keydown", (event) => {
  const cell = cellOf(event.target);
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
    event.preventDefault();
    if (cell) commit(cell);
    if (saveButton) form.requestSubmit(saveButton);
  } else if (cell && event.altKey && (event.key === "ArrowDown" || event.key === "ArrowUp")) {
    event.preventDefault();
    shift(event.key === "ArrowUp" ? -1 : 1);
  } else if (cell) {
    prolongHolding();
    if (!event.altKey && takeKey(cell, event)) event.preventDefault();
  } else if (event.key === "ArrowLeft" && event.target instanceof Element && event.target.matches("tbody a[tabindex]")) {
    event.preventDefault();
    enter(lastFocused);
  }
});
document.querySelector("[href='#pupils']")?.addEventListener("click", (event) => {
  event.preventDefault();
  enter(cells.find(({ was }) => was));
});
find(panel, "[data-undo]").addEventListener("click", () => enter(undo()));
find(panel, "[data-shift=up]").addEventListener("click", () => shift(-1));
find(panel, "[data-shift=down]").addEventListener("click", () => shift(1));
quickEntry.checked = remembered(quickEntryKey) === "1";
quickEntry.addEventListener("change", () => remembered(quickEntryKey, quickEntry.checked ? "1" : "0"));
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

// The lesson's fields must be queued before the listeners below ask what is on its way.
startSaving();
showNotices();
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
  if (sent === form) endPreview(true);
  if (postpone(event, () => sent.requestSubmit(event.submitter)) || sent !== form) return;
  // The form would write these cells in the name of whoever has signed in since, or list those of a lost lesson a second time.
  const isForeign = [...queues.values()].some((queue) => queue.refused().some(({ status }) => status === 404));
  if (isForeign || lessonFields?.queue.unsaved) {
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
  release();
  if (!isFormSent && (isWaiting() || hasPreview())) event.preventDefault();
  isFormSent = false;
}, true);
addEventListener("pagehide", release);
document.addEventListener("visibilitychange", () => document.hidden && release());

// This script writes points out, so the form must not read a mark in a column of points as points.
if (!isSheet) form.append(make("input", { type: "hidden", name: "spelled", value: "1" }));
showOpenLesson();
// Once more when everything has its width.
addEventListener("load", () => {
  showOpenLesson();
  enter(cells.find(({ field }) => field?.id && `#${field.id}` === location.hash));
}, { once: true });
