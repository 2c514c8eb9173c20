// Turns a work's pictures without a page load, and lets a teacher at a desk go through the class from the field of the mark.

import { find } from "../../../../Shared/Web/Assets/elements.js";

const form = find(document, "#review", HTMLFormElement);
const pupil = find(form, "[name=pupil]", HTMLInputElement).value;
const pictures = [...form.querySelectorAll("[data-turns]")];
/** Turns are sent one after another, so that the last one stays. */
let sending = Promise.resolve();

/** @param {Element} picture */
function turn(picture) {
  const button = find(picture, "button", HTMLButtonElement);
  const body = new URLSearchParams({ pupil, [button.name]: button.value });
  picture.setAttribute("data-turns", button.value);
  button.value = String((Number(button.value) + 1) % 4);
  sending = sending.then(async () => {
    // Without a network the picture is turned on this page alone.
    await fetch(form.action, { method: "POST", body, redirect: "manual", keepalive: true }).catch(() => undefined);
  });
}

for (const picture of pictures) {
  find(picture, "button").addEventListener("click", (event) => {
    event.preventDefault();
    turn(picture);
  });
}

/** @param {Element} picture */
function visibleHeight(picture) {
  const { top, bottom } = picture.getBoundingClientRect();
  return Math.min(bottom, innerHeight) - Math.max(top, 0);
}

const mark = form.querySelector("[name=mark]");
if (mark instanceof HTMLInputElement && matchMedia("(pointer: fine) and (min-width: 56rem)").matches) {
  find(form, "[data-shortcuts]").hidden = false;
  find(document, ".review-class", HTMLDetailsElement).open = true;
  // A question about a newer version must not be answered by a second Enter.
  if (!document.querySelector(".strip[role=alert], [aria-invalid=true]")) {
    mark.focus({ preventScroll: true });
    mark.select();
  }
  mark.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const row = find(document, ".review-class [aria-current]").parentElement;
    if (event.key === "ArrowUp") row?.previousElementSibling?.querySelector("a")?.click();
    else if (event.key === "ArrowDown") row?.nextElementSibling?.querySelector("a")?.click();
    else if (event.code === "KeyR" && !mark.value.includes(" ")) {
      const shown = pictures.filter((picture) => !picture.closest("details:not([open])"));
      shown.sort((one, other) => visibleHeight(other) - visibleHeight(one)).slice(0, 1).forEach(turn);
    } else if (event.key !== "Enter" || !event.repeat) return;
    event.preventDefault();
  });
}
