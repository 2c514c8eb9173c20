// <form data-registration>: compares the two passwords, and sends the form without leaving the page. A refusal comes back without
// passwords, so the typed ones are put into its fields here; they never stand in a page's text.
"use strict";

document.addEventListener("input", ({ target: { form } }) => {
  if (!form?.matches("[data-registration]")) return;
  const { password, repeated } = form.elements;
  repeated.setCustomValidity(repeated.value === password.value ? "" : form.dataset.differ);
});

function showRefusal(form, text) {
  const answer = new DOMParser().parseFromString(text, "text/html");
  const again = answer.querySelector("[data-registration]");
  if (!again) return form.closest("main").replaceWith(answer.querySelector("main"));
  const typed = ["password", "repeated"].map((name) => [name, form.elements[name].value]);
  again.querySelector("[data-retype]")?.remove();
  form.replaceWith(again);
  for (const [name, value] of typed) again.elements[name].value = value;
  const wrong = again.querySelector("[aria-invalid=true]");
  wrong?.focus({ preventScroll: true });
  (wrong ?? again.querySelector("[role=alert]"))?.scrollIntoView({ block: "center" });
}

document.addEventListener("submit", async (event) => {
  const form = event.target;
  if (!form.matches("[data-registration]")) return;
  event.preventDefault();
  const button = form.querySelector("button");
  button.disabled = true;
  try {
    const body = new URLSearchParams(new FormData(form));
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
