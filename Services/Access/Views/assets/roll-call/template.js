// The elements and the words that roll-call/phone.mustache gives to the scripts.

import { find, wordsOf } from "../../../../../Shared/Web/Assets/elements.js";
import { missingOf } from "./roster.js";

/** @import { Labels, Person } from "./roster.js" */

/** @param {string} name An element's ID without `roll-`, which more of a selector may follow. */
export const part = (name) => find(document, `#roll-${name}`);
export const nameField = find(document, "#roll-name", HTMLInputElement);
export const words = wordsOf(part("call"));

/**
 * @param {string} text
 * @param {string | number} value
 */
export const filled = (text, value) => text.replace("%@", () => String(value));

/**
 * @param {Intl.DateTimeFormatOptions} options
 * @returns {(at: number) => string}
 */
const format = (options) => (at) => new Date(at).toLocaleString(document.documentElement.lang, { timeZone: words.zone, ...options });
export const dayOf = format({ day: "numeric", month: "long" });
export const timeOf = format({ hour: "numeric", minute: "2-digit" });

/** @type {Labels} */
export const labels = {
  typed: words.typed,
  notIn: words.notIn,
  notDue: words.notDue,
  began: words.began,
  left: (at) => filled(words.left, timeOf(at)),
};

/** @param {Person[]} people */
export function summary(people) {
  const missing = missingOf(people).length;
  if (missing) return filled(words.missing, missing);
  return people.some((one) => one.isOut) ? words.allOut : words.nobody;
}
