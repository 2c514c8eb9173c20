// Records sales and undoings in the offline queue.

/** @import { Bill, Payment } from "./bill.js" */
/** @import { Sale, Supply } from "./offline-copy.js" */
import { money } from "../money.js";
import { mergeSales } from "./account.js";
import { now } from "./clock.js";
import { keepSent, sentSales } from "./offline-copy.js";
import { nameOf, words } from "./offline-view.js";
import { enqueue, putEntry, waitingEntries } from "./queue.js";

/** @param {Supply} supply */
export async function knownSales(supply) {
  // The queue is read first, because a sale that is being sent leaves it last.
  const waiting = await waitingEntries();
  return mergeSales(await sentSales(), waiting, supply.at);
}

/**
 * Queues a bill as sold, and returns the words for it.
 * @param {Bill} bill
 * @param {Payment} payment
 * @param {Supply} supply
 */
export async function recordSale(bill, payment, supply) {
  const { saleID, buyer, basket: items, meals, text: what } = bill;
  const { total: kopecks, budget, ordered, due } = bill.sums;
  const { day, prices } = bill.account.list;
  const isCash = payment === "cash";
  const who = nameOf(buyer);
  const text = `${who}: ${what}, ${isCash ? `${money(due)} ${words.inCash}` : money(kopecks)}`;
  const origin = { cashier: words.cashier, till: words.tillId || supply.till?.till, soldAt: now().toISOString() };
  const secondPortions = [...bill.secondPortions, ...bill.repeatedMeals];
  const sale = { saleID, ...origin, items, prices, day, meals, secondPortions, kopecks, budget, ordered, who, what, text };
  if (isCash) await enqueue({ ...sale, isCash, buyer: buyer.person });
  else {
    const sequence = Number(remembered("till-number")) + 1;
    await enqueue({ ...sale, sequence, person: buyer.person });
    remembered("till-number", String(sequence));
  }
  return text;
}

/**
 * @param {Pick<Sale, "saleID" | "text" | "kopecks">} sale
 * @param {string} reason
 */
export function recordUndoing({ saleID, text: what = "", kopecks }, reason) {
  const time = now().toISOString();
  const undoing = { undoes: saleID, reason, undoneAt: time, cashier: words.cashier };
  return enqueue({ saleID: `${saleID} undone`, ...undoing, soldAt: time, who: words.undoing, what, kopecks });
}

/**
 * A sale that still waits goes as undone, so that nothing is charged for it at all.
 * @param {Sale} sale
 * @param {string} undoneBecause
 */
export async function markUndone(sale, undoneBecause) {
  const unsent = (await waitingEntries()).find((entry) => entry.saleID === sale.saleID);
  if (unsent) await putEntry({ ...unsent, undoneBecause });
  else await keepSent({ ...sale, undoneBecause });
}
