// What the browser keeps for selling without a network: the page with its assets, the supply, and the sales that the server has and
// the supply may not know yet. All of it lies in one cache and is erased together.

/** @import { Cover } from "./budget.js" */
import { findAll, parsePage } from "../dom.js";
import { clockOffset, setClock } from "./clock.js";
import { atSchool, pageSchool } from "./school.js";

/**
 * @typedef {object} Supply TillSupply.swift explains its fields. Sums are kopecks.
 * @property {string} at
 * @property {{ till: string }} [till]
 * @property {number} lend
 * @property {PriceList[]} days
 * @property {Buyer[]} pupils
 */

/** @typedef {{ day: string, prices: string, items: Item[] }} PriceList */
/** @typedef {{ item: string, name: string, title: string, group: string, price: number, meal?: string }} Item */

/**
 * @typedef {object} Buyer A supply that was stored before an upgrade lacks the optional lists.
 * @property {string} [person] A guest, who pays in cash without a card, has none.
 * @property {string} name
 * @property {string} className
 * @property {string} accent
 * @property {string[]} numbers
 * @property {string[]} cards
 * @property {string[]} diets
 * @property {string[]} banned
 * @property {string[][]} meals
 * @property {number} [free]
 * @property {number} [limit]
 * @property {number} [limitLeft]
 * @property {number} [aside]
 * @property {{ meal: string, words: string }[]} [served]
 * @property {string[]} [blockedCards]
 * @property {string[]} [allergic]
 * @property {string[]} [unchecked]
 * @property {Cover[][]} [covers]
 * @property {string[][]} [ordered]
 * @property {boolean} [isStaff]
 */

/**
 * @typedef {object} Sale
 * @property {string} saleID
 * @property {string} [person]
 * @property {number} kopecks
 * @property {number} [budget] The budget's part of `kopecks`.
 * @property {number} [ordered] What else of `kopecks` the parents' limit leaves out.
 * @property {string} day
 * @property {string[]} meals
 * @property {string | number} soldAt
 * @property {boolean} [isCash]
 * @property {string} [text] Who bought what, as the list of recent sales says it.
 * @property {string} [undoneBecause]
 */

export const tillPath = "/canteen/till";
const supplyPath = `${tillPath}/supply`;
const sentPath = `${tillPath}/sent/`;
// The worker and app.js know the cache by this name, and app.js the time of its renewal by this key.
const cacheName = "till";
const renewedKey = "till";
const schoolKey = "till-school";
const renewalInterval = 600000;

/** @param {string} address */
const cached = (address) => caches.match(address, { cacheName, ignoreVary: true });

/**
 * Reads the server's JSON with identifiers in lower case, as pages write them.
 * @template T
 * @param {Response} answer
 * @returns {Promise<T>}
 */
export async function readJSON(answer) {
  return JSON.parse((await answer.text()).replace(/"[0-9A-F]{8}(-[0-9A-F]{4}){3}-[0-9A-F]{12}"/g, (id) => id.toLowerCase()));
}

/** @returns {Promise<Supply | undefined>} */
export async function readSupply() {
  if (document.querySelector("[data-closed]")) return undefined;
  // A copy of another school has other buyers and prices.
  if (pageSchool() && remembered(schoolKey) !== pageSchool()) return undefined;
  const answer = await cached(supplyPath);
  return answer && readJSON(answer);
}

/** @param {Sale} sale */
export async function keepSent({ saleID, person, kopecks, budget, ordered, day, meals, soldAt, isCash, text, undoneBecause }) {
  const sale = { saleID, person, kopecks, budget, ordered, day, meals, soldAt, isCash, text, undoneBecause };
  await (await caches.open(cacheName)).put(sentPath + saleID, new Response(JSON.stringify(sale)));
}

/** @returns {Promise<Sale[]>} */
export async function sentSales() {
  const cache = await caches.open(cacheName);
  const requests = (await cache.keys()).filter(({ url }) => url.includes(sentPath));
  return (await Promise.all(requests.map(async (request) => (await cache.match(request))?.json()))).filter(Boolean);
}

/**
 * The sales that the page lists count, and can be taken back, if the network goes before the next supply comes.
 * @param {Sale[]} sales
 */
export async function keepListed(sales) {
  const kept = new Set((await sentSales()).map((sale) => sale.saleID));
  await Promise.all(sales.filter((sale) => !kept.has(sale.saleID)).map(keepSent));
}

/** @type {(page: Document, selector: string) => string[]} */
const addresses = (page, selector) => findAll(page, selector).flatMap((one) => one.getAttribute("href") ?? one.getAttribute("src") ?? []);

/** A copy without this page's script is of another version, or was interrupted. */
async function isCopyFresh() {
  if (Date.now() - Number(remembered(renewedKey)) >= renewalInterval) return false;
  if ((remembered(schoolKey) ?? "") !== (pageSchool() ?? "")) return false;
  return (await Promise.all([supplyPath, ...addresses(document, "script[type=module]")].map(cached))).every(Boolean);
}

/**
 * The network may go at any moment, so a page is stored only after its assets, and the old copy is deleted last.
 * @param {Response} page
 * @param {Response} supply
 * @param {string[]} assets
 */
async function replaceCopy(page, supply, assets) {
  const cache = await caches.open(cacheName);
  const old = await cache.keys();
  const stored = new Set(old.map(({ url }) => new URL(url).pathname));
  // An asset's address has its hash, so a stored one is never out of date.
  await cache.addAll([...new Set(assets)].filter((address) => !stored.has(address)));
  await Promise.all([cache.put(tillPath, page), cache.put(supplyPath, supply)]);
  const needed = new Set([tillPath, supplyPath, ...assets]);
  await Promise.all(old.filter(({ url }) => !needed.has(new URL(url).pathname)).map((request) => cache.delete(request)));
}

/**
 * Fetches the page and all that it needs, unless the copy is fresh.
 * @param {() => Sale[]} listedSales
 */
export async function renewCopy(listedSales) {
  navigator.serviceWorker?.register("/canteen/till-worker.js", { scope: tillPath }).catch(() => {});
  if (await isCopyFresh()) return;
  /** @type {(address: string, accept: string) => Promise<Response>} */
  const get = (address, accept) => fetch(atSchool(address), { headers: { accept }, redirect: "error" });
  const [supply, page] = await Promise.all([get(supplyPath, "application/json"), get(tillPath, "text/html")]);
  if (!supply.ok || !page.ok) return;
  const { at } = await supply.clone().json();
  const fetched = parsePage(await page.clone().text());
  // A page that asks which till this is cannot sell.
  if (!fetched.querySelector("[data-till]")) return;
  // After an upgrade the fetched page names other assets than the open one.
  const assets = [document, fetched]
    .flatMap((one) => addresses(one, "link[rel=stylesheet], link[rel=icon], link[rel=modulepreload], script[src]"));
  await replaceCopy(page, supply, assets);
  remembered(schoolKey, pageSchool() ?? "");
  await keepListed(listedSales());
  remembered(renewedKey, String(Date.now()));
  setClock(at);
}

/** Returns when the copy was made, by the server's clock; 0 without a copy or after `expireCopy`. */
export function copiedAt() {
  const time = Number(remembered(renewedKey));
  return time && time + clockOffset();
}

/** Makes the next page ask for a new supply. */
export const expireCopy = () => remembered(renewedKey, "0");

export async function eraseCopy() {
  await caches.delete(cacheName);
  localStorage.removeItem(renewedKey);
  for (const worker of await navigator.serviceWorker?.getRegistrations() ?? []) {
    if (worker.scope.endsWith(tillPath)) await worker.unregister();
  }
}
