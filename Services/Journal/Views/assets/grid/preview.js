// Pasting and shifting a column: the new entries stand beside the names until the teacher accepts them.

import { find, make, write } from "../../../../../Shared/Web/Assets/elements.js";
import { placeCopied } from "./copied.js";
import { advise, panel, phrases } from "./notices.js";
import { saveAll } from "./saving.js";
import { book, cellOf, columnOf, enter, meaningOf, rows } from "./table.js";
import { partsOf, shifted } from "./typing.js";

/** @import { Cell } from "./table.js" */

const question = find(panel, "[data-preview]");
const [accept, reject] = question.querySelectorAll("button");
const strangersLine = find(question, "[data-strangers]");
const signsChoice = find(question, "[data-signs]");
const movesSigns = find(signsChoice, "input", HTMLInputElement);
/** @type {{ cell: Cell, text: string }[]} */
let shown = [];
/**
 * Where the cursor was, and the direction if the preview is of a shift.
 * @type {{ cell: Cell, step?: 1 | -1 } | undefined}
 */
let origin;

export const hasPreview = () => !question.hidden;

/**
 * @param {typeof shown} next
 * @param {string[]} [strangers]
 */
function show(next, strangers = []) {
  for (const { cell } of shown) cell.box.classList.remove("cell-pasted");
  for (const old of book.querySelectorAll(".pasted-mark")) old.remove();
  shown = next;
  for (const { cell, text } of [...shown].reverse()) {
    const replaced = cell.text && !`${text} `.startsWith(`${cell.text} `) ? make("del", {}, cell.text.split(" ")[0]) : "";
    cell.who.append(make("b", { className: "pasted-mark", title: text }, replaced, " ", text));
    cell.box.classList.add("cell-pasted");
  }
  write(find(question, "b"), String(shown.length));
  write(find(strangersLine, "b"), strangers.join("; "));
  strangersLine.hidden = !strangers.length;
  const hasSigns = origin?.step && columnOf(origin.cell).some(({ text }) => partsOf(text).sign);
  signsChoice.hidden = !hasSigns;
  question.hidden = !origin;
  advise();
}

/** @param {boolean} isAccepted */
export function endPreview(isAccepted) {
  if (!origin) return;
  const { cell, step } = origin;
  const changes = shown;
  origin = undefined;
  show([]);
  if (isAccepted) saveAll(changes);
  enter(isAccepted && !step ? changes[changes.length - 1].cell : cell);
}

/**
 * Returns the cells that a shift changes, or null if it would lose an entry.
 * @param {Cell} start
 * @param {1 | -1} step
 */
function changesOfShift(start, step) {
  const column = columnOf(start);
  const texts = shifted(column.map(({ text }) => text), column.indexOf(start), step, movesSigns.checked);
  return texts && column.map((cell, row) => ({ cell, text: texts[row] })).filter(({ cell, text }) => text !== cell.text);
}

/**
 * Offers to move the entries of a column by one row, from a cell down to the last pupil.
 * @param {Cell | undefined} start
 * @param {1 | -1} step
 */
export function offerShift(start, step) {
  endPreview(false);
  movesSigns.checked = false;
  const changes = start && !start.isShut ? changesOfShift(start, step) : [];
  if (!start || !changes?.length) return advise(changes ? phrases.shiftNothing : phrases.shiftBlocked);
  origin = { cell: start, step };
  show(changes);
  accept.focus({ preventScroll: true });
}

movesSigns.addEventListener("change", () => {
  const changes = origin?.step && changesOfShift(origin.cell, origin.step);
  if (changes) return show(changes);
  movesSigns.checked = false;
  advise(phrases.shiftBlocked);
});

book.addEventListener("paste", (event) => {
  const start = cellOf(event.target);
  const names = rows.map((row) => row[0]?.name ?? "");
  const copied = start && !start.isShut && placeCopied(event.clipboardData?.getData("text/plain") ?? "", names, start.row);
  if (!start || !copied) return;
  event.preventDefault();
  const placed = copied.placed.map(({ row, right, text }) => ({ cell: rows[row]?.[start.column + right], text }));
  if (!placed.length || placed.some(({ cell }) => !cell)) return advise(phrases.misfit);
  origin = { cell: start };
  show(placed.map(({ cell, text }) => ({ cell, text: meaningOf(cell, text, cell.text) })), copied.strangers);
  accept.focus({ preventScroll: true });
});
// What is typed meanwhile would be overwritten by a preview that was made before it.
book.addEventListener("input", () => {
  if (!origin) return;
  origin = undefined;
  show([]);
});
accept.addEventListener("click", () => endPreview(true));
reject.addEventListener("click", () => endPreview(false));
addEventListener("keydown", ({ key }) => key === "Escape" && endPreview(false));
