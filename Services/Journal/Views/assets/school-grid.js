// The whole school's timetable by keyboard: arrows go from cell to cell, Tab passes the grid in one step, and Esc lets a lesson go.
// It also keeps a chosen lesson in sight, and fits each sheet to its page.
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

  // The browser scrolls a named lesson to the top of the window, which hides the columns' titles and what is said above the grid.
  const frame = grid.closest(".grid-frame, section");
  const reveal = () => {
    if (!named || !frame || !(grid instanceof HTMLElement)) return;
    grid.style.setProperty("--above", `${grid.getBoundingClientRect().top - frame.getBoundingClientRect().top}px`);
    const [box, lesson] = [grid.getBoundingClientRect(), named.getBoundingClientRect()];
    grid.scrollBy(lesson.left - box.left - (box.width - lesson.width) / 2, lesson.top - box.top - (box.height - lesson.height) / 2);
    frame.scrollIntoView();
  };
  reveal();
  addEventListener("load", reveal, { once: true });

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

// Each sheet gets the largest type with which it fits one page. One that is too long even in the smallest type keeps the usual one.
document.fonts.ready.then(() => {
  for (const sheet of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".school-grid.paper table"))) {
    // The page's height in millimetres, without its margins, the line with the date and a reserve for the printer's rounding.
    const [height, usual] = sheet.closest("[data-paper=a3]") ? [388, 9] : [267, 7.5];
    // A wide column allows a larger type: a subject's longest word needs three millimetres for each point.
    const column = /** @type {HTMLElement | null} */ (sheet.querySelector("tbody td"))?.offsetWidth ?? 0;
    let size = Math.max(usual, Math.min(12, Math.floor(column * 25.4 / 96 / 3)));
    for (; size >= 6; size -= .5) {
      sheet.style.setProperty("--type", `${size}pt`);
      if (sheet.offsetHeight <= height * 96 / 25.4) break;
    }
    if (size < 6) sheet.style.removeProperty("--type");
  }
});
