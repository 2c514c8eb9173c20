// The cashier's keys: arrows and minus on the tiles, F2 for cash, Ctrl and Enter to pay, Escape for the next child.

/** @import { Till } from "./turns.js" */
import { findAll, findOptional } from "../dom.js";
import { cashField, cashGiven } from "./bill-view.js";

/**
 * Returns the tile to which an arrow leads; up and down lead to the nearest tile of the next row.
 * @param {HTMLElement[]} tiles
 * @param {HTMLElement} from
 * @param {string} key
 * @returns {HTMLElement | undefined}
 */
function neighbour(tiles, from, key) {
  if (key === "ArrowRight") return tiles[tiles.indexOf(from) + 1];
  if (key === "ArrowLeft") return tiles[tiles.indexOf(from) - 1];
  if (key !== "ArrowDown" && key !== "ArrowUp") return undefined;
  const here = from.getBoundingClientRect();
  /** @param {DOMRect} box */
  const distance = (box) => Math.abs(box.top - here.top) * 10 + Math.abs(box.left - here.left);
  return tiles.map((tile) => ({ tile, box: tile.getBoundingClientRect() }))
    .filter(({ box }) => (key === "ArrowDown" ? box.top > here.bottom - 4 : box.bottom < here.top + 4))
    .sort((a, b) => distance(a.box) - distance(b.box))[0]?.tile;
}

/**
 * @param {KeyboardEvent} event
 * @param {Till} till
 */
function handleTileKey(event, till) {
  // The arrows skip the tiles that are folded away.
  const tiles = findAll(till.root, ".tile:enabled").filter((tile) => tile.checkVisibility?.() ?? true);
  const tile = tiles.find((one) => one === event.target);
  if (!tile) return;
  if (["-", "Delete", "Backspace"].includes(event.key)) return till.removeOne(tile);
  const next = neighbour(tiles, tile, event.key);
  if (!next) return;
  event.preventDefault();
  next.focus();
}

/**
 * @param {KeyboardEvent} event
 * @param {Till} till
 */
export function handleKey(event, till) {
  const { key, target } = event;
  const form = findOptional(till.root, ".bill:not([hidden])");
  /** @param {string} selector */
  const press = (selector) => {
    event.preventDefault();
    findOptional(till.root, selector)?.click();
  };
  if (key === "F2") return form ? cashField(form).focus() : press("[data-guest]");
  if (!form || (target instanceof Element && target.closest(".help"))) return;
  if (key === "Escape") return till.dropBill();
  const isInCashField = target === cashField(form);
  if (key !== "Enter" || !(event.ctrlKey || isInCashField)) return handleTileKey(event, till);
  const isCash = isInCashField || cashGiven(form) !== null;
  press(isCash && form.querySelector("[data-cash]:not([hidden])") ? "[data-cash]" : ".pay");
}
