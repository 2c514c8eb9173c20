// Saves the table's cells as presses, through one queue for each lesson or sheet of term marks.

import { find, wordsOf } from "../../../../../Shared/Web/Assets/elements.js";
import { addressOfColumn, LessonFields } from "../keypad/backlog.js";
import { PressQueue } from "../keypad/queue.js";
import { book, cells, drawCell, fillField, form, isSheet, labelOf, rows, showMaximums, takeRecorded, words } from "./table.js";

/** @import { Press } from "../keypad/press.js" */
/** @import { Lesson, RecordedCell, Stop } from "../keypad/queue.js" */
/** @import { Cell } from "./table.js" */
/** @typedef {{ cell: Cell, token: string, before: string }} Change */

/** Typed cells stay in the browser until no key was pressed for this many milliseconds, and then go in one request. */
const pause = 4000;
/** The same after the last row, where the next key can only complete or undo the mark. */
const lastPause = 1200;
/** After this many milliseconds further typing does not keep a cell from being sent. */
const longestHold = 20000;
const teacher = wordsOf(find(document, "[data-presses]")).presses;
/** @type {Map<string, PressQueue>} */
export const queues = new Map();
const openColumn = find(book, "thead .open");
const openHead = { lesson: addressOfColumn(openColumn), day: wordsOf(openColumn).day };
/**
 * The open lesson's topic, homework and most points, unless it is closed.
 * @type {LessonFields | undefined}
 */
export let lessonFields;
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
let heldSince = 0;
/**
 * The change to which the teacher has come back. It is not sent until she leaves its cell again.
 * @type {Change | undefined}
 */
let unfinished;

/** @param {Cell} cell */
const queueOf = (cell) => /** @type {PressQueue} */ (queues.get(cell.lesson));
/**
 * @param {PressQueue} queue
 * @param {Press} press
 */
export const cellOfPress = (queue, press) => cells.find((cell) => cell.key === press.cell && cell.lesson === queue.address);
/** @param {PressQueue} queue */
export const fieldsOf = (queue) => (queue === lessonFields?.queue ? lessonFields : undefined);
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
  lessonFields?.draw();
  showMaximums();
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
 * Returns a lesson or a sheet of term marks as the school has it, or null without an answer.
 * @param {PressQueue} queue
 * @returns {Promise<Pick<Lesson, "cells" | "plan"> | null>}
 */
async function readRecorded({ address }) {
  const asked = fetch(isSheet ? address : `${address}&cells=1`, { headers: { accept: "application/json" } });
  const page = await asked.then((answer) => answer.json()).catch(() => null);
  if (!isSheet) return page;
  /** @type {{ field: string, was: string }[]} */
  const lines = page?.rows ?? [];
  return { cells: lines.map(({ field, was }) => ({ pupil: field.slice(-36), place: 1, text: was })) };
}

/**
 * Asks for the cells of presses that another tab or the previous page has sent, or the keypad has left.
 * @param {PressQueue} queue
 * @param {Pick<Press, "cell" | "pupils">[]} presses
 */
async function refresh(queue, presses) {
  const stale = cells.filter((cell) =>
    cell.lesson === queue.address && presses.some((press) => (press.cell ? press.cell === cell.key : press.pupils.includes(cell.pupil)))
  );
  const staleFields = presses.filter((press) => fieldsOf(queue)?.fieldOf(press));
  if (!stale.length && !staleFields.length) return draw();
  const known = stale.map((cell) => cell.saved);
  const lesson = await readRecorded(queue);
  fieldsOf(queue)?.takeFrom(staleFields, lesson?.plan?.fields);
  stale.forEach((cell, index) => {
    const recorded = lesson?.cells?.find(({ pupil, place }) => pupil.toLowerCase() === cell.pupil && String(place) === cell.place);
    if (recorded && cell.saved === known[index]) showRecorded(cell, recorded);
  });
  draw();
}

/**
 * Returns when this tab last had each cell of a lesson recorded. No mark or name is kept.
 * @param {string} key The key of the lesson's queue.
 * @returns {Record<string, number>}
 */
