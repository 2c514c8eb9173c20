import assert from "node:assert/strict";
import { findBuyers } from "../../../Services/Canteen/Views/assets/till/buyers.js";
import { buyer } from "./fixtures.js";

const kim = buyer({ cards: ["64A429396A"], blockedCards: ["0011AA22BB"], numbers: ["1776054388", "KM42"] });
const fedorov = buyer({ name: "Фёдоров Ким", numbers: ["2754165098"] });
const teacher = buyer({ name: "Кимова Анна", cards: ["????77AB01"], isStaff: true });
/** @param {string} text */
const search = (text) => findBuyers([kim, fedorov, teacher], text);

Deno.test("a blocked card names its owner and finds nobody", () => {
  assert.deepEqual(search("0011AA22BB"), { found: [], blocked: kim });
});

Deno.test("a number, a code or a name finds a pupil, but is no card", () => {
  for (const text of ["№ 1776 054-388", "km42", "ль42", "КМ42", "мар ким"]) assert.deepEqual(search(text), { found: [kim] }, text);
  assert.deepEqual(search("федор").found, [fedorov]);
  for (const text of ["", " ", "к", "177605"]) assert.deepEqual(search(text).found, [], text);
});

Deno.test("staff are found by card alone", () => {
  assert.deepEqual(search("ким").found, [kim, fedorov]);
  assert.deepEqual(search("123477AB01"), { found: [teacher], isCard: true });
});

Deno.test("digits that fit two buyers find both", () => {
  assert.deepEqual(search("2754165098").found, [kim, fedorov]);
  const twin = buyer({ blockedCards: ["000029396A"] });
  assert.deepEqual(findBuyers([kim, twin], "041,14698").found, [kim, twin]);
});
