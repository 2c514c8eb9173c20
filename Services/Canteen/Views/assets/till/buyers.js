// Finds a buyer in the supply by a card, an account's number, a pupil's code or a name.

/** @import { Buyer } from "./offline-copy.js" */
import { fromHex, isSameCard, normalize, readings, translate } from "./card-number.js";

/** @param {string} text */
const fold = (text) => text.toLowerCase().replaceAll("ё", "е");

/**
 * Returns everybody who has a card that the text fits.
 * @param {Buyer[]} buyers
 * @param {string} text
 */
function cardHolders(buyers, text) {
  for (const numbers of readings(text)) {
    /** @param {string[]} cards */
    const fits = (cards = []) => numbers.some((one) => cards.some((card) => isSameCard(fromHex(card), one)));
    const found = buyers.filter((buyer) => fits(buyer.cards) || fits(buyer.blockedCards));
    if (found.length) return found.map((buyer) => ({ buyer, isBlocked: !fits(buyer.cards) }));
  }
  return [];
}

/**
 * An account's digits may be grouped in any way. A pupil's code is read as Kernel's RussianTyping reads it: as typed, by the keys of
 * the Russian layout, and by look-alikes.
 * @param {Buyer[]} buyers
 * @param {string} text
 */
function byNumber(buyers, text) {
  const code = normalize(text);
  const meant = [
    text.replace(/[\s№#.‐‑‒–—−-]/g, ""),
    code,
    translate(code, "ЙЦУКЕНГШЩЗФЫВАПРОЛДЯЧСМИТЬ", "QWERTYUIOPASDFGHJKLZXCVBNM"),
    translate(code, "АВЕКМНОРСТУХ", "ABEKMHOPCTYX"),
  ];
  return buyers.filter((buyer) => buyer.numbers.some((one) => meant.includes(one)));
}

/**
 * @param {Buyer[]} buyers
 * @param {string} text
 */
function byName(buyers, text) {
  const parts = fold(text).trim().split(/\s+/);
  if (parts[0].length < 2) return [];
  return buyers.filter((buyer) => {
    if (buyer.numbers.some((one) => fold(one) === parts[0])) return true;
    const names = fold(buyer.name).split(" ");
    return !buyer.isStaff && parts.every((part) => names.some((name) => name.startsWith(part)));
  });
}

/**
 * @param {Buyer[]} buyers
 * @param {string} text
 * @returns {{ found: Buyer[], isCard?: boolean, blocked?: Buyer }} Whom the text may mean, or whose blocked card it is.
 */
export function findBuyers(buyers, text) {
  const holders = cardHolders(buyers, text);
  if (holders.length > 1) return { found: holders.map((one) => one.buyer), isCard: true };
  const [holder] = holders;
  if (holder?.isBlocked) return { found: [], blocked: holder.buyer };
  const owners = byNumber(buyers, text);
  // Ten digits may be one pupil's card and another's account.
  if (holder) return { found: [...new Set([holder.buyer, ...owners])], isCard: true };
  return { found: owners.length ? owners : byName(buyers, text) };
}
