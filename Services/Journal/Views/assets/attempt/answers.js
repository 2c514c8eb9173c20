// Each answer is sent as soon as it is given. What the school does not have yet stays on this device, so that neither a reload nor a lost
// connection takes anything.

import { ask, finish, isOver } from "./school.js";

/** @typedef {"kept" | "saving" | "away"} State */

/** @param {string} address */
export const storageKey = (address) => `answers ${address}`;

export class Answers {
  /**
   * @param {string} address
   * @param {(state: State) => void} onState
   * @param {() => void} onSaved
   */
  constructor(address, onState, onSaved) {
    this.address = address;
    this.onState = onState;
    this.onSaved = onSaved;
    this.isSending = false;
    this.device = remembered("device") || crypto.randomUUID();
    remembered("device", this.device);
    /**
     * The answers, by question, that were given here and have not reached the school.
     * @type {Record<string, string[]>}
     */
    this.waiting = {};
    try {
      this.waiting = JSON.parse(remembered(storageKey(address)) ?? "null") || {};
    } catch {
      // What is stored cannot be read.
    }
  }

  get isWaiting() {
    return Object.keys(this.waiting).length > 0;
  }

  /**
   * @param {string} question
   * @param {string[]} answer
   */
  give(question, answer) {
    this.waiting[question] = answer;
    this.store();
  }

  /** @private */
  store() {
    remembered(storageKey(this.address), JSON.stringify(this.waiting));
    keepStorage();
    this.onState(this.isWaiting ? "saving" : "kept");
  }

  /** @param {number} milliseconds */
  sendAfter(milliseconds) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.send(), milliseconds);
  }

  async send() {
    if (this.isSending || isOver || !this.isWaiting) return;
    this.isSending = true;
    const sent = Object.entries(this.waiting);
    const body = new URLSearchParams({ device: this.device, step: String(Date.now()) });
    for (const [question, answer] of sent) {
      body.append("shown", question);
      for (const value of answer) body.append(`answer-${question}`, value);
    }
    const { ok, status } = await ask(this.address, { method: "POST", body }).catch(() => Response.error());
    this.isSending = false;
    if (status === 409 || status === 404) return finish();
    if (ok) {
      for (const [question, answer] of sent) if (this.waiting[question] === answer) delete this.waiting[question];
      this.store();
      this.onSaved();
    } else {
      this.onState("away");
    }
    if (this.isWaiting) this.sendAfter(3000);
  }
}
