// A family's invitation goes to the telephone's own «Share», or to the clipboard.
// Without scripts its text is selected by hand.
for (const place of document.querySelectorAll("[data-invitation]")) {
  const message = place.querySelector("textarea"), status = place.querySelector("[role=status]");
  const share = place.querySelector("[data-share]"), copy = place.querySelector("[data-copy]");
  const copyMessage = async () => {
    try {
      await navigator.clipboard.writeText(message.value);
      status.textContent = place.dataset.copied;
    } catch {
      message.select();
      status.textContent = place.dataset.selected;
    }
  };
  copy.hidden = false;
  copy.addEventListener("click", copyMessage);
  share.hidden = !navigator.share;
  // Closing the telephone's sheet is no failure.
  share.addEventListener("click", () => navigator.share({ text: message.value })
    .catch((error) => error.name === "AbortError" || copyMessage()));
}
