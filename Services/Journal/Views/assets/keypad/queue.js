// Each press of a lesson is kept on this device, then sent in its turn until the school has answered.

/** @import { Press } from "./press.js" */

/** @typedef {{ name: string, value: string }} Field */
/** @typedef {{ text: string, meaning?: string, isBad: boolean, isWord: boolean, hasComment: boolean }} Sign */
/** @typedef {{ isAway: boolean, isUnseen?: boolean, isLate?: boolean }} Named Whether the lines above the class name a pupil. */
/** @typedef {Named & { id: string, standing: string, comment?: string, signs: Sign[], seen: Field[] }} Pupil */
/** @typedef {{ cause: string, names: string }} Cause */
/** @typedef {{ text: string, names?: string, more?: Cause[], key?: string, button?: string, hereButton?: string }} Strip */
/** @typedef {{ button: string, fields: Field[] }} Both The answer that keeps the stored entry beside the new one. */
/** @typedef {{ text: string, button?: string, asksReason: boolean, fields: Field[], both?: Both }} Question */
/** @typedef {{ shown: string, note?: string, isBad: boolean, isAbsence: boolean, hasComment: boolean }} Look */
/**
 * @typedef {object} RecordedCell
 * @property {string} pupil
 * @property {number} place
 * @property {string} text
 * @property {Look} [look] A sheet of term marks answers with the text alone.
 * @property {string} [average]
 * @property {string} [explained]
 * @property {string} [work]
 * @property {string} [weight]
 */
/**
 * @typedef {object} Lesson The lesson as the school has it now, with what other teachers have written.
 * @property {string} title
 * @property {Pupil[]} pupils
 * @property {Strip} strip
 * @property {Strip} [lateStrip]
 * @property {number} [shown] When the school read the lesson.
 * @property {{ text: string, token?: string }} [last]
 * @property {boolean} offersRoll
 * @property {RecordedCell} [cell] The cell that the press names.
 * @property {RecordedCell[]} [cells] All cells, if they were asked for.
 * @property {Question} [question]
 * @property {{ fields: Field[] }} [plan] Its topic and homework.
 * @property {undefined} [message] Only a problem has one.
 */
/** @typedef {{ message?: string, pupils?: undefined, question?: undefined, cell?: undefined }} Problem */
/** @typedef {{ token: string, status: number, question?: Question, cell?: RecordedCell }} Outcome What became of one press of a batch. */
/**
 * @typedef {object} Unsaved The answer to presses whose lesson is not held.
 * @property {string} heading
 * @property {string} subject
 * @property {{ reason: string, choice: string, discard: string }} words
 * @property {{ pupil: string, name: string }[]} names
 * @property {{ id: string, title: string, address: string, table: string, isSameDay?: boolean }[]} targets The lessons that can take them.
 */
/**
 * @typedef {object} Answer
 * @property {number} status It is 0 if no answer came.
 * @property {(Lesson | Problem) & { results?: Outcome[] } & Partial<Unsaved>} [page]
 */
/**
 * @typedef {object} Stop Why the first press is still here.
 * @property {Press} [press] The press, if the school has refused it. It then waits for the teacher.
 * @property {Question} [question]
 * @property {string} [problem]
 * @property {number} [status]
 * @property {RecordedCell} [recorded] What the school has in the refused press's cell.
 * @property {boolean} [isSignedOut]
 * @property {boolean} [isUnsaved] Whether the lesson is not held.
 */

const patience = 10000;
const pause = 3000;
/** The server takes no more presses in one request. */
const mostPresses = 60;
/** A browser finishes the requests of a closed page only while they have less than 64 KB together. */
const mostBytes = 30000;
/** The key in sessionStorage of the time at which this tab last learnt that a press was recorded. */
const recordedKey = "press recorded";

/**
 * Returns how the keys of a teacher's lessons begin in localStorage. The lesson's address follows.
 * @param {string} teacher
 */
export const storagePrefix = (teacher) => `presses ${teacher} `;

/**
 * Returns the address of a lesson's queue, whose query names the lesson wherever it is moved. A sheet of term marks has no `id`.
 * @param {string} path
 * @param {string} [id]
 * @param {string} [subject]
 */
