import assert from "node:assert/strict";
import { search } from "../../../Services/Access/Views/assets/roll-call/search.js";

const anna = { name: "Утёсова Анна", group: "11А" };
const vera = { name: "Утесова-Белова Вера", group: "7 А" };
const oleg = { name: "Жуков Олег", group: "7 Б" };
const john = { name: "Smith John", group: "Гости" };
const people = [anna, vera, oleg, john];

Deno.test("each word begins a part of the name, with or without «ё»", () => {
  assert.deepEqual(search(people, "УТЁС"), [anna, vera]);
  assert.deepEqual(search(people, "вера бел"), [vera]);
  assert.deepEqual(search(people, "сова"), []);
});

Deno.test("a class narrows a name, and alone means that class rather than an initial", () => {
  assert.deepEqual(search(people, "утесова 11а"), [anna]);
  assert.deepEqual(search(people, "7 б"), [oleg]);
});

Deno.test("a name is found in either layout", () => {
  assert.deepEqual(search(people, ";erjd"), [oleg]);
  assert.deepEqual(search(people, "smi"), [john]);
});
