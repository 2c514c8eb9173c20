// The till with a network, where the server draws each buyer and decides each sale.

/** @import { Sale } from "./offline-copy.js" */
/** @import { Till } from "./turns.js" */
import { data, fieldsOf, find, findAll, findInput, findOptional, parsePage } from "../dom.js";
import { beginAttempt, forgetAttempt } from "./attempt.js";
import { expireCopy, tillPath } from "./offline-copy.js";
import { changeQuantity, startBill } from "./online-bill.js";
import { atSchool } from "./school.js";
import { inTurn } from "./turns.js";

/**
 * @typedef {object} Fallback The till without a network, in a browser that can have one.
 * @property {(form: URLSearchParams) => Promise<void>} takeOver Continues a scan that got no answer.
 * @property {() => void} refresh Takes note of what the page shows now.
 */

const root = find(document, "[data-till]");
const headers = { accept: "text/html" };
/** @type {Fallback | undefined} */
let fallback;

export const cardField = () => findInput(root, "[data-card] input");

/** @param {string} selector */
const textOf = (selector) => root.querySelector(selector)?.textContent?.trim() ?? "";

/** Returns the fields of the bill; there are none while nobody is served. */
export function billFields() {
  const form = root.querySelector("[data-bill]");
  return form instanceof HTMLFormElement ? fieldsOf(form) : new URLSearchParams();
}

/**
 * Returns the paid sales that the page lists.
 * @returns {Sale[]}
 */
export function listedSales() {
  return findAll(root, "[data-sale]").map((row) => {
    const { sale, person, kopecks, budget, ordered, day, meals, soldAt } = data(row);
    return {
      saleID: sale,
      person,
      kopecks: Number(kopecks),
      budget: Number(budget),
      ordered: Number(ordered),
      day,
      meals: meals.split(" ").filter(Boolean),
      soldAt: Number(soldAt),
      isCash: "inCash" in row.dataset,
      text: find(row, "[data-text]").textContent ?? "",
    };
  });
}

/** Makes this place in the history the empty till: a reload then sends no form, and app.js restores no bill's id. */
export const resetAddress = () => history.replaceState(null, "", atSchool(tillPath));

/** Chromium 87 has no `AbortSignal.timeout`. */
function timeout() {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), 8000);
  return controller.signal;
}

function activate() {
  if (root.querySelector("[data-bill]")) return startBill(root);
  // The next card replaces a text that found nobody, or several.
  cardField().focus();
  cardField().select();
}

/**
 * Puts an answer into the open page: while another page loads, the next card would be lost.
 * @param {HTMLElement} fresh
 */
function show(fresh) {
  const begun = cardField().value;
  root.replaceChildren(...fresh.childNodes);
  root.className = fresh.className;
  Object.assign(root.dataset, fresh.dataset);
  resetAddress();
  activate();
  if (begun) {
    cardField().value = begun;
    cardField().focus();
  }
  say(onlineTill.refusal() || textOf("[data-paid]"));
  fallback?.refresh();
}

/** @param {string} card */
function openBuyer(card) {
  forgetAttempt();
  location.assign(atSchool(`${tillPath}?${new URLSearchParams({ card })}`));
}

/** @param {URLSearchParams} body */
async function postScan(body) {
  const signal = timeout();
  const send = () => fetch(atSchool(`${tillPath}/scans`), { method: "POST", headers, body, redirect: "manual", signal });
  let answer = await send();
  if ((answer.status === 401 || answer.type === "opaqueredirect") && await renew(0)) answer = await send();
  return answer.status < 500 ? parsePage(await answer.text()) : null;
}

/**
 * @param {string} card
 * @param {string} meal
 */
async function scan(card, meal) {
  const form = new URLSearchParams({ sale: crypto.randomUUID(), card, meal });
  cardField().focus();
  // Until the answer comes, the screen must not say that this card has paid.
  root.querySelector("[data-paid]")?.remove();
  beginAttempt(form);
  const page = await postScan(form).catch(() => null);
  // Nobody knows whether the sale has arrived: it goes on under its own id, as it does if the network went meanwhile.
  if ((!page || root.hidden) && fallback) return fallback.takeOver(form);
  forgetAttempt();
  const fresh = page && findOptional(page, "[data-till]");
  if (fresh) show(fresh);
  else openBuyer(card);
}

async function dropBill() {
  if (root.hidden) return;
  forgetAttempt();
  cardField().focus();
  const html = await fetch(atSchool(tillPath), { headers, signal: timeout() }).then((answer) => answer.text()).catch(() => "");
  if (root.hidden) return;
  const fresh = findOptional(parsePage(html), "[data-till]");
  if (fresh) show(fresh);
  else location.assign(atSchool(tillPath));
}

/** @param {SubmitEvent} event */
function noteSubmission({ target, submitter }) {
  if (!(target instanceof HTMLFormElement)) return;
  // The supply must not count a sale that is taken back.
  if (target.closest("[data-recent]")) expireCopy();
  // A browser that does not name the button leaves the way of paying unknown; there only the worker hands the bill on.
  if (!target.matches("[data-bill]") || !(submitter instanceof HTMLButtonElement)) return;
  const form = fieldsOf(target);
  if (submitter.name) form.append(submitter.name, submitter.value);
  form.set("tried", submitter.matches("[formaction$=cash-sales]") ? "cash" : "account");
  beginAttempt(form);
}

/** @type {Till} */
export const onlineTill = {
  root,
  unpaid: () => textOf("[data-total]") && `${textOf(".buyer h2")}, ${textOf("[data-total]")}`,
  refusal: () => textOf(".notice--alarm, .wrong"),
  card: () => billFields().get("card") ?? "",
  saleID: () => billFields().get("sale") ?? "",
  serve: (card, meal) => (meal ? scan(card, meal) : openBuyer(card)),
  removeOne: (tile) => changeQuantity(root, tile, -1),
  dropBill: () => inTurn(dropBill),
};

/** @param {Fallback} [offline] */
export function startOnlineTill(offline) {
  fallback = offline;
  root.addEventListener("submit", noteSubmission);
  activate();
}
