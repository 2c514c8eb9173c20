// The head's first page: counts what waits for a decision once Notifier's lines have come, and hides the block when nothing does.
"use strict";
{
  const block = document.querySelector("[data-decisions]"), count = block.querySelector(".n");
  const show = () => {
    const lines = block.querySelectorAll("li").length, isWhole = !block.querySelector(".unloaded");
    count.textContent = lines;
    count.hidden = !isWhole;
    block.hidden = isWhole && !lines;
  };
  new MutationObserver(show).observe(block.querySelector("[data-fragment]"), { childList: true });
  show();
  // A figure that is followed by a <template data-decision> waits for the reader: it becomes a line of the decisions.
  const figures = document.querySelector(".figures");
  const take = () => {
    for (const line of figures.querySelectorAll("template[data-decision]")) {
      block.querySelector("[data-fragment]").before(line.content);
      line.previousElementSibling.remove();
      line.remove();
      show();
    }
  };
  if (figures) {
    new MutationObserver(take).observe(figures, { childList: true, subtree: true });
    take();
  }
}