export const queueAddress = (path, id, subject = "") =>
  id ? `${path}?${new URLSearchParams({ "lesson-id": id.toLowerCase(), "lesson-subject": subject })}` : path;

/**
 * Splits a queue's address into its path and the fields that name its lesson, which may be empty.
 * @param {string} address
 */
export function partsOfAddress(address) {
  const [, path = address, name = ""] = /^(.*)\?(lesson-id=.*)$/.exec(address) ?? [];
  return { path, name };
}

/**
 * @param {string} address
 * @param {URLSearchParams} body
 * @returns {Promise<Answer>}
 */
async function post(address, body) {
  const { path, name } = partsOfAddress(address);
  for (const [field, value] of new URLSearchParams(name)) body.set(field, value);
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), patience);
  try {
    const keepalive = body.has("presses") && String(body).length < 2 * mostBytes;
    const answer = await fetch(path, { method: "POST", body, keepalive, headers: { accept: "application/json" }, signal: stop.signal });
    return { status: answer.status, page: await answer.json() };
  } catch {
    return { status: 0 };
  } finally {
    clearTimeout(timer);
  }
}

function noteRecorded() {
  try {
    sessionStorage.setItem(recordedKey, String(Date.now()));
  } catch {
    // Without storage the next page shows the lesson as the server has read it.
  }
}

/**
 * Returns whether the previous page had a press recorded after this one was requested, so that this one may lack it.
 * Times are compared because Safari on a phone sends no `beforeunload`.
 */
function wasRecordedWhileLoading() {
  try {
    return Number(sessionStorage.getItem(recordedKey)) >= Date.now() - performance.now();
  } catch {
    return false;
  }
}

/**
 * Returns why an answer stops the queue, or null if the press is recorded.
 * @param {Press} press
 * @param {Answer} answer
 * @returns {Stop | null}
 */
function stopFor(press, { status, page }) {
  if (status === 200 && page?.pupils) return null;
  if (status >= 400 && status < 500 && ![401, 408, 429].includes(status)) {
    return { press, question: page?.question, problem: page?.message, status, recorded: page?.cell };
  }
  return { isSignedOut: status === 401 && isSignedOut };
}

/**
 * Returns why a press of a batch is still here, or null if it is recorded.
 * @param {Press} press
 * @param {Answer} answer
 * @param {Outcome} [own]
 * @returns {Stop | null}
 */
function stopInBatch(press, answer, own) {
  if (own) return own.status === 200 ? null : { press, question: own.question, status: own.status, recorded: own.cell };
  return stopFor(press, answer);
}

/**
 * Returns presses as they go into another lesson. They have seen nothing of it, so it asks before any of them replaces an entry.
 * @param {Press[]} presses
 * @returns {Press[]}
 */
export const forAnotherLesson = (presses) =>
  presses.flatMap((press) => {
    const fields = [...new URLSearchParams(press.body)].filter(([name]) => !/^(seen|carried|ahead|reason|was-.*|lesson-.*)$/.test(name));
    const body = new URLSearchParams([...fields, ["carried", "1"]]);
    // «Все были» says nothing about another lesson.
    return body.get("key") === "present" ? [] : [{ ...press, body: String(body), refusal: undefined, mayHaveArrived: false }];
  });

/**
 * Returns what waiting presses would write, as titles and texts. Of a cell or field only the last text counts.
 * @param {Press[]} presses
 * @param {{ pupil: string, name: string }[]} names
 */
export const entriesOf = (presses, names) =>
  presses.filter(({ cell }, index) => !cell || !presses.slice(index + 1).some((later) => later.cell === cell)).flatMap((press) => {
    const text = press.text || new URLSearchParams(press.body).get("comment") || press.sign;
    const titles = press.pupils.map((id) => names.find(({ pupil }) => pupil.toLowerCase() === id.toLowerCase())?.name ?? press.label ?? "");
    return (titles.length || !press.label ? titles : [press.label]).map((title) => ({ title, text }));
  });

