// Decides what a page that has just loaded goes on with. Whether it came by a form, a reload, Back or Forward, a finished sale is
// never shown as a bill again, and an unanswered one keeps its id.

/** @import { Sale } from "./offline-copy.js" */
import { find, make } from "../dom.js";
import { beginAttempt, finishAttempt, forgetAttempt, isFinished, openAttempt } from "./attempt.js";
import { parseCash } from "./bill.js";
import { isOffline, refresh, showOfflineTill, takeOver } from "./network.js";
import { readSupply, sentSales, tillPath } from "./offline-copy.js";
import { resume } from "./offline-till.js";
import { changeText, tell, words } from "./offline-view.js";
import { listedSales, onlineTill, resetAddress } from "./online-till.js";
import { allEntries, saleOf } from "./queue.js";
import { inTurn } from "./turns.js";

const query = new URLSearchParams(location.search);
/** The worker puts a form that it could not send behind the address. */
const unsent = new URLSearchParams(location.hash.slice(1));

/** Finishes the attempt that this page answers, and takes the form out of the history, from where a reload would send it again. */
export function acceptAnswer() {
  // The worker's copy answers nothing, and neither does a refusal that is loaded a second time.
  if (location.pathname === tillPath || isOffline() || history.state?.isAccepted) return;
  finishAttempt();
  // A refusal is stored under an address of its own, with a new bill.
  if (query.has("refused")) history.replaceState({ ...history.state, isAccepted: true }, "");
  else resetAddress();
}

/** After Back, app.js gives a bill the id that it had. If that sale is finished, paying the bill would say «paid» and book nothing. */
export function showsFinishedBill() {
  const saleID = onlineTill.saleID();
  return isFinished(saleID) || listedSales().some((sale) => sale.saleID === saleID);
}

/** @param {string} text */
function makeNotice(text) {
  const notice = make("p", { className: "notice" }, text);
  notice.setAttribute("role", "status");
  return notice;
}

/**
 * Says that a sale whose answer was lost is paid.
 * @param {Sale} sale
 * @param {URLSearchParams} form
 */
function tellPaid(sale, form) {
  const text = `${words.alreadyPaid} ${sale.text ?? ""}${changeText((parseCash(form.get("given") ?? "") ?? 0) - sale.kopecks)}`;
  if (isOffline()) return tell("done", text);
  const notice = makeNotice(text);
  notice.dataset.paid = "";
  find(onlineTill.root, ".till-ask").prepend(notice);
}

/**
 * Finishes an attempt whose end the page, the queue or the sent sales know, and continues any other.
 * @param {URLSearchParams} form
 */
async function continueAttempt(form) {
  const saleID = form.get("sale") ?? "";
  const isOver = isFinished(saleID) || (await allEntries()).some((entry) => saleOf(entry) === saleID);
  const sale = [...await sentSales(), ...listedSales()].find((one) => one.saleID === saleID);
  if (isOver || sale) finishAttempt();
  else if (unsent.has("sale") || await readSupply()) return takeOver(form);
  // Without a supply only the server can sell, and the bill in the history still has its id.
  else forgetAttempt();
  if (sale && !sale.undoneBecause && !isOver) tellPaid(sale, form);
  if (isOffline()) await resume(new URLSearchParams());
  else refresh();
}

/** Returns the card or buyer that the address asks for, as a form. */
function askedBuyer() {
  const form = new URLSearchParams([...query].filter(([name]) => name === "card" || name === "person"));
  if (query.has("cash")) form.set("guest", "1");
  return form;
}

export function continueWork() {
  if (unsent.has("sale")) beginAttempt(unsent);
  if (unsent.has("sale") || query.has("sent")) resetAddress();
  if (isOffline() || !navigator.onLine || unsent.has("undo")) showOfflineTill();
  else if (query.has("sent")) onlineTill.root.before(Object.assign(makeNotice(words.sent), { id: "all-sent" }));

  const attempt = unsent.has("sale") ? unsent : openAttempt();
  if (unsent.has("undo")) inTurn(() => resume(unsent));
  else if (attempt) inTurn(() => continueAttempt(attempt));
  else if (isOffline()) inTurn(() => resume(askedBuyer()));
  else refresh();
}
