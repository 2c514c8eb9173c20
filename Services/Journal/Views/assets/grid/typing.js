// The rules of the table that need no page: what a typed text means, when quick entry moves on, and where shifted and pasted texts go.

/** Signs as they are typed in the Latin layout, or in Latin letters that look or sound like them. The server reads the rarer ones. */
const latinSigns = new Map(Object.entries({ y: "н", h: "н", n: "н", ",": "б", "<": "б", b: "б", "y,": "нб", jg: "оп", "e/g": "у/п" }));
const leadingSign = /^(н\/?[бп]|у\/?п|[нб]|оп(?: \d\d? мин| [6-9]| \d\d)?),?(?: |$)/i;
const leadingMark = /^(\d+\/\d+б?|[1-5][-+−]?([/→>][1-5][-+−]?)*|(не)?зач)( |$)/;

/**
 * Splits a cell's text into its sign of absence or lateness, and the mark with all that follows it.
 * @param {string} text
 */
export function partsOf(text) {
  const [whole = "", sign = ""] = leadingSign.exec(text) ?? [];
  return { sign, mark: text.slice(whole.length) };
}

/**
 * Joins a sign and a mark. After a bare «оп» a comma says that the number is no minutes, as `TypedLateness` reads it.
 * @param {string} sign
 * @param {string} mark
 */
const joined = (sign, mark) => `${sign}${/^оп$/i.test(sign) && /^[1-5]( |$)/.test(mark) ? "," : ""} ${mark}`.trim();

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
 * @param {string} before The text that it replaces, whose absence a mark keeps, and whose mark an absence keeps (MK-3).
 * @param {number} [maximum] The most points, if the column takes points.
 */
export function entryOf(typed, before, maximum) {
  const plain = typed.replace(/^\s*=/, "").replace(/\s+/g, " ").trim();
  // The Russian layout has «.» on the key of «/», and «\» where «/» needs Shift.
  const read = latinSigns.get(plain.toLowerCase()) ?? plain.replace(/^(\d+)[.\\](\d{2,3})(?= |$)/, "$1/$2");
  const slashed = read.replace(/^(\D+ )?(\d+) из (\d+)(?= |$)/, (whole, sign = "", reached, most) => {
    return maximum || reached > 5 ? `${sign}${reached}/${most}${most < 10 ? "б" : ""}` : whole;
  });
  const text = maximum && !typed.trim().startsWith("=") ? spelledPoints(slashed, maximum) : slashed;
  const { mark } = partsOf(before);
  if (text && !partsOf(text).mark && leadingMark.test(mark)) return joined(text, mark);
  const isMark = /^([1-5](?!\d)|\d+\/\d|(не)?зач|(yt)?pfx|[.*•])/i.test(text);
  return isMark ? joined(partsOf(before).sign, text) : text;
}

/**
 * Returns the parts of a saved text such as «5 23 из 25», or null if it has no points.
 * @param {string} text
 */
export function pointsOf(text) {
  const [, mark, reached, maximum] = /^((?:\S+ )?[1-5]) (\d+) из (\d+)/.exec(text) ?? [];
  return mark ? { mark, points: `${reached}/${maximum}`, maximum: Number(maximum), isBad: /[12]$/.test(mark) } : null;
}

/**
 * Returns whether a text is a number that the school will refuse, such as «7» or «5,4».
 * @param {string} text
 */
export const isMistyped = (text) => /^(\d+[,б]\d+|[06-9]|\d\d+)$/.test(partsOf(text).mark);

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
 * Returns the points that quick entry has split over two pupils, as «23/25» into «2» and «3/25», or null if the texts are not such.
 * @param {string} first
 * @param {string} second
 */
export function rejoined(first, second) {
  const [, tens] = /(?:^| )(\d)$/.exec(first) ?? [];
  const [, ones, maximum] = /^(\d)[/.\\](\d{2,3})$/.exec(partsOf(second).mark) ?? [];
  return tens && ones && Number(tens + ones) <= Number(maximum) ? `${first}${ones}/${maximum}` : null;
}

/** @typedef {{ from: number, to: number }} Rows */

/**
 * Returns the run of rows typed down a column, once another row is typed. It never spans a mark that was there before.
 * @param {Rows | undefined} run
 * @param {string[]} texts
 * @param {number} row
 * @returns {Rows}
 */
export function runWith(run, texts, row) {
  const isApart = !run || row < run.from || texts.slice(run.to + 1, row).some((text) => partsOf(text).mark);
  return isApart ? { from: row, to: row } : { from: run.from, to: Math.max(run.to, row) };
}

/**
 * Returns the rows that a shift moves: the run just typed, or its rest if the cursor is inside it, or else all from the cursor on.
 * @param {Rows | undefined} run
 * @param {string[]} texts
 * @param {number} cursor
 * @returns {Rows}
 */
export function rowsToShift(run, texts, cursor) {
  const isApart = !run || cursor < run.from || (cursor > run.to + 1 && partsOf(texts[cursor]).mark);
  return isApart ? { from: cursor, to: texts.length - 1 } : { from: cursor < run.to ? cursor : run.from, to: run.to };
}

/**
 * Returns a column's texts once some rows have moved by one row, or null if an entry would be lost.
 * @param {string[]} texts
 * @param {Rows} rows
 * @param {1 | -1} step
 * @param {boolean} movesSigns Whether absences move too, or stay with their pupils.
 */
export function shifted(texts, { from, to }, step, movesSigns) {
  const parts = texts.map(partsOf).map(({ sign, mark }) => (movesSigns ? { sign: "", mark: joined(sign, mark) } : { sign, mark }));
  const lost = step > 0 ? parts[to + 1] ?? parts[to] : parts[from - 1] ?? parts[0];
  if (lost.mark) return null;
  return parts.map(({ sign, mark }, row) => {
    const source = row - step;
    const moved = source >= from && source <= to ? parts[source].mark : row >= from && row <= to ? "" : mark;
    return joined(sign, moved);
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

/**
 * Of copied columns with both points and marks, keeps the only one of the kind that the table's column takes.
 * @param {Placed[]} placed
 * @param {boolean} takesPoints
 */
export function ofOneKind(placed, takesPoints) {
  const ofPoints = new Set(placed.filter(({ text }) => /^([06-9]|\d\d+)([,.]\d+)?%?$/.test(text)).map(({ right }) => right));
  const kept = placed.filter(({ right }) => ofPoints.has(right) === takesPoints);
  return ofPoints.size && new Set(kept.map(({ right }) => right)).size === 1 ? kept.map((one) => ({ ...one, right: 0 })) : placed;
}
