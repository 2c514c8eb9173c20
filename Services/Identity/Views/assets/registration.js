// <form data-registration>: compares the two passwords, and sends the form without leaving the page. A refusal comes back without
// passwords, so the typed ones are put into its fields here; they never stand in a page's text.
"use strict";

/** @param {HTMLFormElement} form */
const passwordsOf = (form) => /** @type {HTMLInputElement[]} */ (["password", "repeated"].map((name) => form.elements.namedItem(name)));

document.addEventListener("input", ({ target }) => {
  const { form } = /** @type {HTMLInputElement} */ (target);
  if (!form?.matches("[data-registration]")) return;
  const [password, repeated] = passwordsOf(form);
  repeated.setCustomValidity(repeated.value === password.value ? "" : form.dataset.differ ?? "");
});

/**
 * @param {HTMLFormElement} form
 * @param {string} text
 */
function showRefusal(form, text) {
  const answer = new DOMParser().parseFromString(text, "text/html");
  /** @type {HTMLFormElement | null} */
  const again = answer.querySelector("[data-registration]");
  if (!again) return form.closest("main")?.replaceWith(answer.querySelector("main") ?? "");
  const typed = passwordsOf(form).map((field) => field.value);
  again.querySelector("[data-retype]")?.remove();
  form.replaceWith(again);
  for (const [place, field] of passwordsOf(again).entries()) field.value = typed[place];
  /** @type {HTMLElement | null} */
  const wrong = again.querySelector("[aria-invalid=true]");
  wrong?.focus({ preventScroll: true });
  (wrong ?? again.querySelector("[role=alert]"))?.scrollIntoView({ block: "center" });
}

document.addEventListener("submit", async (event) => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (!form.matches("[data-registration]")) return;
  event.preventDefault();
  const button = /** @type {HTMLButtonElement} */ (form.querySelector("button"));
  button.disabled = true;
  try {
    const body = new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
    const answer = await fetch(form.action, { method: "POST", body, headers: { accept: "text/html" } });
    if (answer.redirected) return location.assign(answer.url);
    const text = await answer.text();
    if (text.includes("<main")) showRefusal(form, text);
    else form.submit();
  } catch {
    form.submit();
  } finally {
    button.disabled = false;
  }
});
