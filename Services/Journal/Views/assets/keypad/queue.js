// Each press of a lesson is kept on this device, then sent in its turn until the school has answered.

/** @import { Press } from "./press.js" */

/** @typedef {{ name: string, value: string }} Field */
/** @typedef {{ text: string, meaning?: string, isBad: boolean, isWord: boolean, hasComment: boolean }} Sign */
/** @typedef {{ id: string, standing: string, comment?: string, isAway: boolean, signs: Sign[], seen: Field[] }} Pupil */
/** @typedef {{ text: string, button?: string, asksReason: boolean, fields: Field[] }} Question */
/** @typedef {{ shown: string, note?: string, isBad: boolean, isAbsence: boolean, hasComment: boolean }} Look */
/** @typedef {{ text: string, look: Look, average?: string, explained?: string, work?: string, weight?: string }} RecordedCell */
/**
 * @typedef {object} Lesson The lesson as the school has it now, with what other teachers have written.
 * @property {string} title
 * @property {Pupil[]} pupils
 * @property {{ text: string, names?: string, key?: string, button?: string }} strip
 * @property {{ text: string, token?: string }} [last]
 * @property {boolean} offersRoll
 * @property {RecordedCell} [cell] The cell that the press names.
 * @property {Question} [question]
 */
/** @typedef {{ title?: string, pupils?: undefined, question?: undefined, cell?: undefined }} Problem */
/** @typedef {{ status: number, page?: Lesson | Problem }} Answer The status is 0 if no answer came. */
/**
 * @typedef {object} Stop Why the first press is still here.
 * @property {Press} [press] The press, if the school has refused it. It then waits for the teacher.
 * @property {Question} [question]
 * @property {string} [problem]
 * @property {number} [status]
 * @property {RecordedCell} [recorded] What the school has in the refused press's cell.
 * @property {boolean} [isSignedOut]
 */

const patience = 10000;
const pause = 3000;

/**
 * Returns how the keys of a teacher's lessons begin in localStorage. The lesson's address follows.
 * @param {string} teacher
 */
export const storagePrefix = (teacher) => `presses ${teacher} `;

/**
 * @param {string} address
 * @param {Press} press
 * @returns {Promise<Answer>}
 */
async function post(address, press) {
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), patience);
  try {
    const body = new URLSearchParams(press.body);
    const answer = await fetch(address, { method: "POST", body, headers: { accept: "application/json" }, signal: stop.signal });
    return { status: answer.status, page: await answer.json() };
  } catch {
    return { status: 0 };
  } finally {
    clearTimeout(timer);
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
    return { press, question: page?.question, problem: page?.title, status, recorded: page?.cell };
  }
  return { isSignedOut: status === 401 && isSignedOut };
}

/** The presses of one lesson, the oldest first. */
export class PressQueue {
  /**
   * @param {{ teacher: string, address: string, title: string }} lesson
   * @param {() => void} onChange
   * @param {(lesson: Lesson, press: Press) => void} [onAnswer]
   */
  constructor({ teacher, address, title }, onChange, onAnswer) {
    this.key = storagePrefix(teacher) + address;
    this.address = address;
    this.title = title;
    this.onChange = onChange;
    this.onAnswer = onAnswer;
    /** @type {Press[]} */
    this.presses = [];
    /** @type {Stop | null} */
    this.stopped = null;
    /** Whether localStorage works. Without it the presses live as long as the page. */
    this.isKept = true;
    this.isSending = false;
    /**
     * The refused presses of whole cells, by token. They wait for the teacher while the others go on.
     * @type {Map<string, Stop>}
     */
    this.refusals = new Map();
    /**
     * The token of a press that is kept, but not to be sent yet.
     * @type {string | undefined}
     */
    this.held = undefined;
  }

  /** Sends now, and whenever the network or the reader comes back. */
  start() {
    addEventListener("online", () => this.send());
    document.addEventListener("visibilitychange", () => document.hidden || this.send());
    this.send();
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
    this.edit((all) => all.map((one) => (one.token === press.token ? { ...one, ...changes } : one)));
  }

  /** Goes on after the teacher has amended or dropped a refused press. */
  resume() {
    this.stopped = null;
    return this.send();
  }

  /** Returns the refusals that wait for the teacher. */
  refused() {
    return this.presses.flatMap(({ token }) =>
      this.refusals.get(token) ?? (this.stopped?.press?.token === token && !this.stopped.press.cell ? this.stopped : [])
    );
  }

  /**
   * Returns the press whose turn it is. A refused cell that was typed again is dropped.
   * @private
   */
  next() {
    const waiting = this.read();
    waiting.forEach((press, index) => {
      if (this.refusals.has(press.token) && waiting.slice(index + 1).some(({ cell }) => cell === press.cell)) this.drop(press);
    });
    const press = waiting.find(({ token }) => !this.refusals.has(token));
    return press?.token === this.held ? undefined : press;
  }

  async send() {
    if (this.isSending || (this.stopped?.press && !this.stopped.press.cell)) return;
    this.isSending = true;
    clearTimeout(this.retry);
    for (let press = this.next(); press; press = this.next()) {
      const answer = navigator.onLine ? await this.deliver(press) : { status: 0 };
      this.stopped = stopFor(press, answer);
      if (!this.stopped) this.drop(press);
      else if (!this.stopped.press) this.retry = setTimeout(() => this.send(), this.stopped.isSignedOut ? 20 * pause : pause);
      if (answer.page?.pupils) this.onAnswer?.(answer.page, press);
      if (this.stopped && !(this.stopped.press && press.cell)) break;
      // The teacher may have answered the question while this press was on its way.
      const { token, body } = press;
      if (this.stopped && this.read().some((one) => one.token === token && one.body === body)) this.refusals.set(token, this.stopped);
      this.onChange();
    }
    if (!this.next()) this.stopped = this.refused()[0] ?? null;
    this.isSending = false;
    this.onChange();
  }

  /**
   * Posts a press, and once more if the token had run out and could be renewed.
   * @private
   * @param {Press} press
   */
  async deliver(press) {
    this.amend(press, { mayHaveArrived: true });
    const answer = await post(this.address, press);
    const isRenewed = answer.status === 401 && await Promise.race([renew(0), new Promise((done) => setTimeout(done, patience))]);
    return isRenewed ? post(this.address, press) : answer;
  }
}
