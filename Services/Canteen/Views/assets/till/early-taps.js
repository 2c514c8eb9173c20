// The tiles are drawn before the till's modules have run. This script runs first, holds the taps of that moment, and repeats them after.
"use strict";
{
  /** @type {HTMLElement[]} */
  const tapped = [];
  /** @param {MouseEvent} event */
  const hold = (event) => {
    const tile = event.target instanceof Element && event.target.closest("[data-add]");
    if (!(tile instanceof HTMLElement)) return;
    event.stopPropagation();
    tapped.push(tile);
  };
  addEventListener("click", hold, true);
  addEventListener("DOMContentLoaded", () => {
    removeEventListener("click", hold, true);
    for (const tile of tapped) tile.click();
  });
}
