// What the table and the keypad queue besides their own cells: the open lesson's fields, and the presses that wait for other lessons.
// Except on a keypad, the page also names the lessons whose presses cannot be sent.

import { find, make, wordsOf } from "../../../../../Shared/Web/Assets/elements.js";
import { PressQueue, storagePrefix } from "./queue.js";

/** @import { Press } from "./press.js" */
/** @import { Field } from "./queue.js" */

const place = find(document, "[data-presses]");
const { presses: teacher, address: openLesson, discard: discardLabel } = wordsOf(place);
const prefix = storagePrefix(teacher);

function waitingLessons() {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
  } catch {
    // This browser keeps nothing.
    return [];
  }
}

/** @param {string} address */
function sendLesson(address) {
  /** @type {{ title: string }} */
  const { title } = JSON.parse(remembered(prefix + address) ?? "{}");
  // A lesson that was cancelled meanwhile no longer opens, so its presses can be discarded here.
  const discard = make("button", { className: "btn" }, discardLabel ?? "");
  const line = make("li", {}, make("a", { href: address }, title), " ", discard);
  const queue = new PressQueue({ teacher, address, title }, showLine, undefined, () => {});
  function showLine() {
    if (openLesson) return;
    discard.hidden = !queue.stopped?.press || Boolean(queue.stopped.question);
    if (queue.stopped) find(place, "ul").append(line);
    else line.remove();
    place.hidden = !place.querySelector("li");
  }
  discard.addEventListener("click", () => {
    if (queue.stopped?.press) queue.drop(queue.stopped.press);
    queue.resume();
  });
  queue.start();
}

const shownLessons = [openLesson, ...[...document.querySelectorAll("[data-lesson]")].map((column) => column.getAttribute("data-lesson"))];
for (const address of waitingLessons()) if (!shownLessons.includes(address)) sendLesson(address);

/** @param {string} text */
const tidied = (text) => text.replace(/\s+/g, " ").trim();

/** Saves a lesson's topic and homework, and the most points of its columns, through the lesson's queue. */
export class LessonFields {
  /**
   * @param {HTMLFormElement} form
   * @param {PressQueue} queue
   * @param {string} teacher
   * @param {() => void} onQueued
   */
  constructor(form, queue, teacher, onQueued) {
    this.form = form;
    this.queue = queue;
    this.teacher = teacher;
    this.onQueued = onQueued;
    /**
     * Each field by its name, with the hidden one that holds its saved text.
     * @type {Map<string, { field: HTMLInputElement, was: HTMLInputElement }>}
     */
    this.fields = new Map();
    for (const field of form.querySelectorAll("input")) {
      const was = form.elements.namedItem(`was-${field.name}`);
      if (!/^(topic|homework|points(-\d)?)$/.test(field.name) || !(was instanceof HTMLInputElement)) continue;
      this.fields.set(field.name, { field, was });
      field.setAttribute("data-no-draft", "");
      // A window that loses the focus keeps its cursor.
      field.addEventListener("focusout", () => field === document.activeElement || this.commit());
    }
    for (const leaving of ["beforeunload", "pagehide", "submit"]) addEventListener(leaving, () => this.commit(), true);
  }

  /** @param {Pick<Press, "cell">} press */
  fieldOf({ cell }) {
    return this.fields.get(cell ?? "")?.field;
  }

  isEdited() {
    return [...this.fields.values()].some(({ field }) => tidied(field.value) !== tidied(field.defaultValue));
  }

  /** Queues the fields that were edited. */
  commit() {
    if (!this.isEdited()) return;
    for (const [name, { field, was }] of this.fields) {
      const text = tidied(field.value);
      if (text === tidied(field.defaultValue)) continue;
      const [kind, work = "1"] = name.split("-");
      const token = crypto.randomUUID();
      const body = new URLSearchParams({ key: "field", press: token, teacher: this.teacher, field: kind, work, text, seen: was.value });
      const reason = this.form.elements.namedItem("reason");
      if (reason instanceof HTMLInputElement && reason.value) body.set("reason", reason.value);
      this.queue.edit((waiting) => {
        for (const earlier of waiting) if (earlier.cell === name) body.append("earlier", earlier.text ?? "");
        const shown = { pupils: [], sign: "×", cell: name, text, label: field.labels?.[0]?.textContent ?? "" };
        return [...waiting, { ...shown, token, body: String(body), same: token, isFinal: true }];
      });
      field.value = field.defaultValue = text;
    }
    this.onQueued();
  }

  /**
   * Takes over what the school has in a field. It shows once nothing waits for that field.
   * @param {Pick<Press, "cell">} press
   * @param {string | undefined} text
   */
  take({ cell }, text) {
    const own = this.fields.get(cell ?? "");
    if (!own || text === undefined) return;
    own.was.value = text;
    own.field.classList.add("cell-waits");
  }

  /**
   * Takes over the fields of some presses from the lesson as the school has it.
   * @param {Pick<Press, "cell">[]} presses
   * @param {Field[]} [recorded]
   */
  takeFrom(presses, recorded) {
    for (const press of presses) this.take(press, recorded?.find(({ name }) => name === press.cell)?.value);
  }

  /** Shows the text that waits for each field, or the saved one once nothing waits. What is being typed stays. */
  draw() {
    for (const [name, { field, was }] of this.fields) {
      const press = this.queue.presses.filter(({ cell }) => cell === name).pop();
      if (!press && !field.classList.contains("cell-waits")) continue;
      const text = press?.text ?? was.value;
      if (field.value === field.defaultValue && field.value !== text) field.value = text;
      field.defaultValue = text;
      field.classList.toggle("cell-waits", Boolean(press));
      if (press && this.queue.refusals.has(press.token)) field.setAttribute("aria-invalid", "true");
      else field.removeAttribute("aria-invalid");
    }
  }
}
