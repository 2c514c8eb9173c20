// «Rate the programme»: a slider in place of each number field.
// The field is still what the form sends, and is empty until its slider is touched.
"use strict";
for (const row of document.querySelectorAll("form[data-unrated] .score")) {
  const [field, slider] = row.querySelectorAll("input");
  const number = /** @type {HTMLElement} */ (row.querySelector("output"));
  const clear = /** @type {HTMLElement} */ (row.querySelector("button"));
  const show = () => {
    const isEmpty = field.value === "";
    number.textContent = isEmpty ? field.form?.dataset.unrated ?? "" : `${field.value}\u00a0%`;
    slider.value = isEmpty ? "50" : field.value;
    slider.setAttribute("aria-valuetext", number.textContent);
    row.toggleAttribute("data-empty", isEmpty);
    clear.hidden = isEmpty;
  };
  /** @param {string} score */
  const rate = (score) => {
    field.value = score;
    show();
  };
  // The label goes over to the slider.
  field.removeAttribute("id");
  slider.id = field.name;
  [field.hidden, slider.hidden, number.hidden] = [true, false, false];
  // A press on the thumb moves nothing, and means the 50 % at which it stands. A click would also come from the label.
  for (const name of ["input", "pointerup"]) slider.addEventListener(name, () => rate(slider.value));
  clear.addEventListener("click", () => {
    rate("");
    slider.focus();
  });
  // After Back the browser restores the fields without an event.
  addEventListener("pageshow", () => setTimeout(show));
  show();
}
