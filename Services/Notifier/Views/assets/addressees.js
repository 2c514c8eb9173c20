// A long list of addressees narrows to those whose own or child's name is typed above it. Whoever is ticked stays in sight.
(() => {
  /** @param {string | null} text */
  const fold = (text) => (text ?? "").toLowerCase().normalize("NFD").replace(/\u0308/g, "");
  for (const place of document.querySelectorAll("[data-narrows]")) {
    const field = place.querySelector("input");
    const rows = place.nextElementSibling?.children;
    if (!field || !rows) continue;
    place.removeAttribute("hidden");
    field.addEventListener("input", () => {
      const words = fold(field.value).split(/\s+/);
      for (const row of rows) {
        const text = fold(row.textContent);
        row.toggleAttribute("hidden", !row.querySelector(":checked") && !words.every((word) => text.includes(word)));
      }
    });
    // Enter here must not send the message.
    field.addEventListener("keydown", (event) => {
      if (event.key === "Enter") event.preventDefault();
    });
  }
})();
