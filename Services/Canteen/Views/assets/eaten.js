// «Who ate»: the sum on the button follows the ticks. The form sends that sum, and the server charges no other.

import { findAll, findInput } from "./dom.js";
import { money } from "./money.js";

/** @param {HTMLElement} form Its `data-eaten` is what the school's rule charges, whoever is ticked. */
function showSum(form) {
  const ticked = findAll(form, "[data-kopecks]:checked");
  const kopecks = ticked.reduce((sum, box) => sum + Number(box.dataset.kopecks), Number(form.dataset.eaten));
  findInput(form, "[name=kopecks]").value = String(kopecks);
  for (const sum of findAll(form, "[data-sum]")) sum.textContent = money(kopecks);
}

for (const form of findAll(document, "form[data-eaten]")) {
  form.addEventListener("change", () => showSum(form));
  // After Back the browser restores the ticks without an event.
  addEventListener("pageshow", () => setTimeout(() => showSum(form)));
}
