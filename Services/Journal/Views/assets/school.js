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
}
