// A supply of two days with a lunch and a tea, and the records that the till's tests vary.

/** @import { Buyer, Supply } from "../../../Services/Canteen/Views/assets/till/offline-copy.js" */
/** @import { QueuedSale, QueuedUndoing } from "../../../Services/Canteen/Views/assets/till/queue.js" */

export const today = "2026-11-19";
export const tomorrow = "2026-11-20";
const soldAt = "2026-11-19T09:05:00Z";
const items = [
  { item: "tea", name: "Чай", title: "Чай", group: "напитки", price: 1500 },
  { item: "lunch", name: "Обед, 5-11 классы", title: "Обед", group: "lunch", price: 11000, meal: "lunch" },
];

/** @type {Supply} */
export const supply = {
  at: "2026-11-19T09:00:00Z",
  lend: 5000,
  days: [today, tomorrow].map((day) => ({ day, prices: day, items })),
  pupils: [],
};

/** @type {(fields?: Partial<Buyer>) => Buyer} */
export const buyer = (fields) => ({
  person: "kim",
  name: "Ким Мария",
  className: "5 «А»",
  accent: "sea",
  numbers: [],
  cards: [],
  diets: [],
  banned: [],
  meals: [["lunch"], []],
  free: 30000,
  ...fields,
});

/** @type {(saleID: string, fields?: Partial<QueuedSale>) => QueuedSale} */
export const sale = (saleID, fields) => ({
  saleID,
  person: "kim",
  kopecks: 11000,
  day: today,
  meals: ["lunch"],
  soldAt,
  who: "",
  what: "",
  items: [],
  prices: today,
  ...fields,
});

/** @type {(undoes: string, place?: number) => QueuedUndoing} */
export const undoing = (undoes, place) => ({
  saleID: `${undoes} undone`,
  undoes,
  place,
  reason: "slip",
  undoneAt: soldAt,
  soldAt,
  who: "",
  what: "",
  kopecks: 0,
});
