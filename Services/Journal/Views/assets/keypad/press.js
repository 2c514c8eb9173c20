// Makes the press that is kept and sent out of a key and the lesson's form.

/**
 * @typedef {object} Press
 * @property {string} token By this the school knows a press that comes twice.
 * @property {string} body The form that is posted.
 * @property {string} same It is equal for two presses that mean the same.
 * @property {string[]} pupils The pupils beside whom the sign stands while the press waits.
 * @property {string} sign
 * @property {boolean} isFinal Whether the press cannot be undone.
 * @property {boolean} [mayHaveArrived]
 * @property {import("./queue.js").Stop} [refusal] Why the school has refused this cell, for the other tabs.
 * @property {string} [cell] The table's cell or the lesson's field whose whole text it sets. If refused, it holds up no other press.
 * @property {string} [text] What it leaves in that cell.
 * @property {string} [label] Names that cell on a page that lacks it, as after the pupil's move.
 */

/** @type {Record<string, string | undefined>} */
const signs = { absent: "н", here: "✓", back: "✓", late: "оп", erase: "×", undo: "↶", comment: "…" };

/**
 * The field in which a key names the pupils that it changes.
 * @type {Record<string, string | undefined>}
 */
const lists = { absent: "away", here: "unseen", late: "came" };
/** The keys that say that pupils are in the lesson. */
const sightings = ["present", "here", "back"];

/** @param {string} key */
export const needsPupil = (key) => !lists[key] && !["present", "undo"].includes(key);

/**
 * Returns whether a field of the form is sent with a key.
 * @param {string} name
 * @param {string} key
 * @param {string} pupil
 */
function isSent(name, key, pupil) {
  if (name.startsWith("was-")) return needsPupil(key) && name.endsWith(pupil);
  if (Object.values(lists).includes(name)) return name === lists[key === "present" ? "absent" : key];
  return { comment: key === "comment", shown: sightings.includes(key), pupil: needsPupil(key), press: false }[name] ?? true;
}

/**
 * Returns the presses that wait once a key has been pressed.
 * @param {Press[]} waiting
 * @param {string} key
 * @param {FormData} form
 * @param {string} token
 * @returns {Press[]}
 */
export function afterKey(waiting, key, form, token) {
  const newest = waiting.slice(-1).pop();
  // What has never left the telephone leaves no trace in the gradebook.
  if (key === "undo" && newest && !newest.mayHaveArrived) return waiting.slice(0, -1);
  const body = new URLSearchParams({ key, press: token });
  const pupil = String(form.get("pupil"));
  for (const [name, value] of form) {
    if (isSent(name, key, pupil)) body.append(name, name === "undone" && newest ? newest.token : String(value));
  }
  // An undo of a recorded press names no pupil, and may concern this one.
  const follows = waiting.some(({ pupils }) => !pupils.length || pupils.includes(pupil));
  if (needsPupil(key) && !follows) body.set("alone", "1");
  const same = [key, body.get("pupil"), body.get("work"), body.get("comment")].join();
  // The same press again comes from a finger that bounced.
  if (newest?.same === same) return waiting;
  const pupils = key === "undo" ? newest?.pupils ?? [] : body.getAll(lists[key] ?? "pupil");
  return [...waiting, { token, body: String(body), same, pupils, sign: signs[key] ?? key, isFinal: ["undo", "present"].includes(key) }];
}

/**
 * Returns a press that says it is meant for a lesson that has not begun.
 * @param {Press} press
 */
export const confirmedAhead = (press) => ({ ...press, body: press.body.replace(/(^|&)ahead=(?=&|$)/, "$1ahead=1") });
