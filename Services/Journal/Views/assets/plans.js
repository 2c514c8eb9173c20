// Lesson plans: the key that takes a lesson's offer, a list that opens on the next topic, and a table pasted from Word.
"use strict";

{
  /** @type {HTMLElement | null} */
  const take = document.querySelector("button[name=plan]");
  if (take) {
    take.querySelector("kbd")?.toggleAttribute("hidden", !matchMedia("(pointer: fine)").matches);
    addEventListener("keydown", (event) => {
      if (event.key !== "F2" || event.repeat || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      take.click();
    });
  }

  /** @type {NodeListOf<HTMLElement>} */
  const currentRows = document.querySelectorAll(".plan-lines [aria-current]");
  for (const row of currentRows) {
    const list = row.closest(".plan-lines");
    if (list) list.scrollTop = row.offsetTop - list.clientHeight / 4;
  }

  /**
   * Word's plain text cannot tell a line break within a cell from the end of a row. Its HTML can, and says which cells are merged.
   * @param {Element} cell
   */
  const words = (cell) => {
    for (const end of cell.querySelectorAll("br, p, div, li")) end.after("\0");
    const text = cell.textContent.split("\0").map((line) => line.replace(/\s+/g, " ").trim()).filter(Boolean).join("\n");
    return /["\n]/.test(text) ? `"${text.replace(/"/g, '""')}"` : text;
  };
  /** @param {HTMLTableElement} table */
  const rowsOf = (table) => {
    /** @type {string[][]} */
    const rows = [...table.rows].map(() => []);
    [...table.rows].forEach((row, top) => {
      let left = 0;
      for (const cell of row.cells) {
        while (rows[top][left] !== undefined) left += 1;
        const text = words(cell);
        // The server reads an arrow as a part of the merged hours or number above it.
        const mark = /^\d+\s*(ч[а-я]*\.?)?$/i.test(text) ? "↑" : "";
        for (const covered of rows.slice(top, top + Math.max(1, cell.rowSpan))) {
          for (let column = left; column < left + cell.colSpan; column += 1) covered[column] = "";
          covered[left] = mark;
        }
        rows[top][left] = text;
      }
    });
    const width = Math.max(...rows.map((row) => row.length));
    return rows.map((row) => Array.from({ length: width }, (_, column) => row[column] || "").join("\t"));
  };

  /** @type {HTMLTextAreaElement | null} */
  const field = document.querySelector("form[data-table] textarea");
  field?.addEventListener("paste", (event) => {
    // The page's policy reports every style that is parsed, and Word gives one to each cell.
    const html = (event.clipboardData?.getData("text/html") || "")
      .replace(/<style[^]*?<\/style>/gi, "")
      .replace(/\sstyle=("[^"]*"|'[^']*')/gi, "");
    const { body } = new DOMParser().parseFromString(html, "text/html");
    if (!body.querySelector("table")) return;
    for (const unseen of body.querySelectorAll("script")) unseen.remove();
    /**
     * What stands between the tables stays, as rows of one cell.
     * @param {Node} node
     * @returns {string[]}
     */
    const lines = (node) => {
      if (node instanceof HTMLTableElement) return rowsOf(node);
      if (node instanceof Element && node.querySelector("table")) return [...node.childNodes].flatMap(lines);
      return node.nodeType === Node.COMMENT_NODE ? [] : [(node.textContent ?? "").replace(/\s+/g, " ").trim()].filter(Boolean);
    };
    event.preventDefault();
    field.setRangeText(`${lines(body).join("\n")}\n`, field.selectionStart, field.selectionEnd, "end");
  });
}
