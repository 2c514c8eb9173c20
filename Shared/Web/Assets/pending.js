// [data-pending]: shows the notices of several services as one counted list, and folds those that would push the page's answer down.
"use strict";
{
  const block = /** @type {HTMLElement} */ (document.querySelector("[data-pending]"));
  const [header, count, button] = ["header", "header .n", "header button"]
    .map((selector) => /** @type {HTMLElement} */ (block.querySelector(selector)));
  // On a wide screen the head's list stands beside the answer, and has room for more lines.
  const isBeside = block.dataset.pending === "beside";
  const wide = matchMedia("(min-width: 64rem)");
  let isOpen = false;
  const show = () => {
    // Notifier folds its own lines; here one button unfolds those of all services.
    for (const fold of block.querySelectorAll("[data-fragment] details")) {
      const row = fold.closest("li");
      (row ?? fold).replaceWith(...fold.querySelectorAll(row ? "li" : "ul"));
    }
    const lines = [...block.querySelectorAll("li, .notice")].filter((line) => !line.closest("[data-needs]"));
    const all = lines.length + block.querySelectorAll("[data-needs]:not([hidden])").length;
    const room = isBeside && wide.matches ? 4 : 2;
    const isWhole = !block.querySelector(".unloaded");
    lines.forEach((line, place) => line.classList.toggle("pending-folded", !isOpen && place >= room));
    count.textContent = String(all);
    count.hidden = !isWhole;
    button.hidden = lines.length <= room;
    button.setAttribute("aria-expanded", String(isOpen));
    header.hidden = !isBeside && all < 2;
    block.hidden = isWhole && !all;
    changes.takeRecords();
  };
  const changes = new MutationObserver(show);
  changes.observe(block, { childList: true, subtree: true, attributeFilter: ["hidden"] });
  wide.addEventListener("change", show);
  button.addEventListener("click", () => {
    isOpen = !isOpen;
    show();
  });
  show();
}
