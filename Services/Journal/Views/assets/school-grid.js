// The whole school's timetable by keyboard: arrows go from cell to cell, Tab passes the grid in one step, and Esc lets a lesson go.
// Without this script every lesson is an ordinary link.
"use strict";
for (const grid of document.querySelectorAll(".school-grid")) {
  const stops = "td > a[href], td > button";
  const all = /** @type {HTMLElement[]} */ ([...grid.querySelectorAll(stops)]);
  const back = /** @type {HTMLElement | null} */ (document.querySelector("[data-grid-back]"));
  const named = all.find((one) => one.id && `#${one.id}` === location.hash);
  document.querySelector("[data-grid-keys]")?.removeAttribute("hidden");
  // While a lesson is chosen, the server has left only it and its free hours to Tab.
  if (!back) {
    let current = named ?? all[0];
    for (const one of all) one.tabIndex = one === current ? 0 : -1;
    grid.addEventListener("focusin", ({ target }) => {
      const one = all.find((stop) => stop === target);
      if (!one) return;
      current.tabIndex = -1;
      one.tabIndex = 0;
      current = one;
    });
  }
  named?.focus({ preventScroll: true });

  /**
   * Returns the next stop in the same row or column; nothing at the grid's edge.
   * @param {HTMLElement} from
   * @param {string} key
   */
  const next = (from, key) => {
    const cell = from.closest("td");
    const step = key === "ArrowDown" || key === "ArrowRight" ? 1 : -1;
    if (key === "ArrowUp" || key === "ArrowDown") {
      const table = from.closest("table");
      const column = all.filter((one) => one.closest("td")?.cellIndex === cell?.cellIndex && one.closest("table") === table);
      return column[column.indexOf(from) + step];
    }
    const firsts = [...from.closest("tr")?.querySelectorAll("td") ?? []].flatMap((one) => one.querySelector(stops) ?? []);
    return /** @type {HTMLElement | undefined} */ (firsts[firsts.findIndex((one) => one.parentElement === cell) + step]);
  };

  grid.addEventListener("keydown", (event) => {
    if (!(event instanceof KeyboardEvent) || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (event.key === "Escape") back?.click();
    const from = all.find((one) => one === event.target);
    if (!from || !event.key.startsWith("Arrow")) return;
    event.preventDefault();
    next(from, event.key)?.focus();
  });
}
