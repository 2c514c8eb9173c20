// Cards are served one after another. None drops an unpaid bill unasked, or a refusal that nobody had the time to see.

import { find } from "../dom.js";
import { listenForCards } from "./card-reader.js";
import { scannedMeal } from "./scan-mode.js";

/**
 * @typedef {object} Till One side of the page: the till with a network, or the one without.
 * @property {HTMLElement} root
 * @property {() => string} unpaid Says whose bill is unpaid; empty if none is.
 * @property {() => string} refusal Returns the refusal that is shown; empty if none is.
 * @property {() => string} card Returns the card that opened the bill.
 * @property {() => string} saleID Returns the bill's id; empty without a bill.
 * @property {(card: string, meal?: string) => Promise<void> | void} serve Shows the buyer of a card, or sells him a meal at once.
 * @property {(tile: HTMLElement) => void} removeOne Takes one portion off the bill.
 * @property {() => void} dropBill
 */

// A browser without dialogs knows no such class, and shows the element by its attribute.
const question = /** @type {HTMLDialogElement} */ (find(document, "[data-question]"));
let turn = Promise.resolve();
let turnsWaiting = 0;
let answeredAt = 0;
let askedCard = "";
let lastRead = { card: "", at: 0 };

export const isBusy = () => turnsWaiting > 0;
export const isAsking = () => question.hasAttribute("open");

/** @param {() => Promise<void> | void} work */
export function inTurn(work) {
  turnsWaiting += 1;
  turn = turn.then(work).catch(console.error).then(() => {
    turnsWaiting -= 1;
    answeredAt = Date.now();
  });
}

/**
 * @param {string} card
 * @param {() => Till} activeTill
 */
function admit(card, activeTill) {
  const isRightBehind = isBusy() || Date.now() - answeredAt < 2000;
  const meal = scannedMeal();
  // A card that lingers at the reader is read again.
  if (!card || (meal && card === lastRead.card && Date.now() - lastRead.at < 3000)) return;
  lastRead = { card, at: Date.now() };
  inTurn(() => {
    const till = activeTill();
    if (till.unpaid() && card === till.card()) return;
    const obstacle = till.unpaid() || (isRightBehind && meal && till.refusal());
    if (!obstacle) return till.serve(card, meal);
    askedCard = card;
    find(question, "[data-whose]").textContent = obstacle;
    if (!question.showModal) question.setAttribute("open", "");
    else if (!isAsking()) question.showModal();
  });
}

/** @param {() => Till} activeTill */
export function serveCards(activeTill) {
  const close = () => (question.close ? question.close() : question.removeAttribute("open"));
  listenForCards((card) => admit(card, activeTill));
  find(question, "[data-stay]").addEventListener("click", close);
  find(question, "[data-drop-bill]").addEventListener("click", () => {
    close();
    inTurn(() => activeTill().serve(askedCard, scannedMeal()));
  });
  // Whoever was sent back holds his card to the reader again, however soon.
  question.addEventListener("close", () => lastRead.card = "");
}
