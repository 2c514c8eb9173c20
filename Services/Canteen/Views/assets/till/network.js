// Moves the page from the till with a network to the one without, and back.

import { find } from "../dom.js";
import { openAttempt } from "./attempt.js";
import { timeOfDay } from "./clock.js";
import { copiedAt, expireCopy, keepListed, renewCopy, tillPath } from "./offline-copy.js";
import { offlineTill, resume, showQueue, startOfflineTill } from "./offline-till.js";
import { recentList, searchField } from "./offline-view.js";
import { billFields, cardField, listedSales, onlineTill, resetAddress } from "./online-till.js";
import { waitingEntries } from "./queue.js";
import { atSchool } from "./school.js";
import { inTurn, isBusy } from "./turns.js";
import { sendQueue } from "./upload.js";

const readyNote = find(document, "[data-ready]");
let refreshing = Promise.resolve();

export const isOffline = () => !offlineTill.root.hidden;

export function showOfflineTill() {
  document.getElementById("offline")?.remove();
  document.getElementById("all-sent")?.remove();
  onlineTill.root.hidden = readyNote.hidden = true;
  offlineTill.root.hidden = false;
  resetAddress();
  // The reader may be in the middle of a number, and goes on while the supply is read.
  const begun = cardField();
  if (begun.value !== begun.defaultValue) searchField.value = begun.value;
  begun.value = begun.defaultValue;
  searchField.focus();
}

/** @param {URLSearchParams} form */
export function takeOver(form) {
  showOfflineTill();
  return resume(form);
}

/** Sends what waits and keeps the offline copy fresh, while there is a network. */
export function refresh() {
  refreshing = refreshing.then(async () => {
    await keepListed(listedSales());
    await sendQueue();
    await showQueue();
    await renewCopy(listedSales);
    readyNote.hidden = isOffline() || !copiedAt();
    find(readyNote, "time").textContent = timeOfDay(copiedAt());
  }).catch(() => {});
}

const isServing = () => offlineTill.saleID() || isBusy() || recentList.open || searchField.value;

/** Sends what waits. Once that succeeds and nobody stands at the till, the usual page comes. */
async function reconnect() {
  const isSent = await sendQueue();
  if (!isOffline()) return;
  // An open list of sales is not drawn anew under the cashier's hand.
  if (!recentList.open) await showQueue();
  if (!isSent || isServing() || (await waitingEntries()).length) return;
  // If nothing waited, nothing was asked, and whether there is a network is not known yet.
  const answer = await fetch(atSchool(tillPath), { headers: { accept: "application/json" } }).catch(() => null);
  if (!(answer?.ok || answer?.status === 401) || isServing()) return;
  // The accounts have changed.
  expireCopy();
  location.replace(atSchool(`${tillPath}?sent=1`));
}

export function watchNetwork() {
  startOfflineTill(reconnect);
  addEventListener("offline", () => {
    if (isOffline()) return;
    // A card that is being served replaces the bill on the screen.
    const form = isBusy() ? new URLSearchParams() : openAttempt() ?? billFields();
    showOfflineTill();
    inTurn(() => resume(form));
  });
  addEventListener("online", reconnect);
  setInterval(reconnect, 15000);
}
