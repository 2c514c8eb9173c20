// Saves the table's cells as presses, through one queue for each lesson.

import { find, wordsOf } from "../../../../../Shared/Web/Assets/elements.js";
import { PressQueue } from "../keypad/queue.js";
import { book, cells, drawCell, fillField, form, takeRecorded, words } from "./table.js";

/** @import { Press } from "../keypad/press.js" */
/** @import { Lesson, RecordedCell, Stop } from "../keypad/queue.js" */
/** @import { Cell } from "./table.js" */
/** @typedef {{ cell: Cell, token: string, before: string }} Change */

/** For how many milliseconds a mark stays in the browser, because the next key may complete or undo it. */
const hold = 1200;
const teacher = wordsOf(find(document, "[data-presses]")).presses;
/** @type {Map<string, PressQueue>} */
export const queues = new Map();
/**
 * The fields with which the teacher has answered a lesson's questions, so that she is asked once.
 * @type {Map<string, Record<string, string>>}
 */
const answers = new Map();
/**
 * What can be undone, the newest last. One step has several changes if they were pasted.
 * @type {Change[][]}
 */
let steps = [];
/** @type {Set<Cell>} */
let waitingCells = new Set();
/** @type {ReturnType<typeof setTimeout> | undefined} */
let holding;

/** @param {Cell} cell */
const queueOf = (cell) => /** @type {PressQueue} */ (queues.get(cell.lesson));
/**
 * @param {PressQueue} queue
 * @param {Press} press
 */
export const cellOfPress = (queue, press) => cells.find((cell) => cell.key === press.cell && cell.lesson === queue.address);
export const canUndo = () => steps.length > 0;
export const isWaiting = () => [...queues.values()].some((queue) => queue.presses.length);
export const isSending = () => navigator.onLine && [...queues.values()].some((queue) => queue.isSending);

/** Draws the cells that wait or have just stopped waiting, and tells the page. */
function draw() {
  /** @type {Map<Cell, Press>} */
  const newest = new Map();
  for (const queue of queues.values()) {
    for (const press of queue.presses) {
      const cell = cellOfPress(queue, press);
      if (cell) newest.set(cell, press);
    }
  }
  for (const cell of waitingCells) if (!newest.has(cell)) drawCell(cell, undefined, false);
  for (const [cell, press] of newest) drawCell(cell, press.text, queueOf(cell).refusals.has(press.token));
  waitingCells = new Set(newest.keys());
  book.dispatchEvent(new Event("presses"));
}

/**
 * @param {Cell} cell
 * @param {RecordedCell} recorded
 */
function showRecorded(cell, recorded) {
  takeRecorded(cell, recorded);
  waitingCells.add(cell);
}

/**
 * Asks for a cell whose press another tab has sent, or the keypad has left.
 * @param {Cell} cell
 */
async function refresh(cell) {
  const known = cell.saved;
  const asked = fetch(`${cell.lesson}?pupil=${cell.pupil}&work=${cell.place}`, { headers: { accept: "application/json" } });
  /** @type {Lesson | null} */
  const lesson = await asked.then((answer) => answer.json()).catch(() => null);
  if (lesson?.cell && cell.saved === known) showRecorded(cell, lesson.cell);
  draw();
}

/**
 * @param {PressQueue} queue
 * @param {Lesson} lesson
 * @param {Press} press
 */
function takeAnswer(queue, lesson, press) {
  if (lesson.question) return;
  const cell = cellOfPress(queue, press);
  if (cell && lesson.cell) showRecorded(cell, lesson.cell);
  else cells.filter((one) => one.lesson === queue.address && press.pupils.includes(one.pupil)).forEach(refresh);
  // The press has recorded who was there.
  if (cell?.was) form.querySelector("[data-roll]")?.setAttribute("hidden", "");
}

/**
 * Queues a press that leaves a text in a cell, and returns its token.
 * @param {Cell} cell
 * @param {string} text
 * @param {Record<string, string>} fields
 */
function enqueue(cell, text, fields) {
  const token = crypto.randomUUID();
  const body = new URLSearchParams({ ...answers.get(cell.lesson), ...fields, press: token, teacher, pupil: cell.pupil, work: cell.place });
  const reason = form.elements.namedItem("reason");
  if (reason instanceof HTMLInputElement && reason.value) body.set("reason", reason.value);
  queueOf(cell).edit((waiting) => {
    for (const earlier of waiting.filter((press) => press.cell === cell.key)) {
      body.append("after", new URLSearchParams(earlier.body).get("undone") ?? earlier.token);
    }
    const shown = { pupils: [cell.pupil], sign: text.split(" ")[0] || "×", cell: cell.key, text };
    return [...waiting, { ...shown, token, body: String(body), same: token, isFinal: fields.key === "undo" }];
  });
  return token;
}

/**
 * @param {PressQueue} queue
 * @param {Press} press
 */
function forget(queue, press) {
  queue.drop(press);
  steps = steps.map((step) => step.filter(({ token }) => token !== press.token)).filter((step) => step.length);
}

/**
 * Takes a change out of its queue if the school cannot have recorded it, and returns whether it did.
 * @param {Change} change
 */
function retract({ cell, token }) {
  const queue = queueOf(cell);
  const press = queue.read().find((one) => one.token === token);
  if (!press || (press.mayHaveArrived && !queue.refusals.has(token))) return false;
  forget(queue, press);
  return true;
}

