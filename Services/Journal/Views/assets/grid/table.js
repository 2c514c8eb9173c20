// The cells of a gradebook or of a sheet of term marks.
// Those of the open column are fields of the page's form; any other gets a field while it has the focus.

import { find, make, wordsOf, write } from "../../../../../Shared/Web/Assets/elements.js";
import { addressOfColumn } from "../keypad/backlog.js";
import { entryOf, pointsOf } from "./typing.js";

/** @import { Look, RecordedCell } from "../keypad/queue.js" */
/**
 * @typedef {object} Cell
 * @property {number} row
 * @property {number} column
 * @property {HTMLElement} box
 * @property {HTMLElement} who The heading of its row.
 * @property {string} name The pupil's name.
 * @property {string} day
 * @property {string} pupil
 * @property {string} lesson The address of its queue.
 * @property {string} place The position of its work in the lesson.
 * @property {string} key What its presses call it, unique within the lesson.
 * @property {boolean} isShut
 * @property {string} [points] The most points of its column, unless it is of the open lesson.
 * @property {string} saved Its text at the school, as far as this page knows.
 * @property {string} text Its text once all waiting presses are recorded.
 * @property {Look} [look] How it looks when saved, unless it is of the open lesson.
 * @property {HTMLInputElement} [field]
 * @property {HTMLInputElement} [was] The open lesson's hidden field with the saved text.
 */

export const book = find(document, "[data-lessons]");
export const words = wordsOf(book);
export const form = /** @type {HTMLFormElement} */ (book.closest("form"));
/** Whether the table is a sheet of term marks, which has neither absences nor points. */
export const isSheet = "sheet" in words;
const heads = [...find(book, "thead tr", HTMLTableRowElement).cells];
const addresses = heads.map(addressOfColumn);

/**
 * @param {HTMLTableRowElement} line
 * @param {number} row
 * @returns {Cell[]}
 */
function readRow(line, row) {
  /** @type {HTMLInputElement | null} */
  const first = line.querySelector("[data-cell]");
  // A sheet also lists the pupils whose marks are set elsewhere.
  if (!first) return [];
  const owner = { row, who: line.cells[0], pupil: first.name.slice(-36), name: first.getAttribute("aria-label") ?? "" };
  return [...line.cells].flatMap((box) => {
    const { day, place, shut, points } = wordsOf(heads[box.cellIndex]);
    const lesson = addresses[box.cellIndex];
    const common = { ...owner, box, lesson, day, isShut: shut !== undefined };
    /** @type {Omit<Cell, "column" | "key" | "text">[]} */
    const open = [.../** @type {NodeListOf<HTMLInputElement>} */ (box.querySelectorAll("[data-cell]"))].map((field) => {
      const was = /** @type {HTMLInputElement} */ (field.nextElementSibling);
      field.readOnly = common.isShut;
      return { ...common, field, was, saved: was.value, place: field.name.slice(5, -37) || "1" };
    });
    if (open.length || !lesson) return open;
    const [isBad, isAbsence, hasComment] = ["bad", "x", "has"].map((name) => box.classList.contains(name));
    const look = { shown: box.textContent, note: box.title, isBad, isAbsence, hasComment };
    return [{ ...common, place, points, look, saved: box.dataset.text ?? look.shown }];
  }).map((cell, column) => ({ ...cell, column, text: cell.saved, key: cell.place === "1" ? cell.pupil : `${cell.place}-${cell.pupil}` }));
}

export const rows = [...find(book, "tbody", HTMLTableSectionElement).rows].map(readRow);
export const cells = rows.flat();

/** @param {EventTarget | null} field */
export const cellOf = (field) => cells.find((cell) => cell.field === field);

/** @param {Cell} cell */
export const labelOf = (cell) => `${cell.name}, ${cell.day}`;

/** @param {Cell} cell */
export const columnOf = ({ column }) => rows.flatMap((row) => row[column] ?? []);

/**
 * Returns the most points of a cell's column, or 0 if it takes marks.
 * @param {Cell} cell
 */