/** The presses of one lesson, the oldest first. */
export class PressQueue {
  /**
   * @param {{ teacher: string, address: string, title: string }} lesson
   * @param {() => void} onChange
   * @param {(lesson: Lesson, press: Press) => void} [onAnswer]
   * @param {(press: Press, cell?: RecordedCell) => void} [onCell] If given, the table's cells go in batches, and it gets each recorded one.
   */
  constructor({ teacher, address, title }, onChange, onAnswer, onCell) {
    this.key = storagePrefix(teacher) + address;
    this.address = address;
    this.title = title;
    this.onChange = onChange;
    this.onAnswer = onAnswer;
    this.onCell = onCell;
    /** @type {Press[]} */
    this.presses = [];
    /** @type {Stop | null} */
    this.stopped = null;
    /**
     * Set while the lesson is not held. All presses then wait for the teacher, or for the lesson to come back.
     * @type {Unsaved | undefined}
     */
    this.unsaved = undefined;
    /** Whether localStorage works. Without it the presses live as long as the page. */
    this.isKept = true;
    this.isSending = false;
    /** Whether the answer to a press has brought the lesson. */
    this.isAnswered = false;
    /**
     * The refused presses of whole cells, by token. They wait for the teacher while the others go on.
     * @type {Map<string, Stop>}
     */
    this.refusals = new Map();
    /**
     * The tokens of presses that are kept, but not to be sent yet.
     * @type {Set<string>}
     */
    this.held = new Set();
  }

  /** Sends now, and whenever the network or the reader comes back. */
  start() {
    addEventListener("online", () => this.send());
    document.addEventListener("visibilitychange", () => document.hidden || this.send());
    this.send();
  }

  /**
   * Reads the lesson again if the page may be older than a recorded press.
   * @param {(lesson: Lesson) => void} show
   */
  async catchUp(show) {
    if (!wasRecordedWhileLoading()) return;
    const asked = fetch(this.address, { headers: { accept: "application/json" } });
    /** @type {Lesson | null} */
    const lesson = await asked.then((answer) => answer.json()).catch(() => null);
    // The answer to a press of this page may be newer.
    if (!lesson?.pupils || this.isAnswered) return;
    show(lesson);
    this.onChange();
  }

  read() {
    try {
      if (this.isKept) this.presses = JSON.parse(localStorage.getItem(this.key) ?? "null")?.presses || [];
    } catch {
      this.isKept = false;
    }
    return this.presses;
  }

  /** @param {(presses: Press[]) => Press[]} change */
  edit(change) {
    this.presses = change(this.read());
    if (this.presses.length) keepStorage();
    try {
      if (this.presses.length) localStorage.setItem(this.key, JSON.stringify({ title: this.title, presses: this.presses }));
      else localStorage.removeItem(this.key);
    } catch {
      this.isKept = false;
    }
  }

  /** @param {Press} press */
  drop(press) {
    this.edit((all) => all.filter((one) => one.token !== press.token));
  }

  /**
   * @param {Press} press
   * @param {Partial<Press>} changes
   */
  amend(press, changes) {
    this.refusals.delete(press.token);
    this.edit((all) => all.map((one) => (one.token === press.token ? { ...one, refusal: undefined, ...changes } : one)));
  }

  /** Goes on after the teacher has amended or dropped a refused press. */
  resume() {
    this.stopped = null;
    return this.send();
  }

  /** Takes over the refusals that another tab has received or answered, and returns whether there were any. */
  adoptRefusals() {
    const changed = this.read().filter(({ token, refusal }) => Boolean(refusal) !== this.refusals.has(token));
    for (const press of changed) {
      if (press.refusal) this.refusals.set(press.token, { ...press.refusal, press });
      else this.refusals.delete(press.token);
    }
    return changed.length > 0;
  }

  /** Returns the refusals that wait for the teacher. */
  refused() {
    return this.presses.flatMap(({ token }) =>
      this.refusals.get(token) ?? (this.stopped?.press?.token === token && !this.stopped.press.cell ? this.stopped : [])
    );
  }