/**
 * @param {Cell} cell
 * @param {string} text
 * @returns {Change}
 */
function change(cell, text, completes = false) {
  const before = cell.text;
  const token = enqueue(cell, text, { key: "typed", [`cell-${cell.key}`]: text, seen: cell.saved, completes: completes ? "1" : "" });
  cell.text = text;
  return { cell, token, before };
}

/** Saves the reasons from parents' notes, which a lesson offers only until its first cell is saved. */
function saveOffered() {
  if (form.dataset.typed) return;
  for (const cell of cells) {
    const offered = cell.was && !waitingCells.has(cell) && cell.field?.defaultValue;
    if (offered && !cell.text) change(cell, offered);
  }
}

/** Sends all that waits, also the mark that was just typed. */
export function release() {
  clearTimeout(holding);
  for (const queue of queues.values()) {
    queue.held = undefined;
    if (queue.presses.length) queue.send();
  }
}

/** Keeps the last mark in the browser until the teacher leaves its cell again. */
export const keepHolding = () => clearTimeout(holding);

/**
 * Saves a typed text.
 * @param {Cell} cell
 * @param {string} text
 * @param {boolean} goesOn Whether the teacher has come back to the cell to finish it.
 */
export function save(cell, text, goesOn) {
  if (text === cell.text) return release();
  const step = steps[steps.length - 1] ?? [];
  const last = step[step.length - 1];
  const completes = goesOn && last?.cell === cell;
  const isRetracted = completes && retract(last);
  if (isRetracted) cell.text = last.before;
  const joinsStep = completes && (!isRetracted || step.length > 1);
  release();
  const made = change(cell, text, joinsStep);
  if (joinsStep) steps[steps.length - 1].push(made);
  else steps.push([made]);
  queueOf(cell).held = made.token;
  holding = setTimeout(release, hold);
  if (cell.was) saveOffered();
  draw();
}

/**
 * Saves pasted texts as one step.
 * @param {{ cell: Cell, text: string }[]} pasted
 */
export function saveAll(pasted) {
  for (const { cell, text } of pasted) fillField(cell, text);
  const step = pasted.filter(({ cell, text }) => text !== cell.text).map(({ cell, text }) => change(cell, text));
  if (step.length) steps.push(step);
  if (step.some(({ cell }) => cell.was)) saveOffered();
  draw();
  release();
}

/** Undoes the last step, and returns its first cell. */
export function undo() {
  const step = steps.pop() ?? [];
  for (const made of [...step].reverse()) if (!retract(made)) enqueue(made.cell, made.before, { key: "undo", undone: made.token });
  draw();
  release();
  return step.shift()?.cell;
}

/**
 * Sends refused presses again, with what their question asks for.
 * @param {PressQueue} queue
 * @param {Stop[]} stops
 * @param {string} reason
 */
export function insist(queue, stops, reason) {
  const answer = answers.get(queue.address) ?? {};
  if (reason) answer.reason = reason;
  for (const { press, question } of stops) {
    const body = new URLSearchParams(question?.button ? question.fields.map(({ name, value }) => [name, value]) : press?.body);
    if (body.get("ahead")) answer.ahead = "1";
    if (press) queue.amend(press, { body: String(body) });
  }
  answers.set(queue.address, answer);
  queue.edit((all) =>
    all.map((press) => {
      const body = new URLSearchParams(press.body);
      for (const [name, value] of Object.entries(answer)) if (!body.get(name)) body.set(name, value);
      return { ...press, body: String(body) };
    })
  );
  queue.resume();
  draw();
}

/**
 * Gives up refused presses, and shows their cells as the school has them.
 * @param {PressQueue} queue
 * @param {Stop[]} stops
 */
export function discard(queue, stops) {
  for (const { press, recorded } of stops) {
    if (!press) continue;
    const cell = cellOfPress(queue, press);
    if (cell && recorded) showRecorded(cell, recorded);
    forget(queue, press);
  }
  queue.resume();
  draw();
}

/** Shows and sends what earlier pages have left, and follows what other tabs do with it. */
export function startSaving() {
  for (const { lesson: address, day } of cells.filter((cell) => !cell.row)) {
    if (queues.has(address)) continue;
    const lesson = { teacher, address, title: `${words.title}, ${day}` };
    /** @type {PressQueue} */
    const queue = new PressQueue(lesson, draw, (answer, press) => takeAnswer(queue, answer, press));
    queues.set(address, queue);
    // A refused form has brought these cells back, with its own errors and questions.
    for (const press of queue.read()) {
      const cell = cellOfPress(queue, press);
      if (form.dataset.typed && press.mayHaveArrived && cell?.was && cell.field?.value === press.text) queue.drop(press);
    }
  }
  for (const { field, saved } of cells) field?.classList.toggle("cell-waits", field.value !== saved);
  draw();
  for (const queue of queues.values()) queue.start();
  addEventListener("storage", ({ key, oldValue }) => {
    const queue = [...queues.values()].find((one) => one.key === key);
    if (!queue) return;
    /** @type {Press[]} */
    const before = JSON.parse(oldValue ?? "null")?.presses ?? [];
    const left = queue.read().map(({ token }) => token);
    for (const press of before.filter(({ token }) => !left.includes(token))) {
      const cell = cellOfPress(queue, press);
      if (cell) refresh(cell);
    }
  });
}
