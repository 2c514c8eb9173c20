/** @import { Buyer } from "../../../Services/Canteen/Views/assets/till/offline-copy.js" */
import assert from "node:assert/strict";
import { accountOf } from "../../../Services/Canteen/Views/assets/till/account.js";
import { Bill, parseCash } from "../../../Services/Canteen/Views/assets/till/bill.js";
import { buyer, supply, today } from "./fixtures.js";

/**
 * @param {string} form
 * @param {Partial<Buyer>} [fields]
 */
function billOf(form, fields) {
  const bill = new Bill(buyer(fields), accountOf(buyer(fields), supply, [], today));
  bill.restore(new URLSearchParams(form));
  return bill;
}

const covers = [[{ meals: ["lunch"], left: 20000, first: false }]];

Deno.test("cash is read to the kopeck, and a card's number is no sum", () => {
  assert.deepEqual([" ", "52,5", "19.99", "50 000"].map(parseCash), [null, 5250, 1999, 5000000]);
  for (const text of ["50000.01", "-5", "1e3", "1.234", "02701674"]) assert.equal(parseCash(text), NaN, text);
});

Deno.test("what the budget leaves is weighed against the money, the credit and the limit", () => {
  const bill = billOf("item-lunch=2&item-tea=1", { covers, free: 4000, limit: 12000 });
  assert.deepEqual(bill.sums, { total: 23500, budget: 11000, ordered: 0, due: 12500, debt: 8500, short: 3500, over: 500 });
  assert.equal(bill.text, "Чай, Обед × 2");
  assert.deepEqual(bill.basket, [{ item: "lunch", quantity: 2 }, { item: "tea", quantity: 1 }]);
});

Deno.test("the limit leaves out the family's part of the first ordered portion, and nothing else", () => {
  const ordered = { ordered: [["lunch"]], limit: 1000 };
  const forms = ["item-lunch=1", "item-lunch=1&item-tea=1", "item-lunch=2"];
  assert.deepEqual(forms.map((form) => billOf(form, ordered).sums.over), [0, 500, 10000]);
  assert.equal(billOf(forms[0], { ...ordered, served: [{ meal: "lunch", words: "" }] }).sums.over, 10000);
  const { sums } = billOf(forms[1], { ...ordered, covers: [[{ meals: ["lunch"], left: 8000, first: false }]] });
  assert.deepEqual([sums.ordered, sums.over], [3000, 500]);
});

Deno.test("an item that matches an allergy is confirmed once, also before the network went", () => {
  const forms = ["item-lunch=1", "item-tea=1", "item-tea=1&despite-allergy=&despite-allergy=lunch", "item-tea=2&despite-allergy=tea"];
  assert.deepEqual(forms.map((form) => billOf(form, { allergic: ["tea"] }).needsConfirming), [false, true, true, false]);
});

Deno.test("a free meal is sold to a child in debt", () => {
  const { short, over } = billOf("item-lunch=1", { covers, free: -20000, limit: 0 }).sums;
  assert.deepEqual([short, over], [0, 0]);
});

Deno.test("a second portion is asked about once, and the budget pays none of it", () => {
  const fed = { covers, served: [{ meal: "lunch", words: "" }] };
  assert.deepEqual(billOf("item-lunch=1", fed).repeatedMeals, ["lunch"]);
  const confirmed = billOf("item-lunch=1&second=&second=lunch", fed);
  assert.deepEqual([confirmed.repeatedMeals, confirmed.sums.budget], [[], 0]);
});

Deno.test("a quantity stays between none and twenty", () => {
  const bill = billOf("item-tea=20&item-unknown=1");
  bill.change("tea", 1);
  bill.change("lunch", -1);
  assert.deepEqual(bill.basket, [{ item: "tea", quantity: 20 }]);
});

Deno.test("a bill that was tried keeps its id, its goods and its way of paying, also from a released worker", () => {
  for (const [word, payment] of [["cash", "cash"], ["account", "account"], ["1", "account"]]) {
    const bill = billOf(`sale=a&item-tea=1&tried=${word}`);
    bill.change("tea", 1);
    assert.deepEqual([bill.saleID, bill.tried, bill.text], ["a", payment, "Чай"]);
  }
});
