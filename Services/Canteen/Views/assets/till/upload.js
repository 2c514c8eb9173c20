// Sends the offline queue to the server. A sale that is sent twice is still one.

/** @import { Entry } from "./queue.js" */
import { keepSent, readJSON, tillPath } from "./offline-copy.js";
import { kindOf, nextBatch, putEntry, removeEntry, saleOf, waitingEntries } from "./queue.js";
import { atSchool } from "./school.js";

let isSending = false;

/** @param {Entry} entry */
function payload(entry) {
  if ("undoes" in entry) return { saleID: entry.undoes, reason: entry.reason, undoneAt: entry.undoneAt, cashier: entry.cashier };
  const { saleID, sequence, till, person, buyer, items, prices, soldAt, secondPortions, undoneBecause, cashier, budget } = entry;
  return { saleID, sequence, till, person, buyer, items, prices, soldAt, secondPortions, undoneBecause, cashier, budget };
}

/**
 * Returns whether the server has decided every entry. One that waits for the end of an earlier attempt is sent again later.
 * @param {Entry[]} batch
 */
async function sendBatch(batch) {
  const headers = { "content-type": "application/json", accept: "application/json" };
  const body = JSON.stringify({ sales: batch.map(payload) });
  const address = atSchool(`${tillPath}/offline-${kindOf(batch[0])}`, batch[0].school);
  const send = () => fetch(address, { method: "POST", headers, body });
  let answer = await send();
  if (answer.status === 401 && await renew(0)) answer = await send();
  if (!answer.ok) return false;
  /** @type {{ sales: { saleID: string, isKept: boolean, wrong?: string }[] }} */
  const { sales } = await readJSON(answer);
  let isDecided = true;
  for (const entry of batch) {
    const result = sales.find((one) => one.saleID === saleOf(entry));
    if (result?.wrong) await putEntry({ ...entry, wrong: result.wrong });
    else if (result?.isKept) {
      if (!("undoes" in entry)) await keepSent({ ...entry, person: entry.person || entry.buyer });
      await removeEntry(entry);
    } else isDecided = false;
  }
  return isDecided;
}

/** Sends what waits, and returns true when nothing does any more. */
export async function sendQueue() {
  if (isSending) return false;
  isSending = true;
  try {
    for (let waiting = await waitingEntries(); waiting.length; waiting = await waitingEntries()) {
      if (!await sendBatch(nextBatch(waiting))) return false;
    }
    return true;
  } catch {
    return false;
  } finally {
    isSending = false;
  }
}
