// Shows how much time is left by the school's clock. The teacher may change it, so the school is asked now and then, and at the end.

import { ask, finish, isOver } from "./school.js";

/**
 * Returns the attempt as the school has it, or undefined if it has to be asked for again.
 * @param {string} address
 * @returns {Promise<{ isOpen: boolean, until: string, left?: number } | undefined>}
 */
function fetchAttempt(address) {
  return ask(address, { cache: "no-store" }).then((answer) => (answer.ok ? answer.json() : undefined)).catch(() => undefined);
}

/**
 * @param {HTMLElement} clock
 * @param {string} address
 * @param {() => void} onNearlyOver
 */
export function startClock(clock, address, onNearlyOver) {
  /** @type {number | null} */
  let end = null;
  let shown = -1;

  function tick() {
    if (end === null) return;
    const seconds = Math.max(0, Math.ceil((end - performance.now()) / 1000));
    if (seconds === shown) return;
    shown = seconds;
    clock.textContent = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
    if (seconds === 10) onNearlyOver();
    if (!seconds) askTime();
  }

  /** @param {number} [seconds] */
  function setLeft(seconds) {
    end = seconds ? performance.now() + 1000 * seconds : null;
    clock.parentElement?.toggleAttribute("hidden", !seconds);
    tick();
  }

  async function askTime() {
    const attempt = !isOver && navigator.onLine && await fetchAttempt(address);
    if (!attempt) return;
    if (!attempt.isOpen) return finish();
    document.querySelector("[data-until]")?.replaceChildren(attempt.until);
    setLeft(attempt.left);
  }

  setLeft(Number(clock.dataset.left));
  setInterval(tick, 1000);
  setInterval(askTime, 20000);
  addEventListener("online", askTime);
  document.addEventListener("visibilitychange", () => document.hidden || askTime());
}
