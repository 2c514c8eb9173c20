// The department's first page: moves the columns of other services' fragments into the table of schools,
// and their files' links beside its own.
"use strict";
{
  const schools = /** @type {HTMLTableElement} */ (document.querySelector("[data-schools]"));
  /** @param {HTMLTableRowElement} row */
  const keyOf = (row) => row.dataset.row ?? row.parentElement?.tagName;
  const places = [...document.querySelectorAll(".town-notes > [data-fragment]")];
  const files = /** @type {HTMLElement} */ (document.querySelector("[data-files]"));
  const take = () => {
    for (const [order, place] of places.entries()) {
      const table = /** @type {HTMLTableElement | null} */ (place.querySelector("table[data-by-school]"));
      if (!table) continue;
      const width = table.rows[0].cells.length - 1;
      const theirs = new Map([...table.rows].map((row) => [keyOf(row), [...row.cells].slice(1)]));
      for (const row of schools.rows) {
        // A service that has not heard of a school yet has no row for it.
        const cells = theirs.get(keyOf(row)) ??
          [Object.assign(document.createElement("td"), { colSpan: width, className: "a", textContent: schools.dataset.unknown })];
        for (const old of row.querySelectorAll(`[data-from="${order}"]`)) old.remove();
        // The columns keep the order of the fragments, whichever answers first.
        const next = [...row.cells].find((cell) => Number(cell.dataset.from) > order) ?? null;
        for (const cell of cells) {
          cell.dataset.from = String(order);
          row.insertBefore(cell, next);
        }
      }
      table.remove();
      const link = /** @type {HTMLElement | null} */ (place.querySelector("a[data-file]"));
      if (!link) continue;
      files.querySelector(`[data-file="${order}"]`)?.remove();
      link.className = "btn";
      link.dataset.file = String(order);
      files.insertBefore(link, files.querySelector(`[data-file="${order + 1}"]`));
    }
    // A phone shows each school as a list, in which a figure needs its column's title.
    const titles = [...schools.rows[0].cells].map((cell) => cell.textContent ?? "");
    for (const row of schools.rows) {
      let column = 0;
      for (const cell of row.cells) {
        cell.dataset.title = titles[column];
        column += cell.colSpan;
      }
    }
  };
  for (const place of places) new MutationObserver(take).observe(place, { childList: true });
  take();
}
