// What the budget pays of a bill, as Ledger's budget_parts.sql decides it. The examples in deploy/manual/tills.md test both.

/**
 * @typedef {object} Cover A free-meal category of a pupil.
 * @property {string[]} meals
 * @property {number} left The kopecks that are left of its rate for the day.
 * @property {boolean} first Whether it pays before the others, which it does once.
 */

const mealOrder = ["breakfast", "secondBreakfast", "lunch", "snack", "dinner", "secondDinner"];

/** @typedef {{ meal?: string, price: number }} Portion */

/** @type {(meal: string, portions: Portion[]) => number} */
const priceOf = (meal, portions) => Math.max(0, ...portions.filter((one) => one.meal === meal).map((one) => one.price));

/**
 * What the family pays for the first portions of ordered meals, which the parents' limit leaves out (Ledger's charge_counted.sql).
 * @param {Portion[]} ordered
 * @param {Portion[]} portions Those for which the budget may pay.
 * @param {Cover[]} covers
 */
export function orderedOf(ordered, portions, covers) {
  /** @param {number} count */
  const budgetOfFirst = (count) => budgetOf(portions.filter((one) => mealOrder.slice(0, count).includes(one.meal ?? "")), covers);
  const shares = mealOrder.map((meal, place) => Math.max(0, priceOf(meal, ordered) - budgetOfFirst(place + 1) + budgetOfFirst(place)));
  return shares.reduce((sum, share) => sum + share, 0);
}

/**
 * The budget pays one portion of each meal: by a cover that is first, else by the one that can pay most.
 * @param {Portion[]} portions
 * @param {Cover[]} covers
 */
export function budgetOf(portions, covers) {
  const rests = covers.map((cover) => ({ ...cover }));
  let sum = 0;
  for (const meal of mealOrder) {
    const price = priceOf(meal, portions);
    /** @param {Cover} cover */
    const share = (cover) => Math.min(price, cover.left);
    const able = rests.filter((cover) => cover.meals.includes(meal) && share(cover) > 0);
    if (!able.length) continue;
    const firsts = able.filter((cover) => cover.first);
    const payer = (firsts.length ? firsts : able).reduce((best, cover) => (share(best) >= share(cover) ? best : cover));
    const paid = share(payer);
    payer.left -= paid;
    payer.first = false;
    sum += paid;
  }
  return sum;
}
