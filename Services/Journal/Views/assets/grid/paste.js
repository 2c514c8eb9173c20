// Cells copied from a spreadsheet fill the table downward and to the right, once the teacher has seen them beside the names.

import { find, make, write } from "../../../../../Shared/Web/Assets/elements.js";
import { advise, panel, phrases } from "./notices.js";
import { saveAll } from "./saving.js";
import { book, cellOf, enter, rows } from "./table.js";
import { copiedCells, isLabel } from "./typing.js";

/** @import { Cell } from "./table.js" */

const question = find(panel, "[data-paste]");
const [accept, reject] = question.querySelectorAll("button");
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
  write(find(question, "b"), String(pasted.length));
  question.hidden = !pasted.length;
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
