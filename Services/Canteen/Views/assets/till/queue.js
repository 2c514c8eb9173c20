// The offline queue. A sale is written through to the disk before the child gets his plate, and stays until the server has it.

/** @import { Sale } from "./offline-copy.js" */
import { pageSchool } from "./school.js";

/**
 * @typedef {object} Queued
 * @property {string} saleID The entry's key.
 * @property {number} [place] The order of the presses. What was queued before an upgrade has only its `sequence`.
 * @property {number} [sequence] The till's own number of a sale from an account.
 * @property {string} [cashier] Who made the entry; somebody else may be signed in when it is sent.
 * @property {string} [school] Where the entry was made, for a cashier who works at several schools.
 * @property {string} [wrong] Why the server can never take the entry. The following fields then describe it to the cashier.
 * @property {string} soldAt
 * @property {string} who
 * @property {string} what
 * @property {number} kopecks
 */

/**
 * @typedef {object} Purchase
 * @property {string} [till]
 * @property {string} [buyer] A cash sale has this and no `person`, so the script of an earlier version cannot charge it to an account.
 * @property {{ item: string, quantity: number }[]} items
 * @property {string} prices
 * @property {string[]} [secondPortions]
 */

/** @typedef {Queued & Sale & Purchase} QueuedSale */
/** @typedef {Queued & { undoes: string, reason: string, undoneAt: string }} QueuedUndoing */
/** @typedef {QueuedSale | QueuedUndoing} Entry */

const batchSize = 50;

/**
 * @template T
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => IDBRequest<T>} work
 * @returns {Promise<T>}
 */
function withStore(mode, work) {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open("till", 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore("sales", { keyPath: "saleID" });
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const transaction = opening.result.transaction("sales", mode, { durability: "strict" });
      const request = work(transaction.objectStore("sales"));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
      // The connection closes once its transaction has ended.
      opening.result.close();
    };
  });
}

/** @returns {Promise<Entry[]>} */
export const allEntries = () => withStore("readonly", (store) => store.getAll());

/** @param {Entry} entry */
export const putEntry = (entry) => withStore("readwrite", (store) => store.put(entry));

/** @param {Entry} entry */
export const removeEntry = (entry) => withStore("readwrite", (store) => store.delete(entry.saleID));

/** @param {Entry} entry */
export async function enqueue(entry) {
  const place = 1 + Math.max(0, ...(await allEntries()).map((one) => one.place ?? 0));
  await putEntry({ ...entry, place, school: pageSchool() });
  keepStorage();
}

export const waitingEntries = async () => (await allEntries()).filter((entry) => !entry.wrong);

/**
 * Returns the id of the sale that an entry makes or undoes.
 * @param {Entry} entry
 */
export const saleOf = (entry) => ("undoes" in entry ? entry.undoes : entry.saleID);

/** @param {Entry} entry */
export function kindOf(entry) {
  if ("undoes" in entry) return "undoings";
  return entry.isCash ? "cash-sales" : "sales";
}

/**
 * Entries go one kind and one school at a time and in order: an undoing follows its sale, and comes before the sale that replaces it.
 * @param {Entry[]} waiting
 */
export function nextBatch(waiting) {
  const first = [...waiting].sort((a, b) => (a.place ?? 0) - (b.place ?? 0) || (a.sequence ?? 0) - (b.sequence ?? 0)).slice(0, batchSize);
  const other = first.findIndex((entry) => kindOf(entry) !== kindOf(first[0]) || entry.school !== first[0].school);
  return other < 0 ? first : first.slice(0, other);
}
