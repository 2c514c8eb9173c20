// Draws an extended-day group's list as the school last sent it, with the presses that it does not show yet.

import { find, wordsOf } from "../../../../../Shared/Web/Assets/elements.js";
import { clockTime } from "./press.js";

/** @import { Press } from "../keypad/press.js" */
/** @import { Stop } from "../keypad/queue.js" */

export const place = find(document, ".care");
export const words = wordsOf(place);
export const questionForm = find(place, "#care-question", HTMLFormElement);
const list = find(place, "#care-list");
let recorded = /** @type {HTMLElement} */ (list.cloneNode(true));
let readAt = Date.now();
let readings = 0;

/** Returns the school's time now, however this device's clock is set; nothing on the list of another day. */
export function schoolTime() {
  const { clock } = recorded.dataset;
  return clock ? clockTime(Number(clock) + 1 + (Date.now() - readAt) / 1000) : undefined;
}

/** Fetches the list, and returns whether it is fresh. An answer that a later request has overtaken is dropped. */
export async function readList() {
  const reading = ++readings;
  // The group's own address leads to the meeting that is running, which changes with the day.
  const read = () => fetch(location.href, { headers: { accept: "text/html" }, redirect: "manual" });
  try {
    let answer = await read();
    if (answer.type === "opaqueredirect" && await renew()) answer = await read();
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    if (reading !== readings) return false;
    if (find(page, ".care").dataset.address !== words.address) {
      if (!place.querySelector(".care-child[open]")) location.reload();
      return false;
    }
    recorded = find(page, "#care-list");
    readAt = Date.now();
    lost(place, false);
    return true;
  } catch {
    lost(place, true);
    return false;
  }
}

/**
 * @param {Press[]} unseen The presses that the school has taken since the list was read.
 * @param {Press[]} waiting
 * @param {Stop | null} stopped
 */
export function draw(unseen, waiting, stopped) {
  const wanted = /** @type {HTMLElement} */ (recorded.cloneNode(true));
  for (const press of [...unseen, ...waiting]) {
    for (const row of press.pupils.flatMap((pupil) => [...wanted.querySelectorAll(`#child-${pupil}`)])) {
      row.setAttribute("data-state", "waiting");
      find(row, "summary small").textContent = `${press.sign}…`;
    }
    if (press.same.startsWith("roll")) wanted.querySelector("#care-roll")?.remove();
    const last = find(wanted, "#care-last");
    const waits = `${stopped?.isSignedOut ? words.signedOut : words.waiting} ${waiting.length}`;
    last.hidden = false;
    find(last, "p").textContent = stopped?.press ? words.failed : stopped ? waits : words.sending;
    find(last, "button").hidden = press.isFinal;
    find(last, "[name=undone]").setAttribute("value", press.token);
  }
  const hasNewAlarm = [...wanted.querySelectorAll("[data-alarm]")].some((row) => !list.querySelector(`#${row.id}[data-alarm]`));
  patch(list, wanted);
  if (hasNewAlarm) find(list, "#care-alarms").scrollIntoView({ block: "center" });
  if (stopped?.press && questionForm.hidden) ask(stopped.press, stopped);
}

/**
 * Shows why the school has refused a press, with the fields that would mend it.
 * @param {Press} press
 * @param {Stop} stop
 */
function ask(press, { question, problem }) {
  const sent = new URLSearchParams(press.body);
  for (const field of questionForm.querySelectorAll("input")) field.value = sent.get(field.name) ?? "";
  find(questionForm, ".care-fields").hidden = !question?.asksReason;
  find(questionForm, "label").hidden = (sent.get("key") ?? "collected") !== "collected";
  questionForm.hidden = false;
  const text = find(questionForm, "p");
  text.textContent = question?.text ?? problem ?? words.failed;
  text.focus();
}

/** Closes the keys of the open child, and leaves the focus on his name. */
export function closeChild() {
  const open = place.querySelector(".care-child[open]");
  if (!open) return;
  for (const fold of [open, ...open.querySelectorAll("details")]) fold.removeAttribute("open");
  find(open, "summary").focus({ preventScroll: true });
}
