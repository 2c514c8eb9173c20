import assert from "node:assert/strict";
import { budgetOf } from "../../../Services/Canteen/Views/assets/till/budget.js";

const lunch = { meal: "lunch", price: 11000 };

Deno.test("SM-3: the till reckons the examples of its manual, which Ledger's TillExamplesTests reads too", () => {
  const manual = Deno.readTextFileSync(new URL("../../../deploy/manual/tills.md", import.meta.url));
  const rows = manual.split("| The budget pays |\n|---|---|---|\n")[1].split("\n\n")[0].trim().split("\n");
  assert.ok(rows.length >= 9);
  for (const row of rows) {
    const [rates, meals, [[paid]]] = row.split("|").slice(1, 4).map((cell) => cell.split(";").map((one) => one.trim().split(" ")));
    const portions = meals.map(([meal, price]) => ({ meal, price: Number(price) }));
    const covers = rates.map(([left, ...words]) => Object.freeze({ left: Number(left), meals: words, first: words.includes("first") }));
    assert.equal(budgetOf(portions, covers), Number(paid), row);
    assert.equal(budgetOf(portions.reverse(), covers), Number(paid), row);
  }
});

Deno.test("the budget pays the dearest portion of a meal, and no goods of the buffet", () => {
  const covers = [{ meals: ["lunch"], left: 50000, first: false }];
  assert.equal(budgetOf([{ meal: "lunch", price: 9000 }, lunch, { price: 20000 }], covers), 11000);
  assert.equal(budgetOf([lunch], []), 0);
});