function recordedTimes(key) {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? "{}");
  } catch {
    return {};
  }
}

/**
 * Returns the presses that the previous page had recorded after this one was requested, so that this one may lack them.
 * Times are compared because Safari on a tablet sends no `beforeunload`.
 * @param {string} key The key of the lesson's queue.
 * @returns {Pick<Press, "cell" | "pupils">[]}
 */
function latePresses(key) {
  const requested = Date.now() - performance.now();
  return Object.entries(recordedTimes(key)).filter(([, time]) => time >= requested).map(([cell]) => ({ cell, pupils: [] }));
}

/**
 * @param {string} key The key of the lesson's queue.
 * @param {Press} press
 */
function noteRecorded(key, { cell }) {
  try {
    if (cell) sessionStorage.setItem(key, JSON.stringify({ ...recordedTimes(key), [cell]: Date.now() }));
  } catch {
    // Without storage the next page shows the cell as the server has read it.
  }
}

/**
 * @param {PressQueue} queue
 * @param {Press} press
 * @param {RecordedCell} [recorded]
 */
function takeCell(queue, press, recorded) {
  const cell = cellOfPress(queue, press);
  if (cell && recorded) showRecorded(cell, recorded);
  fieldsOf(queue)?.take(press, press.text);
  noteRecorded(queue.key, press);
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
      if (isSheet) body.append("earlier", earlier.text ?? "");
      else body.append("after", new URLSearchParams(earlier.body).get("undone") ?? earlier.token);
    }
    const shown = { pupils: [cell.pupil], sign: text.split(" ")[0] || "×", cell: cell.key, text, label: labelOf(cell) };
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

/** Returns the fields that select the sheet of term marks. */
function sheetFields() {
  const sent = new FormData(form);
  return Object.fromEntries(
    ["subject", "year", "part", "sheet"].filter((name) => sent.has(name)).map((name) => [name, `${sent.get(name)}`]),
  );
}

/**
 * @param {Cell} cell
 * @param {string} text
 * @returns {Change}
 */
function change(cell, text, completes = false) {
  const before = cell.text;
  const typed = { key: "typed", literal: "1", [`cell-${cell.key}`]: text };
  /** @type {Record<string, string>} */
  const fields = isSheet ? { ...sheetFields(), text } : { ...typed, completes: completes ? "1" : "" };
  const token = enqueue(cell, text, { ...fields, seen: cell.saved });
  cell.text = text;
  return { cell, token, before };
}

/** Saves the reasons from parents' notes, which a lesson offers only until anything of it is saved. */
function saveOffered() {
  if (form.dataset.typed) return;
  for (const cell of cells) {
    const offered = cell.was && !waitingCells.has(cell) && cell.field?.defaultValue;
    if (offered && !cell.text) change(cell, offered);
  }
}

function sendFinished() {
  clearTimeout(holding);
  holding = undefined;
  for (const queue of queues.values()) {
    queue.held = new Set(unfinished && queue.held.has(unfinished.token) ? [unfinished.token] : []);
    if (queue.presses.length) queue.send();
  }
}

/** Sends all that waits, also the mark that was just typed. */
export function release() {
  unfinished = undefined;
  sendFinished();
}

const isOverdue = () => holding !== undefined && performance.now() - heldSince >= longestHold;

/** @param {number} delay */
function sendAfter(delay) {
  if (holding === undefined) heldSince = performance.now();
  clearTimeout(holding);
  holding = setTimeout(sendFinished, delay);
}

/** Keeps the held cells a little longer, because the teacher is skipping pupils or writing a comment. */
export function prolongHolding() {
  if (holding !== undefined && !isOverdue()) sendAfter(pause);
}

/** Keeps the last mark in the browser until the teacher leaves its cell again. */
export function keepHolding() {
  unfinished = steps.flat().pop();
}

/** Lets the mark to which the teacher had come back go with the next batch. */
export function finishCell() {
  unfinished = undefined;
  if (holding === undefined) sendAfter(pause);
}

