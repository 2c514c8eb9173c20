// The department's first page: moves the columns of other services' fragments into the table of schools.
"use strict";
{
  const schools = /** @type {HTMLTableElement} */ (document.querySelector("[data-schools]"));
  /** @param {HTMLTableRowElement} row */
  const keyOf = (row) => row.dataset.row ?? row.parentElement?.tagName;
  const places = [...document.querySelectorAll(".town-notes > [data-fragment]")];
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
    }
  };
  for (const place of places) new MutationObserver(take).observe(place, { childList: true });
  take();
}
