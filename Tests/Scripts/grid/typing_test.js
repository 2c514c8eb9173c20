import assert from "node:assert/strict";
import {
  collectedEntries,
  continued,
  copiedCells,
  isLabel,
  tidied,
  wholeEntry,
} from "../../../Services/Journal/Views/assets/grid/typing.js";

/**
 * Returns the cells of a column after some keys, separated by «|».
 * @param {string} keys
 */
function column(keys) {
  /** @type {string[]} */
  const cells = [];
  let text = "";
  for (const key of keys) {
    const longer = !text && cells.length ? continued(cells[cells.length - 1], key) : null;
    if (longer) cells.pop();
    text = longer ?? text + key;
    cells.push(...collectedEntries(text) ?? [text]);
    text = cells.pop() ?? "";
    const whole = wholeEntry(text, false);
    if (whole) cells.push(whole);
    if (whole) text = "";
  }
  return [...cells, tidied(text)].join("|");
}

Deno.test("keys fill a column alike in both layouts, and a sign goes back to its mark", () => {
  const expected = {
    "545": "5|4|5|",
    "5-4+3": "5-|4+|3|",
    "4/35\\4-2": "4/3|5/4-|2|",
    "2>42Ю5": "2>4|2>5|",
    "нYH,Б5": "н|н|н|б|б|5|",
    "опjgу/пe/gн/пy/g": "оп|jg|у/п|e/g|н/п|н/g|",
    "незачзач.н 45": "незач|зач|.|н 4|5|",
    "54 за 5 задач": "5|4 за 5 задач",
    "оп 25": "оп 25",
    "517/20": "5|17/20",
    "20/25": "20/25",
    "=25/35": "25/35",
    "54635": "5|4|6|3|5|",
    "65-6y4": "6|5-|6|н|4|",
    "51435": "5|1|4|3|5|",
    "65/80": "65/80",
    "100/120": "100/120",
    "н+-": "н|+-",
  };
  for (const [keys, cells] of Object.entries(expected)) assert.equal(column(keys), cells);
  assert.equal(wholeEntry("1", true), "1");
});

Deno.test("copied cells keep their rows, and a name is no mark", () => {
  assert.deepEqual(copiedCells("\r\n5\r\n\t4 \r\n"), [{ down: 1, right: 0, text: "5" }, { down: 2, right: 1, text: "4" }]);
  assert.equal(copiedCells("5\r\n"), null);
  assert.deepEqual(["Оценка", "Ким Ян", "Незачёт", "оп 10", "4 за доску"].filter(isLabel), ["Оценка", "Ким Ян"]);
});