export function maximumOf({ was, place, points }) {
  const field = was && form.elements.namedItem(place === "1" ? "points" : `points-${place}`);
  const maximum = Number(field instanceof HTMLInputElement ? field.value : points);
  return Number.isInteger(maximum) && maximum > 1 ? maximum : 0;
}

/**
 * Returns what a text that is typed or pasted into a cell is saved as.
 * @param {Cell} cell
 * @param {string} text
 * @param {string} before The text that it replaces.
 */
export const meaningOf = (cell, text, before) => (isSheet ? text.trim() : entryOf(text, before, maximumOf(cell)));

/** Writes «из 25» above the open lesson's columns of points, and shows the hints about them. */
export function showMaximums() {
  const label = book.querySelector("[data-maximums]");
  const maximums = (rows[0] ?? []).filter(({ was }) => was).map(maximumOf);
  if (label) write(label, maximums.some(Boolean) ? maximums.map((one) => (one ? `${words.outOf} ${one}` : "–")).join(" · ") : "");
  /** @param {Cell} cell */
  const differs = (cell) => cell.was && maximumOf(cell) && (pointsOf(cell.text)?.maximum ?? maximumOf(cell)) !== maximumOf(cell);
  form.querySelector("[data-points-hint]")?.toggleAttribute("hidden", !maximums.some(Boolean));
  form.querySelector("[data-other-maximum]")?.toggleAttribute("hidden", !cells.some(differs));
}

/**
 * Covers a field of the open lesson that has points with its mark and, in small type, the points.
 * @param {Cell} cell
 */
function showPoints({ field, was, row, column }) {
  if (!field || !was || isSheet) return;
  if (field.nextElementSibling !== was) field.nextElementSibling?.remove();
  const parts = pointsOf(field.defaultValue);
  field.classList.toggle("covered", Boolean(parts));
  if (!parts) return;
  const cover = make("span", { className: parts.isBad ? "mark-cover bad" : "mark-cover" }, parts.mark, make("small", {}, parts.points));
  cover.setAttribute("aria-hidden", "true");
  cover.style.gridColumn = `${column - rows[row].findIndex((cell) => cell.was) + 1} / span 1`;
  field.after(cover);
}
cells.forEach(showPoints);

/**
 * Scrolls a cell out from under the columns and notices that stay in view.
 * @param {Cell} cell
 */
function uncover({ box, who }) {
  const [own, names] = [box, who].map((one) => one.getBoundingClientRect());
  const open = find(book, "thead .open", HTMLTableCellElement);
  const isBefore = /** @type {HTMLTableCellElement} */ (box).cellIndex < open.cellIndex;
  const edge = isBefore ? open.getBoundingClientRect().left : book.getBoundingClientRect().right;
  book.scrollLeft += Math.min(0, own.left - names.right) || Math.max(0, own.right - edge);
  const state = find(form, ".grid-state");
  if (!state.hidden) scrollBy(0, Math.max(0, own.bottom - state.getBoundingClientRect().top));
}

/** Scrolls the focused cell out from under the state of saving, which can appear or grow over it. */
export function uncoverFocused() {
  const cell = cellOf(document.activeElement);
  if (!cell) return;
  const [own, state] = [cell.box, find(form, ".grid-state")].map((one) => one.getBoundingClientRect());
  if (own.top < state.bottom && state.top < own.bottom) scrollBy(0, own.bottom - state.top);
}
// After Tab the browser scrolls by itself, and takes no account of the state.
book.addEventListener("focusin", () => requestAnimationFrame(uncoverFocused));

/**
 * Gives a cell the focus, so that typing replaces its text.
 * @param {Cell} [cell]
 */
export function enter(cell) {
  if (!cell) return;
  if (!cell.field) {
    cell.field = make("input", { defaultValue: cell.text, readOnly: cell.isShut, autocomplete: "off", enterKeyHint: "next" });
    cell.field.setAttribute("aria-label", labelOf(cell));
    cell.field.setAttribute("aria-describedby", "how");
    cell.field.setAttribute("data-cell", "");
    cell.field.classList.toggle("long", cell.text.length > 3);
    cell.box.append(cell.field);
  }
  cell.field.focus({ preventScroll: true });
  cell.field.select();
  cell.box.scrollIntoView({ block: "nearest", inline: "nearest" });
  uncover(cell);
}

