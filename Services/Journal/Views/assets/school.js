// The head's first page: counts what waits for a decision once Notifier's lines have come, and hides the block when nothing does.
"use strict";
{
  const block = /** @type {HTMLElement} */ (document.querySelector("[data-decisions]"));
  const count = /** @type {HTMLElement} */ (block.querySelector(".n"));
  const fragment = /** @type {HTMLElement} */ (block.querySelector("[data-fragment]"));
  const show = () => {
    const lines = block.querySelectorAll("li").length;
    const isWhole = !block.querySelector(".unloaded");
    count.textContent = String(lines);
    count.hidden = !isWhole;
    block.hidden = isWhole && !lines;
  };
  new MutationObserver(show).observe(fragment, { childList: true });
  show();
  // A figure that is followed by a <template data-decision> waits for the reader: it becomes a line of the decisions.
  const figures = document.querySelector(".figures");
  const take = () => {
    /** @type {Iterable<HTMLTemplateElement>} */
    const lines = figures?.querySelectorAll("template[data-decision]") ?? [];
    for (const line of lines) {
      fragment.before(line.content);
      line.previousElementSibling?.remove();
      line.remove();
      show();
    }
  };
  if (figures) {
    new MutationObserver(take).observe(figures, { childList: true, subtree: true });
    take();
  }
}
