// A family's invitation goes to the telephone's own «Share», or to the clipboard.
// Without scripts its text is selected by hand.
"use strict";

for (const place of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-invitation]"))) {
  const message = /** @type {HTMLTextAreaElement} */ (place.querySelector("textarea"));
  const status = /** @type {HTMLElement} */ (place.querySelector("[role=status]"));
  const share = /** @type {HTMLElement} */ (place.querySelector("[data-share]"));
  const copy = /** @type {HTMLElement} */ (place.querySelector("[data-copy]"));
  const copyMessage = async () => {
    try {
      await navigator.clipboard.writeText(message.value);
      status.textContent = place.dataset.copied ?? "";
    } catch {
      message.select();
      status.textContent = place.dataset.selected ?? "";
    }
  };
  copy.hidden = false;
  copy.addEventListener("click", copyMessage);
  share.hidden = !navigator.share;
  // Closing the telephone's sheet is no failure.
  share.addEventListener("click", () => {
    navigator.share({ text: message.value }).catch((error) => {
      if (error.name !== "AbortError") copyMessage();
    });
  });
}
