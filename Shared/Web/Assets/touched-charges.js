// While a form is filled in, Ledger says how many charges for meals it would touch.
// `data-fields` maps the parameters of Ledger's fragment to the form's fields, as in "day=effective&pupil=pupil".
// A deletion has no fields, so its count is fetched when its `details` is opened.
"use strict";

for (const place of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-touched-charges]"))) {
  const form = place.closest("form");
  let asked = "";
  const ask = async () => {
    const address = new URL(place.dataset.touchedCharges ?? "", location.href);
    const typed = new FormData(form ?? undefined);
    new URLSearchParams(place.dataset.fields).forEach((field, parameter) => {
      for (const value of typed.getAll(field)) if (value) address.searchParams.append(parameter, String(value));
    });
    if (address.href === asked) return;
    asked = address.href;
    const answer = await fetch(address, { headers: { accept: "text/html" }, redirect: "manual" }).catch(() => null);
    const text = answer?.ok ? await answer.text() : "";
    if (address.href !== asked) return;
    // The next change asks again if Ledger has not answered.
    if (!answer?.ok) asked = "";
    place.hidden = !text.trim();
    place.innerHTML = text;
  };
  if (!place.dataset.fields) {
    place.closest("details")?.addEventListener("toggle", ask);
    continue;
  }
  form?.addEventListener("change", ask);
  // A form that comes back with an error keeps what was typed.
  if (form?.querySelector(".field--wrong")) ask();
}
