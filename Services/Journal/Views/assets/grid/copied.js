// Finds the table's cells for what was copied from a spreadsheet: by the surnames if it has them, or else by position.

/** @typedef {{ row: number, right: number, text: string }} Placed */

const entryWord = /^((не)?зач([её]т|тено)?|оп|н[абп]|уп|осв|обр(азцовое)?|(не)?уд(овлетворительное)?)(?!\p{L})/iu;
/** A line of a list that has no columns: «3. Иванов Пётр 5». */
const listLine = /^(?:\d+[.)]?\s+)?(\p{L}.*?)\s+(\d.*|[нб]|оп|осв|[ун]\/[па]|(?:не)?зач)$/u;

/**
 * Returns whether a copied text is a name or a heading.
 * @param {string} text
 */
const isLabel = (text) => /^\p{L}\.? ?\p{L}/u.test(text) && !entryWord.test(text) && !/^[нб] /i.test(text);

/** @param {string} name */
const wordsOfName = (name) => name.toLowerCase().replaceAll("ё", "е").split(/[\s.,]+/).filter(Boolean);

/**
 * Returns whether a copied name, which may have initials or the surname last, fits a pupil's.
 * @param {string[]} copied
 * @param {string[]} listed
 */
function fits(copied, [surname, ...given]) {
  const others = copied.filter((_, place) => place !== copied.indexOf(surname));
  /** @type {(one: string, other: string) => boolean} */
  const abbreviates = (one, other) => one === other || (one.length === 1 && other.startsWith(one));
  return copied.includes(surname) &&
    given.every((word, place) => !others[place] || abbreviates(others[place], word) || abbreviates(word, others[place]));
}

/** @param {string[]} cells */
function readLine(cells) {
  const listed = cells.length === 1 && listLine.exec(cells[0]);
  if (listed && isLabel(listed[1])) return { name: listed[1], texts: [listed[2]] };
  const first = cells.findIndex(isLabel);
  const after = cells.findIndex((text, place) => place > first && !isLabel(text));
  const end = after < 0 ? cells.length : after;
  return first < 0 ? { name: "", texts: cells } : { name: cells.slice(first, end).join(" "), texts: cells.slice(end) };
}

/**
 * Returns the copied entries with their rows, and the lines that fit no pupil or several. Returns null for a single value.
 * @param {string} clipboard
 * @param {string[]} names The pupils' names by row, the surname first.
 * @param {number} start The row of the cursor.
 * @returns {{ placed: Placed[], strangers: string[] } | null}
 */
export function placeCopied(clipboard, names, start) {
  const copied = clipboard.trimEnd().split(/\r\n?|\n/).map((line) => line.split("\t").map((text) => text.trim()));
  if (copied.flat().length < 2) return null;
  const lines = copied.map(readLine);
  const isNamed = lines.some(({ name }) => name);
  const listed = names.map(wordsOfName);
  const rows = lines.map(({ name }, down) => {
    if (!isNamed) return start + down;
    const fitting = listed.flatMap((one, row) => (fits(wordsOfName(name), one) ? [row] : []));
    return fitting.length === 1 ? fitting[0] : -1;
  });
  /** @type {{ placed: Placed[], strangers: string[] }} */
  const found = { placed: [], strangers: [] };
  lines.forEach(({ name, texts }, down) => {
    const row = rows[down];
    if (row >= 0 && rows.indexOf(row) === rows.lastIndexOf(row)) {
      found.placed.push(...texts.map((text, right) => ({ row, right, text })).filter(({ text }) => text));
    } else if (texts.some(Boolean)) {
      found.strangers.push([name, ...texts].join(" ").trim());
    }
  });
  return found;
}