/**
 * Puts a text into a cell's field as one that leaving the page would not lose.
 * @param {Cell} cell
 * @param {string} text
 */
export function fillField(cell, text) {
  const { field } = cell;
  if (!field) return;
  field.defaultValue = text;
  showPoints(cell);
  field.classList.toggle("long", text.length > 3);
  if (field.value === text) return;
  const isSelected = field === document.activeElement && field.selectionStart === 0;
  field.value = text;
  if (isSelected) field.select();
}

/**
 * Draws a cell with the text that waits for it, or as it is saved. What is being typed into it stays.
 * @param {Cell} cell
 * @param {string | undefined} waiting
 * @param {boolean} isRefused
 */
export function drawCell(cell, waiting, isRefused) {
  const { box, field, look } = cell;
  const isUntouched = field?.value === field?.defaultValue;
  cell.text = waiting ?? cell.saved;
  if (isUntouched) fillField(cell, cell.text);
  const marked = look || !field ? box : field;
  marked.classList.toggle("cell-waits", waiting !== undefined);
  if (isRefused) marked.setAttribute("aria-invalid", "true");
  else marked.removeAttribute("aria-invalid");
  if (!look) return;
  if (box.firstChild instanceof Text) box.firstChild.remove();
  box.prepend(waiting?.split(" ")[0].slice(0, 5) ?? look.shown);
  box.title = waiting ?? look.note ?? "";
  for (const [name, isOn] of Object.entries({ bad: look.isBad, x: look.isAbsence, has: look.hasComment })) {
    box.classList.toggle(name, isOn && waiting === undefined);
  }
}

/**
 * Takes over what the school has in a cell, and the pupil's new average.
 * @param {Cell} cell
 * @param {RecordedCell} recorded
 */
export function takeRecorded(cell, { text, look, average, explained, work, weight }) {
  cell.saved = text;
  const sum = cell.who.parentElement?.querySelector(".first");
  const why = make("details", { className: "why" }, make("summary", { tabIndex: -1 }, average ?? ""), make("p", {}, explained ?? ""));
  sum?.replaceChildren(explained ? why : "");
  if (!cell.was) {
    cell.look = look;
    return;
  }
  cell.was.value = text;
  if (look && (look.hasComment || !cell.box.querySelector(".works"))) cell.box.classList.toggle("has", look.hasComment);
  // The form must not take the planned work that this press has named for somebody else's change.
  for (const [name, value] of Object.entries({ work, weight })) {
    const [field, was] = [name, `was-${name}`].map((one) => form.elements.namedItem(one));
    if (field instanceof HTMLInputElement && was instanceof HTMLInputElement && field.defaultValue === value) was.value = value;
  }
  const error = cell.who.querySelector(".wrong");
  if (error) write(error, "");
}

/** Scrolls to the open lesson. At an edge it stays in view anyway; a wide screen also shows what comes after it. */
export function showOpenLesson() {
  const open = find(book, "thead .open");
  const before = /** @type {HTMLElement} */ (open.previousElementSibling);
  const end = before.offsetLeft - find(book, "table").offsetLeft + before.offsetWidth + open.offsetWidth;
  const rest = book.scrollWidth - end;
  // The last columns are shown whole if no lesson stands before them, or if eight earlier lessons stay in sight too.
  const heads = [...find(book, "thead tr", HTMLTableRowElement).cells];
  const earlier = heads.slice(1, heads.findIndex((head) => head === open)).slice(-8);
  const kept = earlier.reduce((width, head) => width + head.offsetWidth, find(book, "thead .who").offsetWidth + open.offsetWidth);
  const showsRest = open.nextElementSibling?.matches(".sum") || kept + rest <= book.clientWidth;
  const after = showsRest ? rest : Math.min(rest, book.clientWidth / (book.querySelector(".brought") ? 3 : 6));
  book.scrollLeft = end + (book.clientWidth < 700 ? 0 : after) - book.clientWidth;
}
