// Reads a card's number as Kernel's CardNumber does. The function of a notation returns null for a text that it cannot read.

/** @typedef {{ value: bigint, mask: bigint }} CardNumber A card's bits, and which of them are known. */

/**
 * The bits that a decimal number of so many digits usually stands for.
 * @type {Record<number, bigint | undefined>}
 */
const usualBits = { 7: 24n, 8: 24n, 9: 32n, 10: 32n, 12: 40n, 13: 40n, 14: 40n };
/** @type {Record<number, bigint | undefined>} */
const rareBits = { 6: 24n, 8: 32n, 11: 40n, 12: 40n, 13: 40n };

/** @param {string} letters */
const isBytes = (letters) => /^[^-]{2}(-[^-]{2}){2,}$/.test(letters);

/** @param {string} bits */
const countOnes = (bits) => bits.replaceAll("0", "").length;

/**
 * Reads a number as the supply writes it, with «?» for an unknown digit.
 * @param {string} digits
 * @returns {CardNumber}
 */
export function fromHex(digits) {
  const known = digits.replace(/[^?]/g, "F");
  return { value: BigInt(`0x${digits.replaceAll("?", "0")}`), mask: BigInt(`0x${known.replaceAll("?", "0")}`) };
}

/**
 * @param {CardNumber} one
 * @param {CardNumber} other
 */
export function isSameCard(one, other) {
  const shared = one.mask & other.mask;
  return (one.value & shared) === (other.value & shared) && countOnes(shared.toString(2)) >= 24;
}

/** @param {string} letters */
function hexadecimal(letters) {
  const digits = letters.replaceAll(isBytes(letters) ? "-" : ":", "").replace(/^0X/, "");
  if (![6, 8, 10, 12, 14].includes(digits.length) || !/^[\dA-F?]+$/.test(digits)) return null;
  // The zero bytes before twelve digits only fill up the field.
  return fromHex(digits.length === 12 ? digits.replace(/^(00){1,3}/, "") : digits);
}

/**
 * @param {string} letters
 * @param {bigint | undefined} bits
 */
function decimal(letters, bits) {
  if (!bits || !/^\d+$/.test(letters) || BigInt(letters) >= 1n << bits) return null;
  return { value: BigInt(letters), mask: (1n << bits) - 1n };
}

/**
 * Reads a series and a number, such as «041,14698».
 * @param {string} letters
 * @param {bigint} seriesBits
 */
function pair(letters, seriesBits, shift = 16n) {
  const parts = letters.split(/[,./-]/).filter(Boolean);
  if (parts.length !== 2) return null;
  const high = decimal(parts[0], seriesBits);
  const low = decimal(parts[1], 16n);
  return high && low && { value: (high.value << shift) | low.value, mask: (high.mask << shift) | low.mask };
}

/**
 * Reads a Wiegand frame, whose first half has even parity and whose second half has odd parity.
 * @param {string} bits
 */
function frame(bits) {
  const half = bits.length / 2;
  if (countOnes(bits.slice(0, half)) % 2 || countOnes(bits.slice(half)) % 2 === 0) return null;
  return { value: BigInt(`0b${bits.slice(1, -1)}`), mask: (1n << BigInt(bits.length - 2)) - 1n };
}

/** @param {string} letters */
function packedFrame(letters) {
  const length = /^[\dA-F]+$/.test(letters) && { 8: 26, 10: 34 }[letters.length];
  return length ? frame(BigInt(`0x${letters}`).toString(2).padStart(letters.length * 4, "0").slice(0, length)) : null;
}

/** @param {string} letters */
function usualReading(letters) {
  // The text may be both numbers that are printed on a card, side by side.
  const long = letters.length === 19 && decimal(letters.slice(0, 10), 32n);
  const short = long && pair(letters.slice(10), 8n);
  if (short && isSameCard(long, short)) return long;
  const separator = isBytes(letters) ? -1 : letters.search(/[,./-]/);
  if (separator >= 0) return pair(letters, separator <= 3 ? 8n : 16n);
  if (/^([01]{26}|[01]{34})$/.test(letters)) return frame(letters);
  const isHex = /\D|^0\d{11}$/.test(letters) || (letters.length === 10 && letters > "4294967295");
  const bits = usualBits[letters.length];
  return bits && !isHex ? decimal(letters, bits) : hexadecimal(letters);
}

/** @type {(text: string, from: string, to: string) => string} */
export const translate = (text, from, to) => [...text].map((sign) => to[from.indexOf(sign)] ?? sign).join("");

/** @param {string} text */
export const normalize = (text) => text.toUpperCase().replace(/\s/g, "").replace(/^[№#]+/, "");

/**
 * Cyrillic letters are look-alikes, or the keys of a reader in the Russian layout; «А», «В» and «С» alone can be both.
 * @param {string} text
 */
function spellings(text) {
  const typed = normalize(text).replace(/[‐‑‒–—−]/g, "-");
  const byLook = translate(typed, "АВСЕ", "ABCE");
  const byKey = translate(typed, "ФИСВУАЧЖБЮ", "ABCDEFX:,.");
  if (/[ЕA-Z]/.test(typed)) return [byLook];
  return /[ФИУЧЖБЮ]/.test(typed) ? [byKey] : [byLook, byKey];
}

/** @param {(CardNumber | null)[]} numbers */
const nonZero = (numbers) => numbers.flatMap((one) => (one?.value ? [one] : []));

/**
 * Returns the usual readings of a text, and then those that are tried when these find nothing.
 * @param {string} text
 * @returns {CardNumber[][]}
 */
export function readings(text) {
  const [letters] = spellings(text);
  const bare = [hexadecimal(letters), decimal(letters, rareBits[letters.length])];
  // No custom says whether six or twelve digits are decimal.
  if (/^(\d{6}|\d{12})$/.test(letters)) return [nonZero(bare)];
  const usual = nonZero(spellings(text).map(usualReading));
  const [, series, rest] = text.match(/^[\s№#]*(\d{3}|\d{5})\s+(\d{5})\s*$/) ?? [];
  const spaced = series ? pair(`${series},${rest}`, series.length === 3 ? 8n : 16n) : null;
  const wide = usual.length ? null : pair(letters, 16n);
  return [usual, nonZero([...bare, pair(letters, 8n, 32n), pair(letters, 8n, 24n), packedFrame(letters), wide, spaced])];
}
