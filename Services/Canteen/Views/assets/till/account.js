// What a buyer may spend without a network: what the supply says, corrected by this till's sales and undoings since.

/** @import { Cover } from "./budget.js" */
/** @import { Buyer, PriceList, Sale, Supply } from "./offline-copy.js" */
/** @import { Entry } from "./queue.js" */

/** @typedef {Sale & { isUndone: boolean, isNew: boolean }} KnownSale A sale is new while the supply does not count it. */

/**
 * @typedef {object} Account
 * @property {PriceList} list Today's goods.
 * @property {string[]} ration The items that are the buyer's own meals.
 * @property {number} free The kopecks that he can spend.
 * @property {number} credit How far beyond them he may buy.
 * @property {number} limitLeft What the parents' limit leaves; Infinity without a limit.
 * @property {string[]} orderedMeals The meals whose first portion that limit leaves out.
 * @property {Cover[]} covers
 * @property {Set<string | undefined>} had The meals that he has had today.
 * @property {string[]} warnings The supply's sentences about those meals.
 */

/** @param {string | number} time */
const milliseconds = (time) => new Date(time).getTime();

/**
 * Returns the sales that this browser knows, the newest first.
 * @param {Sale[]} sent
 * @param {Entry[]} waiting
 * @param {string} suppliedAt
 * @returns {KnownSale[]}
 */
export function mergeSales(sent, waiting, suppliedAt) {
  const undone = new Set(waiting.map((entry) => "undoes" in entry && entry.undoes));
  // A supply that is fetched right after a sale knows it, even within the same second.
  const newSince = (Math.floor(milliseconds(suppliedAt) / 1000) + 1) * 1000;
  const sales = new Map(sent.map((sale) => [sale.saleID, { ...sale, place: 0, isNew: milliseconds(sale.soldAt) >= newSince }]));
  // A sale that is being sent may be in both lists.
  for (const entry of waiting) {
    if (!("undoes" in entry)) sales.set(entry.saleID, { place: 0, ...entry, person: entry.person || entry.buyer, isNew: true });
  }
  // What waits came last, also where this clock is a little behind the server's.
  return [...sales.values()]
    .sort((a, b) => b.place - a.place || milliseconds(b.soldAt) - milliseconds(a.soldAt))
    .map((sale) => ({ ...sale, isUndone: Boolean(sale.undoneBecause) || undone.has(sale.saleID) }));
}

/** @param {Sale[]} sales */
const charged = (sales) => sales.reduce((sum, sale) => sum + (sale.isCash ? 0 : sale.kopecks - (sale.budget || 0)), 0);

/** @param {Sale[]} sales */
const limited = (sales) => charged(sales) - sales.reduce((sum, sale) => sum + (sale.isCash ? 0 : sale.ordered || 0), 0);

/**
 * The budget's part of a sale comes off a cover that may have paid it, and that of an undone sale goes back to one.
 * @param {Cover[]} supplied
 * @param {Sale[]} sold
 * @param {Sale[]} undone
 */
function coversLeft(supplied, sold, undone) {
  const covers = supplied.map((cover) => ({ ...cover }));
  /** @param {string[]} meals */
  const payersOf = (meals) => covers.filter((cover) => cover.meals.some((meal) => meals.includes(meal)));
  for (const { budget, meals } of undone) {
    if (!budget) continue;
    const [cover] = payersOf(meals);
    if (cover) cover.left += budget;
  }
  for (const { budget, meals } of sold) {
    if (!budget) continue;
    const payers = payersOf(meals);
    const cover = payers.find((one) => one.left >= budget) ?? payers[0];
    if (cover) Object.assign(cover, { left: Math.max(0, cover.left - budget), first: false });
  }
  return covers;
}

/** @type {(sales: Sale[], meal: string) => boolean} */
const hasMeal = (sales, meal) => sales.some((sale) => sale.meals.includes(meal));

/**
 * @param {Buyer} buyer
 * @param {Supply} supply
 * @param {KnownSale[]} sales
 * @param {string} today
 * @returns {Account}
 */
export function accountOf(buyer, { days, lend }, sales, today) {
  const index = days.findIndex((one) => one.day === today);
  const isSupplyDay = index === 0;
  const own = sales.filter((sale) => buyer.person && sale.person === buyer.person);
  const uncounted = own.filter((sale) => sale.isNew && !sale.isUndone);
  const uncountedToday = uncounted.filter((sale) => sale.day === today);
  const counted = own.filter((sale) => !sale.isNew && !sale.isUndone);
  // The supply still counts these sales, although they are taken back.
  const undone = own.filter((sale) => !sale.isNew && sale.isUndone && sale.day === today);
  const served = (buyer.served ?? []).filter(({ meal }) => isSupplyDay && (!hasMeal(undone, meal) || hasMeal(counted, meal)));
  const spent = charged(uncounted) - charged(undone);
  const limit = (isSupplyDay ? buyer.limitLeft : undefined) ?? buyer.limit ?? Infinity;
  return {
    // On a day that the supply does not cover, only the buffet is sold.
    list: days[index] ?? { ...days[0], items: days[0].items.filter((one) => !one.meal) },
    ration: buyer.meals[index] ?? [],
    free: Math.max(buyer.free ?? 0, (isSupplyDay && buyer.aside) || 0) - spent,
    credit: lend,
    limitLeft: Math.max(0, limit - limited(uncounted) + limited(undone)),
    orderedMeals: buyer.ordered?.[index] ?? [],
    covers: coversLeft(buyer.covers?.[index] ?? [], uncountedToday, undone),
    had: new Set([...served.map((one) => one.meal), ...uncountedToday.flatMap((sale) => sale.meals)]),
    warnings: served.map((one) => `${one.words}.`),
  };
}