  /**
   * Returns the presses of the next request. A refused cell that was typed again is dropped.
   * @private
   */
  next() {
    const waiting = this.read();
    waiting.forEach((press, index) => {
      if (this.refusals.has(press.token) && waiting.slice(index + 1).some(({ cell }) => cell === press.cell)) this.drop(press);
    });
    /** @type {Press[]} */
    const batch = [];
    let bytes = 0;
    for (const press of waiting.filter(({ token }) => !this.refusals.has(token))) {
      bytes += encodeURIComponent(press.body).length;
      const joins = this.onCell && batch[0]?.cell && press.cell && batch.length < mostPresses && bytes <= mostBytes;
      if (this.held.has(press.token) || (batch.length && !joins)) break;
      batch.push(press);
    }
    return batch;
  }

  async send() {
    if (this.isSending || (this.stopped?.press && !this.stopped.press.cell)) return;
    this.isSending = true;
    clearTimeout(this.retry);
    for (let batch = this.next(); batch.length; batch = this.next()) {
      const isBatch = Boolean(this.onCell && batch[0].cell);
      const body = new URLSearchParams(isBatch ? batch.map((press) => ["presses", press.body]) : batch[0].body);
      const answer = navigator.onLine ? await this.deliver(batch, body) : { status: 0 };
      if (answer.status) this.unsaved = answer.status === 410 && answer.page?.targets ? /** @type {Unsaved} */ (answer.page) : undefined;
      if (answer.status && this.unsaved) {
        this.stopped = null;
        break;
      }
      if (isBatch) this.settleBatch(batch, answer);
      else this.settle(batch[0], answer);
      if (this.stopped && !this.stopped.press) this.retry = setTimeout(() => this.send(), this.stopped.isSignedOut ? 20 * pause : pause);
      if (this.stopped && !this.stopped.press?.cell) break;
      this.onChange();
    }
    if (!this.read().length) this.unsaved = undefined;
    if (!this.next().length) this.stopped = this.refused()[0] ?? null;
    this.isSending = false;
    this.onChange();
  }

  /**
   * @private
   * @param {Press} press
   * @param {Answer} answer
   */
  settle(press, answer) {
    this.stopped = stopFor(press, answer);
    if (this.stopped) this.setAside(this.stopped);
    else {
      this.drop(press);
      noteRecorded();
    }
    if (!answer.page?.pupils) return;
    this.isAnswered = true;
    this.onAnswer?.(answer.page, press);
  }

  /**
   * @private
   * @param {Press[]} batch
   * @param {Answer} answer
   */
  settleBatch(batch, answer) {
    const outcomes = batch.map((press) => answer.page?.results?.find(({ token }) => token === press.token));
    const stops = batch.map((press, index) => stopInBatch(press, answer, outcomes[index]));
    // A recorded press also ends the refused ones that came before it in its cell.
    const ended = batch.filter((press, index) => batch.some(({ cell }, later) => later >= index && cell === press.cell && !stops[later]));
    if (ended.length) this.edit((all) => all.filter((press) => !ended.some(({ token }) => token === press.token)));
    if (ended.length) noteRecorded();
    this.stopped = stops.find((stop) => stop && !stop.press) ?? null;
    stops.forEach((stop, index) => (stop ? this.setAside(stop) : this.onCell?.(batch[index], outcomes[index]?.cell)));
  }

  /**
   * Lets a refused cell wait for the teacher, unless she has answered its question while it was on its way.
   * @private
   * @param {Stop} stop
   */
  setAside(stop) {
    const { press, ...refusal } = stop;
    if (press?.cell && this.read().some(({ token, body }) => token === press.token && body === press.body)) {
      this.amend(press, { refusal });
      this.refusals.set(press.token, stop);
    }
  }

  /**
   * Posts presses, and once more if the token had run out and could be renewed.
   * @private
   * @param {Press[]} batch
   * @param {URLSearchParams} body
   */
  async deliver(batch, body) {
    this.edit((all) => all.map((press) => (batch.some(({ token }) => token === press.token) ? { ...press, mayHaveArrived: true } : press)));
    const answer = await post(this.address, body);
    const isRenewed = answer.status === 401 && await Promise.race([renew(0), new Promise((done) => setTimeout(done, patience))]);
    return isRenewed ? post(this.address, body) : answer;
  }
}
