import assert from "node:assert/strict";
import { ofOneKind, placeCopied } from "../../../Services/Journal/Views/assets/grid/typing.js";

const names = ["Ёлкин Пётр", "Зачесов Лев", "Иванов Иван", "Иванов Олег", "Иванова Анна", "Ли Ян"];

/** @param {string} clipboard */
function pasted(clipboard) {
  const found = placeCopied(clipboard, names, 2);
  return found && [...found.placed.map(({ row, right, text }) => `${row}.${right} ${text}`), ...found.strangers];
}

Deno.test("cells without names keep their rows from the cursor on", () => {
  assert.deepEqual(pasted("\r\n5\r\n\t4 \r\nНезачёт\nоп 10\nосв\nн 4"), [
    "3.0 5",
    "4.1 4",
    "5.0 Незачёт",
    "6.0 оп 10",
    "7.0 осв",
    "8.0 н 4",
  ]);
  assert.equal(pasted("5\r\n"), null);
});

Deno.test("cells with names go to those pupils in any order and spelling", () => {
  const lines = ["1\tЛи\tЯн\t5\t4", "2\tелкин петр ильич\t3", "О. Иванов\tн", "4. Иванова А. 4 за доску", "Зачесов\t\t2"];
  assert.deepEqual(pasted(lines.join("\n")), ["5.0 5", "5.1 4", "0.0 3", "3.0 н", "4.0 4 за доску", "1.1 2"]);
});

Deno.test("a line is left out if its name fits nobody, two pupils, or the pupil of another line", () => {
  const lines = ["Фамилия\tОценка", "Иванов\t5", "Иванова Аглая\t4", "Ли\t3", "Ли Ян\t2", "\t5"];
  assert.deepEqual(pasted(lines.join("\n")), ["Иванов 5", "Иванова Аглая 4", "Ли 3", "Ли Ян 2", "5"]);
});

Deno.test("of points and marks side by side, only the column's own kind is pasted", () => {
  /** @type {(clipboard: string, takesPoints: boolean) => string[]} */
  const kept = (clipboard, takesPoints) =>
    ofOneKind(placeCopied(clipboard, names, 0)?.placed ?? [], takesPoints).map(({ right, text }) => `${right} ${text}`);
  const both = "№\tФИО\tБаллы\tОценка\n1\tЛи Ян\t23\t5\n2\tЁлкин Пётр\t4\t2";
  assert.deepEqual([kept(both, false), kept(both, true)], [["0 5", "0 2"], ["0 23", "0 4"]]);
  assert.deepEqual(kept("Ли Ян\t5\t4", false), ["0 5", "1 4"]);
});
