// A list is loaded by its saved answers, so it cannot be loaded while the page shows other ones.
"use strict";

for (const notice of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-unsaved-answers]"))) {
  const load = /** @type {HTMLButtonElement} */ (notice.closest("form")?.querySelector("button"));
  const forms = [.../** @type {NodeListOf<HTMLFormElement>} */ (document.querySelectorAll("form[data-answers]"))];
  const answers = () => JSON.stringify(forms.map((form) => [...new FormData(form)]));
  const saved = answers();
  for (const form of forms) {
    form.addEventListener("input", () => {
      load.disabled = answers() !== saved;
      notice.hidden = !load.disabled;
    });
  }
}
