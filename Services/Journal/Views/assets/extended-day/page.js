// An extended-day group's list: sends its forms through the keypad's queue, and keeps the list fresh.

import "../keypad/backlog.js";
import { PressQueue } from "../keypad/queue.js";
import { afterButton } from "./press.js";
import { closeChild, draw, place, questionForm, readList, schoolTime, words } from "./screen.js";

/** @import { Press } from "../keypad/press.js" */

const pause = 10000;
const queue = new PressQueue({ teacher: words.presses, address: words.address, title: words.title }, show, (_, press) => {
  if (!queue.stopped) unseen.push(press);
  refresh();
});
/** @type {Press[]} */
let unseen = [];
let undoneAt = 0;

function show() {
  draw(unseen, queue.read(), queue.stopped);
}

async function refresh() {
  const taken = [...unseen];
  if (!await readList()) return;
  unseen = unseen.filter((press) => !taken.includes(press));
  show();
}

/** @param {HTMLFormElement} form */
const fieldsOf = (form) => new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));

/**
 * Sends a refused press again with what the teacher has typed, or drops it.
 * @param {Press} press
 * @param {boolean} isAmended
 */
function answer(press, isAmended) {
  const body = new URLSearchParams(press.body);
  for (const [name, value] of fieldsOf(questionForm)) body.set(name, value);
  if (isAmended) queue.amend(press, { body: String(body) });
  else queue.drop(press);
  questionForm.hidden = true;
  queue.resume();
}

/**
 * @param {HTMLButtonElement} button
 * @param {HTMLFormElement} form
 */
function pressButton(button, form) {
  // Only one step is undone, also by a finger that bounces.
  if (button.value === "undo" && Date.now() - undoneAt < 700) return;
  undoneAt = button.value === "undo" ? Date.now() : 0;
  const fields = fieldsOf(form);
  fields.set(button.name, button.value);
  if (button.dataset.collector) fields.set("name", button.dataset.collector);
  const sign = button.querySelector("b")?.textContent ?? "";
  queue.edit((waiting) => afterButton(waiting, fields, { token: crypto.randomUUID(), sign, time: schoolTime() }));
  form.reset();
  closeChild();
  show();
  queue.send();
}

place.addEventListener("click", (event) => {
  const control = event.target instanceof Element && event.target.closest("button, a, .care-child:not([open]) > summary");
  if (!control) return;
  if (questionForm.contains(control)) {
    if (!queue.stopped?.press) return;
    event.preventDefault();
    answer(queue.stopped.press, control.matches("button"));
  } else if (control instanceof HTMLButtonElement && control.form) {
    event.preventDefault();
    if (control.form.reportValidity()) pressButton(control, control.form);
  } else if (control.matches("summary, .care-close")) {
    if (control.matches("a")) event.preventDefault();
    closeChild();
  }
});
addEventListener("keydown", (event) => event.key === "Escape" && closeChild());
// A browser that keeps nothing would lose what waits.
addEventListener("beforeunload", (event) => {
  if (queue.read().length && !queue.isKept) event.preventDefault();
});
document.addEventListener("visibilitychange", () => document.hidden || refresh());
setInterval(() => !document.hidden && (schoolTime() || unseen.length) && refresh(), pause);

show();
queue.start();
