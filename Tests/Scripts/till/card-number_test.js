import assert from "node:assert/strict";
import { fromHex, isSameCard, readings } from "../../../Services/Canteen/Views/assets/till/card-number.js";

/** @type {(text: string, card: string) => boolean} */
const fits = (text, card) => readings(text).flat().some((one) => isSameCard(one, fromHex(card)));

const spellings = {
  hexadecimal: ["64A429396A", "0x64a429396a", "A429396A", "29396A", "0064A429396A", "64:A4:29:39:6A", "64-A4-29-39-6A"],
  Cyrillic: ["64Ф429396Ф", "64А429396А", "041б14698"],
  decimal: ["2754165098", "№ 2754165098 ", "02701674", "432250894698", "00432250894698"],
  "a series and a number": ["041,14698", "041 14698", "42025.14698", "2754165098 041,14698"],
  "a Wiegand frame": ["10010100100111001011010101", "949CB540"],
};

for (const [notation, texts] of Object.entries(spellings)) {
  Deno.test(`a card is read as ${notation}, and its neighbour is not`, () => {
    for (const text of texts) assert.deepEqual([fits(text, "64A429396A"), fits(text, "64A429296A")], [true, false], text);
  });
}

Deno.test("letters that may be look-alikes or keys give both numbers", () => {
  assert.deepEqual(readings("64А429396В")[0].map((one) => one.value), [0x64A429396Bn, 0x64F429396Dn]);
});

Deno.test("a name, zeros, a wrong parity and a number beyond its field are no card", () => {
  for (const text of ["", "Ким", "0000000000", "10010100100111001011010100", "041,65536"]) {
    assert.deepEqual(readings(text).flat(), [], text);
  }
});

Deno.test("fewer than 24 common bits identify no card", () => {
  assert.equal(fits("64A429396A", "?????9396A"), false);
});
