// While the day of a pupil's movement is typed, Journal says what that day changes in closed periods.
"use strict";

for (const place of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-closed-periods]"))) {
  const form = /** @type {HTMLFormElement} */ (place.closest("form"));
  const field = /** @type {HTMLInputElement} */ (form.elements.namedItem(place.dataset.dayField ?? ""));
  const meals = /** @type {HTMLElement} */ (form.querySelector("[data-this-month]"));
  const former = new URL(place.dataset.closedPeriods ?? "", location.href).searchParams.get("former");
  // Only a month that is over can be closed.
  const showMeals = () => {
    meals.hidden = field.value === former || ![field.value, former].some((day) => day && day < (meals.dataset.thisMonth ?? ""));
  };
  const ask = async () => {
    const day = field.value;
    const address = new URL(place.dataset.closedPeriods ?? "", location.href);
    address.searchParams.set("day", day);
    const answer = await fetch(address, { headers: { accept: "text/html" }, redirect: "manual" }).catch(() => null);
    // Without an answer, the general sentence for browsers without scripts is better than silence.
    const text = answer?.ok ? await answer.text() : place.nextElementSibling?.textContent;
    if (field.value !== day) return;
    place.hidden = !text?.trim();
    place.innerHTML = text ?? "";
  };
  field.addEventListener("change", ask);
  field.addEventListener("change", showMeals);
  showMeals();
  // A form that comes back with an error keeps the typed day.
  if (form.querySelector(".field--wrong")) ask();
}
