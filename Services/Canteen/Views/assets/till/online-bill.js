// The bill that the server has drawn. Tiles fill its fields, and its sums follow; without scripts the fields are filled in by hand.

import { data, find, findAll, findInput, findOptional } from "../dom.js";
import { money } from "../money.js";
import { cashField, markTile, showBudget, showCash, showSum } from "./bill-view.js";
import { budgetOf, orderedOf } from "./budget.js";

/** @param {HTMLElement} till */
function linesOf(till) {
  return findAll(till, "[data-price]").map((row) => {
    const input = findInput(row, "input");
    const tile = find(till, `[data-add="${input.id}"]`);
    return { row, input, tile, price: Number(row.dataset.price), meal: row.dataset.meal, quantity: Math.max(0, Number(input.value)) };
  });
}

/** @param {HTMLElement} till */
function coversOf(till) {
  return findAll(till, "[data-cover]").map(data)
    .map((cover) => ({ meals: cover.cover.split(" "), left: Number(cover.left), first: "firstPayer" in cover }));
}

/**
 * The browser sends no bill while the box of an item that matches an allergy is not ticked.
 * @param {HTMLElement | null} confirmation
 * @param {boolean} isOnBill
 */
function showConfirmation(confirmation, isOnBill) {
  if (!confirmation) return;
  const box = findInput(confirmation, "input");
  confirmation.hidden = !isOnBill;
  box.setCustomValidity(isOnBill && !box.checked ? data(confirmation).unconfirmed : "");
}

/** @param {HTMLElement} till */
function showSums(till, isSpoken = false) {
  const lines = linesOf(till);
  for (const { row, input, tile, price, quantity } of lines) {
    row.hidden = !quantity;
    find(row, "b").textContent = money(quantity * price);
    markTile(tile, quantity);
    showConfirmation(findOptional(till, `[data-despite="${input.id}"]`), quantity > 0);
  }
  const total = lines.reduce((sum, line) => sum + line.quantity * line.price, 0);
  const sold = lines.filter((line) => line.quantity);
  const budget = budgetOf(sold, coversOf(till));
  const due = total - budget;
  find(till, "[data-total]").textContent = total ? money(due) : "";
  showBudget(till, budget, due);

  const { balance, limit } = till.dataset;
  const left = Number(balance) - due;
  const ordered = orderedOf(sold.map(({ row, price }) => ({ meal: row.dataset.orderedMeal, price })), sold, coversOf(till));
  const over = limit ? due - ordered - Number(limit) : 0;
  const forecast = find(till, ".after[data-short]");
  forecast.hidden = !due || !balance;
  // Of two obstacles the greater is named: taking that much off the bill clears both.
  if (over > Math.max(0, -left)) showSum(forecast, "over", over, true);
  else showSum(forecast, left < 0 ? "short" : "left", Math.abs(left), left < 0);
  showCash(till, { total, due }, Boolean(till.querySelector("[name=guest]")));
  if (isSpoken) say(`${find(till, ".pay").textContent?.trim()}. ${forecast.hidden ? "" : forecast.textContent}`);
}

/**
 * @param {HTMLElement} till
 * @param {HTMLElement} tile
 * @param {number} by
 */
export function changeQuantity(till, tile, by) {
  const input = findInput(till, `#${tile.dataset.add}`);
  input.value = String(Math.min(Number(input.max), Math.max(0, Number(input.value) + by)) || "");
  showSums(till, true);
}

/** @param {HTMLElement} till */
export function startBill(till) {
  for (const { row, input, tile } of linesOf(till)) {
    tile.addEventListener("click", () => changeQuantity(till, tile, 1));
    find(row, "[data-less]").addEventListener("click", () => changeQuantity(till, tile, -1));
    find(row, "[data-more]").addEventListener("click", () => changeQuantity(till, tile, 1));
    input.addEventListener("input", () => showSums(till, true));
  }
  for (const confirmation of findAll(till, "[data-despite]")) confirmation.addEventListener("change", () => showSums(till));
  const cash = cashField(till);
  cash.addEventListener("input", () => showSums(till));
  showSums(till);
  if (!cash.value) return findOptional(till, "[data-add]")?.focus();
  // Cash that was refused is typed anew: on a tile, the Enter behind the sum would add a portion.
  cash.focus();
  cash.select();
}
