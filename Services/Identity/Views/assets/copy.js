// A message, such as a family's invitation or a program's key, goes to the clipboard or to the telephone's own «Share».
// Without scripts its text is selected by hand.
"use strict";

for (const place of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-copied]"))) {
  const message = /** @type {HTMLElement} */ (place.querySelector("textarea, [data-message]"));
  const text = message instanceof HTMLTextAreaElement ? message.value : message.innerText;
  const status = /** @type {HTMLElement} */ (place.querySelector("[role=status]"));
  const share = /** @type {HTMLElement | null} */ (place.querySelector("[data-share]"));
  const copy = /** @type {HTMLElement} */ (place.querySelector("[data-copy]"));
  const copyMessage = async () => {
    try {
      await navigator.clipboard.writeText(text);
      status.textContent = place.dataset.copied ?? "";
    } catch {
      if (message instanceof HTMLTextAreaElement) message.select();
      else getSelection()?.selectAllChildren(message);
      status.textContent = place.dataset.selected ?? "";
    }
  };
  copy.hidden = false;
  copy.addEventListener("click", copyMessage);
  if (!share) continue;
  share.hidden = !navigator.share;
  // Closing the telephone's sheet is no failure.
  share.addEventListener("click", () => {
    navigator.share({ text }).catch((error) => {
      if (error.name !== "AbortError") copyMessage();
    });
  });
}
