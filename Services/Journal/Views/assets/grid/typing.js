// The rules of typing down a column: which text is a whole entry, and which key goes on with the entry before.

/** «н» and «б» in the Latin layout, and the Latin letters that look or sound like them. The server reads longer words itself. */
const letters = new Map([..."нyhn"].map((key) => [key, "н"]));
for (const key of "б,<b") letters.set(key, "б");
const words = /^([нб.*•]|н[/\\]?[пg]|н\/[б,]|оп|jg|op|у[/\\]?п|e\/?g|зач|pfx|н(езач|tpfx))$/;

/**
 * Returns an entry in its usual spelling if it is whole, so that the next key belongs to the next pupil. Returns null otherwise.
 * @param {string} text
 * @param {boolean} givesOnes Whether «1» is a mark. Elsewhere it begins points, as in «17/20».
 */
export function wholeEntry(text, givesOnes) {
  const typed = text.toLowerCase().replaceAll("\\", "/");
  const mark = `[${givesOnes ? 1 : 2}-5][-+]?`;
  const entry = letters.get(typed) ?? typed;
  return words.test(entry) || new RegExp(`^(н )?${mark}([/>→]${mark})*$`).test(entry) ? entry : null;
}

/**
 * Returns what an entry becomes if the key typed after it belongs to it, or null if the key begins the next pupil's entry.
 * @param {string} entry
 * @param {string} key
 */
export function continued(entry, key) {
  // The Russian layout has «Ю» on the key of «>», and «\» where «/» needs Shift.
  const sign = key.replace(/^[–—−]$/, "-").replace(/^Ю$/, ">").replace("\\", "/").toLowerCase();
  const endings = /\d$/.test(entry) ? "-+/>06789" : /\d[-+]$/.test(entry) ? "/>" : entry === "н" ? "/пgеt" : /зач$/.test(entry) ? "её" : "";
  return sign.length === 1 && `${endings} `.includes(sign) ? entry + sign : null;
}

/**
 * Returns the entries of several pupils that have collected in one cell, or null while the text can still become points.
 * A mistyped «6» holds the cursor, because it may belong to «26/30». Without the slash each key was one pupil's.
 * @param {string} text
 */
export function collectedEntries(text) {
  const isRun = /^(1\d|[02-9])\d[-+\d]$/.test(text) || (/^\d+.$/.test(text) && letters.has(text.slice(-1).toLowerCase()));
  // A comma is «б» in the Latin layout, but also half a point.
  return isRun && !text.endsWith(",") ? text.match(/.[-+]?/g) : null;
}

/**
 * Returns a field's text as it is saved. A leading «=» only keeps the cursor in the cell, as in «=25/30».
 * @param {string} text
 */
export const tidied = (text) => text.replace(/^\s*=/, "").trim();

/**
 * Returns the cells that were copied from a spreadsheet, without the empty ones, or null if the text is a single value.
 * @param {string} clipboard
 */
export function copiedCells(clipboard) {
  const lines = clipboard.trimEnd().split(/\r\n?|\n/);
  const cells = lines.flatMap((line, down) => line.split("\t").map((text, right) => ({ down, right, text: text.trim() })));
  return cells.length < 2 ? null : cells.filter(({ text }) => text);
}

/**
 * Returns whether a copied text is a name or a heading, which would put every mark into the wrong cell.
 * @param {string} text
 */
export const isLabel = (text) => /^(?!(не)?зач)\p{L}{3}/iu.test(text);
