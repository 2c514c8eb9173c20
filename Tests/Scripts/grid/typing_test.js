import assert from "node:assert/strict";
import {
  continued,
  entryOf,
  isMistyped,
  isWhole,
  pointsOf,
  rejoined,
  rowsToShift,
  runWith,
  shifted,
} from "../../../Services/Journal/Views/assets/grid/typing.js";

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

Deno.test("MK-3: a mark keeps the absence that it is typed over, and any other text replaces it", () => {
  const cases = [["5", "н", "н 5"], ["4/3", "б 2", "б 4/3"], ["5", "оп 10", "оп 10 5"], ["23.25", "у/п", "у/п 23/25"], ["5", "незач", "5"]];
  for (const [typed, before, saved] of [...cases, ["б", "н", "б"], ["", "н", ""], ["7", "оп", "7"]]) {
    assert.equal(entryOf(typed, before), saved);
  }
});

Deno.test("a mark that meets a lateness is spelled so that it cannot be minutes, and a typed «оп 5» stays for the school to ask", () => {
  const cases = [["5", "оп", "оп, 5"], ["оп", "4", "оп, 4"], ["3", "оп 5", "оп, 3"], ["4", "оп 5 мин", "оп 5 мин 4"], [
    "оп 5",
    "оп",
    "оп 5",
  ]];
  for (const [typed, before, saved] of cases) assert.equal(entryOf(typed, before), saved);
  assert.deepEqual(shifted(["5", "оп", ""], { from: 0, to: 1 }, 1, false), ["", "оп, 5", ""]);
  assert.deepEqual(shifted(["оп 5", ""], { from: 0, to: 0 }, 1, true), ["", "оп, 5"]);
});

Deno.test("a number in a column of points is points, unless it follows «=» or has its points beside it", () => {
  const expected = { "23": "23/25", "5": "5/25", "н 4 дома": "н 4/25 дома", "=5": "5", "4 20 из 25": "4 20 из 25", "оп 10": "оп 10" };
  for (const [typed, saved] of Object.entries(expected)) assert.equal(entryOf(typed, "", 25), saved);
  assert.equal(entryOf("4", "н", 6), "н 4/6б");
});

Deno.test("a shift leaves absences with their pupils unless asked, and never loses an entry", () => {
  const texts = ["3", "5", "н 4", "", "н"];
  assert.deepEqual(shifted(texts, { from: 1, to: 4 }, 1, false), ["3", "", "н 5", "4", "н"]);
  assert.deepEqual(shifted(["", "5", "н", "4"], { from: 1, to: 3 }, -1, true), ["5", "н", "4", ""]);
  assert.deepEqual(shifted(["", "", "4"], { from: 0, to: 2 }, -1, false), ["", "4", ""]);
  assert.equal(shifted(texts, { from: 1, to: 4 }, 1, true), null);
  for (const from of [0, 1]) assert.equal(shifted(texts, { from, to: 4 }, -1, false), null);
  assert.equal(shifted(texts, { from: 0, to: 1 }, 1, false), null);
});

Deno.test("a shift moves the run just typed, and leaves the older marks around it", () => {
  const texts = ["2", "", "5", "н", "4", "", "3", ""];
  const run = runWith(runWith(undefined, texts, 2), texts, 4);
  assert.deepEqual(shifted(texts, rowsToShift(run, texts, 5), 1, false), ["2", "", "", "н 5", "", "4", "3", ""]);
  assert.deepEqual([3, 4, 7].map((cursor) => rowsToShift(run, texts, cursor)), [{ from: 3, to: 4 }, run, run]);
  for (const from of [0, 6]) assert.deepEqual(rowsToShift(run, texts, from), { from, to: 7 });
  for (const row of [0, 7]) assert.deepEqual(runWith(run, texts, row), { from: row, to: row });
});

Deno.test("points that quick entry has split over two pupils are joined, if they fit their maximum", () => {
  assert.deepEqual([rejoined("2", "3/25"), rejoined("н 2", "б 1.25"), rejoined("4", "5/100")], ["23/25", "н 21/25", "45/100"]);
  for (const [first, second] of [["5", "3/25"], ["2", "3/2"], ["н", "3/25"], ["2", "17/20"]]) assert.equal(rejoined(first, second), null);
});

Deno.test("MK-3: an absence keeps the mark and comment that it is typed over, but not a refused text", () => {
  const cases = [["н", "4 за доску", "н 4 за доску"], ["б", "н 4/3", "б 4/3"], ["оп 10", "5", "оп 10 5"], ["н", "5,4", "н"], ["", "5", ""]];
  for (const [typed, before, saved] of cases) assert.equal(entryOf(typed, before), saved);
});

Deno.test("points may be typed in words, and are shown apart from their mark", () => {
  assert.deepEqual([entryOf("20 из 25", "", 25), entryOf("н 4 из 6", "", 6), entryOf("20 из 25", "")], ["20/25", "н 4/6б", "20/25"]);
  assert.equal(entryOf("5 из 6 задач", ""), "5 из 6 задач");
  assert.deepEqual(pointsOf("н 2 5 из 25, дома"), { mark: "н 2", points: "5/25", maximum: 25, isBad: true });
  assert.equal(pointsOf("4 за доску"), null);
});

Deno.test("a number that is neither a mark nor points is mistyped", () => {
  assert.deepEqual(["7", "5,4", "н 12,5", "23", "5", "23/25", "оп 10", "4 за 5,5"].filter(isMistyped), ["7", "5,4", "н 12,5", "23"]);
});
