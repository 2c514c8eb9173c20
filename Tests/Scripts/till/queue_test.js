/** @import { Entry } from "../../../Services/Canteen/Views/assets/till/queue.js" */
import assert from "node:assert/strict";
import { nextBatch } from "../../../Services/Canteen/Views/assets/till/queue.js";
import { sale, undoing } from "./fixtures.js";

/** @type {(waiting: Entry[]) => string[][]} */
function batches(waiting) {
  const batch = nextBatch(waiting);
  return batch.length ? [batch.map((entry) => entry.saleID), ...batches(waiting.filter((entry) => !batch.includes(entry)))] : [];
}

Deno.test("entries go in the order of the presses, one kind at a time", () => {
  const waiting = [
    sale("d", { place: 5, isCash: true }),
    sale("c", { place: 4 }),
    undoing("a", 3),
    sale("b", { place: 2 }),
    sale("a", { place: 1 }),
  ];
  assert.deepEqual(batches(waiting), [["a", "b"], ["a undone"], ["c"], ["d"]]);
});

Deno.test("sales from before an upgrade go first, by their numbers", () => {
  assert.deepEqual(batches([sale("c", { place: 1 }), sale("b", { sequence: 8 }), sale("a", { sequence: 7 })]), [["a", "b", "c"]]);
});

Deno.test("a long queue goes fifty at a time", () => {
  const waiting = Array.from({ length: 101 }, (_, place) => sale(String(place), { place }));
  assert.deepEqual(batches(waiting).map((batch) => batch.length), [50, 50, 1]);
});

Deno.test("a batch has the entries of one school", () => {
  const waiting = [sale("a", { place: 1, school: "one" }), sale("b", { place: 2, school: "two" }), sale("c", { place: 3, school: "two" })];
  assert.deepEqual(batches(waiting), [["a"], ["b", "c"]]);
});
