import assert from "node:assert/strict";
import { continued, entryOf, isWhole, shifted } from "../../../Services/Journal/Views/assets/grid/typing.js";

/**
 * Returns the cells of a column after some keys in quick entry, separated by «|».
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
    if (!isWhole(text, "2345")) continue;
    cells.push(entryOf(text, ""));
    text = "";
  }
  return [...cells, entryOf(text, "")].join("|");
}

Deno.test("quick entry moves on only after a single mark or «н», and a sign goes back to its mark", () => {
  const expected = {
    "545": "5|4|5|",
    "5-4+3": "5-|4+|3|",
    "нYH5": "н|н|н|5|",
    "н 45": "н 4|5|",
    "54/3": "5|4/3",
    "54.3": "5|4/3",
    "2Ю5": "2>5",
    "5,4": "5,4",
    "нб": "нб",
    "y,": "нб",
    "оп 25": "оп 25",
    "54 за 5 задач": "5|4 за 5 задач",
    "517/20": "5|17/20",
    "=25/35": "25/35",
    "5635": "5635",
  };
  for (const [keys, cells] of Object.entries(expected)) assert.equal(column(keys), cells);
  assert.deepEqual([isWhole("1", "12345"), isWhole("5", ""), isWhole("н", "")], [true, false, true]);
});

Deno.test("MK-3: a mark keeps the absence that it is typed over, and anything else replaces it", () => {
  const cases = [["5", "н", "н 5"], ["4/3", "б 2", "б 4/3"], ["5", "оп 10", "оп 10 5"], ["23.25", "у/п", "у/п 23/25"], ["5", "незач", "5"]];
  for (const [typed, before, saved] of [...cases, ["б", "н", "б"], ["", "н", ""], ["7", "оп", "7"]]) {
    assert.equal(entryOf(typed, before), saved);
  }
});

Deno.test("a number in a column of points is points, unless it follows «=» or has its points beside it", () => {
  const expected = { "23": "23/25", "5": "5/25", "н 4 дома": "н 4/25 дома", "=5": "5", "4 20 из 25": "4 20 из 25", "оп 10": "оп 10" };
  for (const [typed, saved] of Object.entries(expected)) assert.equal(entryOf(typed, "", 25), saved);
  assert.equal(entryOf("4", "н", 6), "н 4/6б");
});

Deno.test("a shift leaves absences with their pupils unless asked, and never loses an entry", () => {
  const texts = ["3", "5", "н 4", "", "н"];
  assert.deepEqual(shifted(texts, 1, 1, false), ["3", "", "н 5", "4", "н"]);
  assert.deepEqual(shifted(["", "5", "н", "4"], 1, -1, true), ["5", "н", "4", ""]);
  assert.deepEqual(shifted(["", "", "4"], 0, -1, false), ["", "4", ""]);
  assert.deepEqual([shifted(texts, 1, 1, true), shifted(texts, 1, -1, false), shifted(texts, 0, -1, false)], [null, null, null]);
});
