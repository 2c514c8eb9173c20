// The rules of the table that need no page: what a typed text means, when quick entry moves on, and where shifted and pasted texts go.

/** Signs as they are typed in the Latin layout, or in Latin letters that look or sound like them. The server reads the rarer ones. */
const latinSigns = new Map(Object.entries({ y: "н", h: "н", n: "н", ",": "б", "<": "б", b: "б", "y,": "нб", jg: "оп", "e/g": "у/п" }));
const leadingSign = /^(н\/?[бп]|у\/?п|[нб]|оп(?: (?:[6-9]|\d\d))?)(?: |$)/i;

/**
 * Splits a cell's text into its sign of absence or lateness, and the mark with all that follows it.
 * @param {string} text
 */
export function partsOf(text) {
  const [whole = "", sign = ""] = leadingSign.exec(text) ?? [];
  return { sign, mark: text.slice(whole.length) };
}

/**
 * Returns the text of a cell in a column of points with its number written out. `WorkPoints.spelled` has the same rule.
 * @param {string} text
 * @param {number} maximum
 */
function spelledPoints(text, maximum) {
  const { sign, mark } = partsOf(text);
  if (/^оп/i.test(sign) || !/^\d+(?! \S+ из( |$))( |$)/.test(mark)) return text;
  return `${sign} ${mark.replace(/^\d+/, `$&/${maximum}${maximum < 10 ? "б" : ""}`)}`.trim();
}

/**
 * Returns what a text typed into a lesson's cell is saved as. A leading «=» keeps a number from being read as points.
 * @param {string} typed
 * @param {string} before The text that it replaces, whose absence a mark keeps (MK-3).
 * @param {number} [maximum] The most points, if the column takes points.
 */
export function entryOf(typed, before, maximum) {
  const plain = typed.replace(/^\s*=/, "").replace(/\s+/g, " ").trim();
  // The Russian layout has «.» on the key of «/», and «\» where «/» needs Shift.
  const read = latinSigns.get(plain.toLowerCase()) ?? plain.replace(/^(\d+)[.\\](\d{2,3})(?= |$)/, "$1/$2");
  const text = maximum && !typed.trim().startsWith("=") ? spelledPoints(read, maximum) : read;
  const isMark = /^([1-5](?!\d)|\d+\/\d|(не)?зач|(yt)?pfx|[.*•])/i.test(text);
  return isMark ? `${partsOf(before).sign} ${text}`.trim() : text;
}

/**
 * Returns whether quick entry moves on after a text: a single mark or «н».
 * @param {string} text
 * @param {string} marks The digits that are marks in this column.
 */
export function isWhole(text, marks) {
  const [, digit] = /^(?:[нб] |[ун]\/п )?(\d)[-+]?$/i.exec(text) ?? [];
  return digit ? marks.includes(digit) : (latinSigns.get(text.toLowerCase()) ?? text.toLowerCase()) === "н";
}

/**
 * Returns what an entry becomes if the key typed after quick entry has moved on belongs to it, or null if it begins the next entry.
 * @param {string} entry
 * @param {string} key
 */
export function continued(entry, key) {
  // The Russian layout has «Ю» on the key of «>».
  const sign = key.replace(/^[–—−]$/, "-").replace(/^Ю$/, ">").replace(/^[.\\]$/, "/").toLowerCase();
  const endings = /\d$/.test(entry) ? "-+/>,06789" : /\d[-+]$/.test(entry) ? "/>" : "/бп,gеt";
  if (sign.length !== 1 || !`${endings} `.includes(sign)) return null;
  return entry + (entry === "н" ? { ",": "б", g: "п" }[sign] ?? sign : sign);
}

/**
 * Returns a column's texts once those from a row on have moved by one row, or null if an entry would be lost.
 * @param {string[]} texts
 * @param {number} from
 * @param {1 | -1} step
 * @param {boolean} movesSigns Whether absences move too, or stay with their pupils.
 */
export function shifted(texts, from, step, movesSigns) {
  const parts = texts.map((text) => (movesSigns ? { sign: "", mark: text } : partsOf(text)));
  const lost = step > 0 ? parts[parts.length - 1] : parts[from - 1] ?? parts[0];
  if (lost.mark) return null;
  return parts.map(({ sign, mark }, row) => {
    const source = row - step;
    const moved = source >= from ? parts[source]?.mark ?? "" : row >= from ? "" : mark;
    return `${sign} ${moved}`.trim();
  });
}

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
 * Finds the rows for cells copied from a spreadsheet: by their surnames if they have any, or else by position.
 * Also returns the lines that fit no pupil or several. Returns null for a single value.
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
