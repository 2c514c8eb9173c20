// A bill's lines and sums, in kopecks.

/** @import { Account } from "./account.js" */
/** @import { Buyer } from "./offline-copy.js" */
import { budgetOf, orderedOf } from "./budget.js";

/** @typedef {"account" | "cash"} Payment */

const maximumQuantity = 20;
const maximumCashRoubles = 50000;

/**
 * Reads the cash that is typed beside a bill: null for none, NaN for what is no sum.
 * @param {string} typed
 */
export function parseCash(typed) {
  const text = typed.replace(/\s/g, "").replace(",", ".");
  if (!text) return null;
  return /^\d{1,5}(\.\d\d?)?$/.test(text) && Number(text) <= maximumCashRoubles ? Math.round(Number(text) * 100) : NaN;
}

/** The bill of the till without a network. */
export class Bill {
  /**
   * @param {Buyer} buyer
   * @param {Account} account
   */
  constructor(buyer, account) {
    this.buyer = buyer;
    this.account = account;
    /** @type {string} */
    this.saleID = crypto.randomUUID();
    /** @type {Map<string, number>} */
    this.quantities = new Map();
    /**
     * The meals of which a second portion was confirmed before the network went.
     * @type {string[]}
     */
    this.secondPortions = [];
    /**
     * The items that the cashier sells although they match an allergy.
     * @type {Set<string>}
     */
    this.despiteAllergy = new Set();
    /**
     * How the bill was sent without an answer. It may be paid already, so it is sold as it was or not at all.
     * @type {Payment | undefined}
     */
    this.tried = undefined;
  }

  /**
   * Continues the bill of a form, under the form's id.
   * @param {URLSearchParams} form
   */
  restore(form) {
    this.saleID = form.get("sale") || this.saleID;
    for (const { item } of this.account.list.items) {
      const quantity = Number(form.get(`item-${item}`));
      if (quantity > 0) this.quantities.set(item, quantity);
    }
    this.secondPortions = [...new Set(form.getAll("second").join(" ").split(" ").filter(Boolean))];
    this.despiteAllergy = new Set(form.getAll("despite-allergy"));
    if (form.has("tried") && this.quantities.size) this.tried = form.get("tried") === "cash" ? "cash" : "account";
  }

  /** @param {string} item */
  quantityOf(item) {
    return this.quantities.get(item) ?? 0;
  }

  /**
   * @param {string} item
   * @param {number} by
   */
  change(item, by) {
    if (!this.tried) this.quantities.set(item, Math.min(maximumQuantity, Math.max(0, this.quantityOf(item) + by)));
  }

  get lines() {
    return this.account.list.items.map((one) => ({ ...one, quantity: this.quantityOf(one.item) })).filter((line) => line.quantity);
  }

  /** The lines in the order in which the server compares a repeated sale with the first. */
  get basket() {
    return this.lines.map(({ item, quantity }) => ({ item, quantity })).sort((a, b) => (a.item < b.item ? -1 : 1));
  }

  get text() {
    return this.lines.map(({ title, quantity }) => (quantity > 1 ? `${title} × ${quantity}` : title)).join(", ");
  }

  get meals() {
    return this.lines.flatMap((line) => line.meal ?? []);
  }

  /** The meals that the buyer has had today, and of which no second portion is confirmed. */
  get repeatedMeals() {
    return this.meals.filter((meal) => this.account.had.has(meal) && !this.secondPortions.includes(meal));
  }

  /** Whether the bill has an item that matches an allergy, and that the cashier has not confirmed. */
  get needsConfirming() {
    return this.lines.some(({ item }) => this.buyer.allergic?.includes(item) && !this.despiteAllergy.has(item));
  }

  /** `due` comes from the account and `debt` of it is lent. A bill that is `short` of money or `over` the parents' limit is refused. */
  get sums() {
    const { had, covers, free, credit, limitLeft, orderedMeals } = this.account;
    const total = this.lines.reduce((sum, line) => sum + line.quantity * line.price, 0);
    const firsts = this.lines.filter((line) => !had.has(line.meal));
    const budget = budgetOf(firsts, covers);
    const ordered = orderedOf(firsts.filter((line) => orderedMeals.includes(line.meal ?? "")), firsts, covers);
    const due = total - budget;
    /** @param {number} available */
    const beyond = (available) => Math.max(0, due - Math.max(0, available));
    return { total, budget, ordered, due, debt: beyond(free), short: beyond(free + credit), over: beyond(limitLeft + ordered) };
  }
}