/**
 * Saves a typed text.
 * @param {Cell} cell
 * @param {string} text
 * @param {boolean} goesOn Whether the teacher has come back to the cell to finish it.
 */
export function save(cell, text, goesOn) {
  if (text === cell.text) return finishCell();
  const step = steps[steps.length - 1] ?? [];
  const last = step[step.length - 1];
  const completes = goesOn && last?.cell === cell;
  const isRetracted = completes && retract(last);
  if (isRetracted) cell.text = last.before;
  const joinsStep = completes && (!isRetracted || step.length > 1);
  unfinished = undefined;
  if (isOverdue()) release();
  const made = change(cell, text, joinsStep);
  if (joinsStep) steps[steps.length - 1].push(made);
  else steps.push([made]);
  const queue = queueOf(cell);
  queue.held.add(made.token);
  // Whoever types over a refused cell is waiting to see whether it is right now.
  const isRetyped = queue.refused().some(({ press }) => press?.cell === cell.key);
  sendAfter(isRetyped || cell.row === rows.length - 1 ? lastPause : pause);
  if (cell.was) saveOffered();
  draw();
}

/**
 * Saves pasted or shifted texts as one step.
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

/** Undoes the last step, sends what waits, and returns the step's first cell. */
export function undo(send = release) {
  const step = steps.pop() ?? [];
  for (const made of [...step].reverse()) {
    if (retract(made)) continue;
    if (!isSheet) enqueue(made.cell, made.before, { key: "undo", undone: made.token });
    else enqueue(made.cell, made.before, { ...sheetFields(), text: made.before, seen: made.cell.saved });
  }
  draw();
  send();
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
  for (const { press, recorded, question } of stops) {
    if (!press) continue;
    const cell = cellOfPress(queue, press);
    if (cell && recorded) showRecorded(cell, recorded);
    fieldsOf(queue)?.take(press, question?.fields.find(({ name }) => name === "seen")?.value);
    forget(queue, press);
  }
  queue.resume();
  draw();
}

/** Shows and sends what earlier pages have left, and follows what other tabs do with it. */
export function startSaving() {
  for (const { lesson: address, day } of [...cells, openHead]) {
    if (queues.has(address)) continue;
    const lesson = { teacher, address, title: `${words.title}, ${day}` };
    /** @type {PressQueue} */
    const queue = new PressQueue(
      lesson,
      draw,
      (answer, press) => answer.question || refresh(queue, [press]),
      (press, cell) => takeCell(queue, press, cell),
    );
    queues.set(address, queue);
    if (address === openHead.lesson && !isSheet && !openColumn.matches("[data-shut]")) {
      lessonFields = new LessonFields(form, queue, teacher, () => {
        saveOffered();
        draw();
        release();
      });
    }
    // A refused form has brought these cells back, with its own errors and questions.
    for (const press of queue.read()) {
      const cell = cellOfPress(queue, press);
      const field = cell?.was ? cell.field : fieldsOf(queue)?.fieldOf(press);
      if (form.dataset.typed && press.mayHaveArrived && field && field.value === press.text) queue.drop(press);
    }
  }
  for (const { field, saved } of cells) field?.classList.toggle("cell-waits", field.value !== saved);
  draw();
  for (const queue of queues.values()) {
    const late = latePresses(queue.key);
    if (late.length) refresh(queue, late);
    queue.start();
  }
  addEventListener("storage", ({ key, oldValue }) => {
    const queue = [...queues.values()].find((one) => one.key === key);
    if (!queue) return;
    /** @type {Press[]} */
    const before = JSON.parse(oldValue ?? "null")?.presses ?? [];
    const left = queue.read().map(({ token }) => token);
    const gone = before.filter(({ token }) => !left.includes(token));
    for (const press of gone) if (press.mayHaveArrived && !press.refusal) fieldsOf(queue)?.take(press, press.text);
    if (queue.adoptRefusals() || gone.length) refresh(queue, gone.filter((press) => press.mayHaveArrived));
  });
}
