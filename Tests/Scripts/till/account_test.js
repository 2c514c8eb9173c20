/** @import { Buyer, Sale } from "../../../Services/Canteen/Views/assets/till/offline-copy.js" */
/** @import { Entry } from "../../../Services/Canteen/Views/assets/till/queue.js" */
import assert from "node:assert/strict";
import { accountOf, mergeSales } from "../../../Services/Canteen/Views/assets/till/account.js";
import { buyer, sale, supply, today, tomorrow, undoing } from "./fixtures.js";

/** @type {(fields: Partial<Buyer>, sent: Sale[], waiting: Entry[], day?: string) => ReturnType<typeof accountOf>} */
const account = (fields, sent, waiting, day = today) => accountOf(buyer(fields), supply, mergeSales(sent, waiting, supply.at), day);
/** @param {number} left */
const covers = (left) => [[{ meals: ["lunch"], left, first: false }]];
const served = [{ meal: "lunch", words: "Обед уже был" }];

Deno.test("a sale since the supply counts once, also while it is being sent", () => {
  const lunch = sale("a", { budget: 8000 });
  const after = account({ limit: 9000, limitLeft: 5000, covers: covers(8200) }, [lunch, sale("b", { person: "other" })], [lunch]);
  assert.deepEqual([after.free, after.limitLeft, after.covers[0].left, [...after.had]], [27000, 2000, 200, ["lunch"]]);
});

Deno.test("an ordered meal costs money but none of the limit", () => {
  const after = account({ limit: 5000 }, [], [sale("a", { kopecks: 12500, ordered: 11000 })]);
  assert.deepEqual([after.free, after.limitLeft], [17500, 3500]);
});

Deno.test("the supply knows a sent sale of its own second, and no sale that waits", () => {
  const lunch = sale("a", { soldAt: "2026-11-19T09:00:00.900Z" });
  assert.equal(account({}, [lunch], []).free, 30000);
  assert.equal(account({}, [], [lunch]).free, 19000);
});

Deno.test("a meal for cash is had and costs the account nothing; guests have no history", () => {
  const cash = sale("a", { isCash: true, person: undefined });
  const after = account({}, [], [{ ...cash, buyer: "kim" }]);
  assert.deepEqual([after.free, [...after.had]], [30000, ["lunch"]]);
  assert.equal(account({ person: undefined }, [], [cash]).had.size, 0);
});

Deno.test("an undoing returns the money, the cover and the meal that the supply counts", () => {
  const lunch = sale("a", { soldAt: supply.at, budget: 8000 });
  const after = account({ served, covers: covers(200) }, [lunch], [undoing("a")]);
  assert.deepEqual([after.free, after.covers[0].left, after.had.size], [33000, 8200, 0]);
  assert.equal(account({ served }, [lunch, { ...lunch, saleID: "b" }], [undoing("a")]).had.size, 1);
  assert.equal(account({}, [], [sale("c"), undoing("c")]).free, 30000);
});

Deno.test("the next day has the whole limit, and a day beyond the supply only the buffet", () => {
  const next = account({ served, limit: 9000, limitLeft: 0, aside: 90000 }, [], [], tomorrow);
  assert.deepEqual([next.list.day, next.free, next.limitLeft, next.had.size], [tomorrow, 30000, 9000, 0]);
  assert.deepEqual(account({}, [], [], "2026-12-01").list.items.map((one) => one.item), ["tea"]);
});

Deno.test("waiting sales are the newest, whatever the clock says", () => {
  const sales = mergeSales([sale("sent")], [sale("waiting", { place: 1, soldAt: supply.at })], supply.at);
  assert.deepEqual(sales.map((one) => one.saleID), ["waiting", "sent"]);
});
