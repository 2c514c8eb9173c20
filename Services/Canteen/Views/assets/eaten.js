// «Who ate»: the sum on the button follows the ticks. The form sends that sum, and the server charges no other.
"use strict";
for (const form of document.querySelectorAll("form[data-eaten]")) {
  const count = () => {
    const ticked = [...form.querySelectorAll("[data-kopecks]:checked")];
    // data-eaten: what the school's rule charges whoever is ticked.
    const kopecks = ticked.reduce((sum, box) => sum + Number(box.dataset.kopecks), Number(form.dataset.eaten));
    const roubles = new Intl.NumberFormat(document.documentElement.lang, { minimumFractionDigits: kopecks % 100 ? 2 : 0 }).format(kopecks / 100);
    form.elements.kopecks.value = kopecks;
    for (const sum of form.querySelectorAll("[data-sum]")) sum.textContent = `${roubles}\u00a0₽`;
  };
  form.addEventListener("change", count);
  // After Back the browser restores the ticks without an event.
  addEventListener("pageshow", () => setTimeout(count));
}
