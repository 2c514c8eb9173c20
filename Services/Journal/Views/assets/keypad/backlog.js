// What the table and the keypad queue besides their own cells: the open lesson's fields, and the presses that wait for other lessons.
// Except on a keypad, the page also names the lessons whose presses cannot be sent. Every page lists those of a lesson that is not held.

import { find, make, wordsOf } from "../../../../../Shared/Web/Assets/elements.js";
import { entriesOf, forAnotherLesson, partsOfAddress, PressQueue, queueAddress, storagePrefix } from "./queue.js";

/** @import { Press } from "./press.js" */
/** @import { Field, Unsaved } from "./queue.js" */

const place = find(document, "[data-presses]");
const { presses: teacher, address: keypadPath, id: keypadLesson, subject, discard: discardLabel } = wordsOf(place);
/** The address of the queue of the keypad's own lesson; undefined on other pages. */
export const openLesson = keypadPath && queueAddress(keypadPath, keypadLesson, subject);
const prefix = storagePrefix(teacher);

function waitingLessons() {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
  } catch {
    // This browser keeps nothing.
    return [];
  }
}

/**
 * The list of each queue whose lesson is not held, with the presses that it shows.
 * @type {Map<PressQueue, { element: HTMLElement, tokens: string }>}
 */
const unsavedLists = new Map();

/**
 * Hands a queue's presses to the queue of another address.
 * @param {PressQueue} queue
 * @param {PressQueue} other
 * @param {(presses: Press[]) => Press[]} change
 */
function handOver(queue, other, change) {
  other.edit((own) => [...change(queue.read()).filter(({ token }) => !own.some((one) => one.token === token)), ...own]);
  if (other.isKept) queue.edit(() => []);
}

/**
 * Puts a queue's presses into another lesson and opens it, since any question about them is asked there.
 * @param {PressQueue} queue
 * @param {Unsaved} unsaved
 * @param {Unsaved["targets"][number]} target
 */
async function putInto(queue, { heading, subject }, target) {
  const address = queueAddress(target.address, target.id, subject);
  const title = `${heading.replace(/, [^,]*$/, "")}, ${target.title}`;
  const other = new PressQueue({ teacher, address, title }, () => {}, undefined, () => {});
  handOver(queue, other, forAnotherLesson);
  if (!other.isKept) {
    // Without storage they would not outlast this page.
    await other.send();
    const left = other.read().map(({ token }) => token);
    queue.edit((all) => all.filter(({ token }) => left.includes(token)));
  }
  await queue.resume();
  if (!queue.presses.length) location.assign(openLesson ? address : target.table);
}

/**
 * Lists the presses of a queue whose lesson is not held, with a button for each lesson that can take them. Otherwise it removes the list.
 * @param {PressQueue} queue
 * @param {(list: HTMLElement) => void} insert
 */
export function showUnsaved(queue, insert) {
  const { unsaved, presses } = queue;
  const tokens = unsaved ? presses.map(({ token }) => token).join() : "";
  if (tokens === (unsavedLists.get(queue)?.tokens ?? "")) return;
  unsavedLists.get(queue)?.element.remove();
  unsavedLists.delete(queue);
  if (!unsaved || !tokens) return;
  /** @type {(title: string, onclick: () => void, isMain?: boolean) => HTMLElement} */
  const button = (title, onclick, isMain) =>
    make("button", { type: "button", className: isMain ? "btn btn--main" : "btn", onclick }, title);
  const entries = entriesOf(presses, unsaved.names).map(({ title, text }) => make("li", {}, make("b", {}, title), `: ${text}`));
  const targets = unsaved.targets.map((target) => button(target.title, () => putInto(queue, unsaved, target), target.isSameDay));
  const discard = button(unsaved.words.discard, () => {
    queue.edit(() => []);
    queue.resume();
  });
  const element = make(
    "div",
    { className: "notice notice--alarm unsaved-list noprint", tabIndex: -1 },
    make("p", {}, make("b", {}, `${unsaved.heading}. `), `${unsaved.words.reason}.`),
    make("ul", {}, ...entries),
    make("p", { className: "row" }, targets.length ? `${unsaved.words.choice}:` : "", ...targets, discard),
  );
  element.setAttribute("role", "alert");
  unsavedLists.set(queue, { element, tokens });
  insert(element);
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
    showUnsaved(queue, (list) => (openLesson ? place.after(list) : place.before(list)));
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

/**
 * Returns the address of the queue of a table's column; undefined for a column without one.
 * @param {HTMLElement} head
 */
export function addressOfColumn(head) {
  const { lesson, id } = wordsOf(head);
  return lesson && queueAddress(lesson, id, head.closest("[data-subject]")?.getAttribute("data-subject") ?? "");
}

const heads = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-lesson]")]);
const shownLessons = [openLesson, ...heads.map(addressOfColumn)].filter(Boolean);
for (const address of waitingLessons().filter((one) => !shownLessons.includes(one))) {
  // The page shows the lesson at the hour to which it was moved. Presses that name no lesson belong to the one at their path.
  const { path, name } = partsOfAddress(address);
  const shown = shownLessons.find((one) => (name ? partsOfAddress(one).name === name : partsOfAddress(one).path === path));
  /** @type {{ title: string }} */
  const { title } = JSON.parse(remembered(prefix + address) ?? "{}");
  const [from, to] = [address, shown ?? address].map((one) => new PressQueue({ teacher, address: one, title }, () => {}));
  if (shown) handOver(from, to, (presses) => presses);
  if (from.read().length) sendLesson(address);
}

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
     * @type {Map<string, { field: HTMLInputElement | HTMLTextAreaElement, was: HTMLInputElement }>}
     */
    this.fields = new Map();
    for (const field of [...form.querySelectorAll("input"), ...form.querySelectorAll("textarea")]) {
      const was = form.elements.namedItem(`was-${field.name}`);
      if (!/^(topic|homework|points(-\d)?)$/.test(field.name) || !(was instanceof HTMLInputElement)) continue;
      this.fields.set(field.name, { field, was });
      field.setAttribute("data-no-draft", "");
      // A window that loses the focus keeps its cursor.
      field.addEventListener("focusout", () => field === document.activeElement || this.commit());
    }
    // The topic and the homework wrap, but have no line breaks. Enter saves the lesson, as in any other field.
    form.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || event.ctrlKey || event.metaKey || !(event.target instanceof HTMLTextAreaElement)) return;
      event.preventDefault();
      form.requestSubmit();
    });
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
