// Reads and writes the fields of one `data-question`.

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */

/** @param {Element} question */
const fieldsOf = (question) => /** @type {Field[]} */ ([...question.querySelectorAll("input:not([type=hidden]), textarea, select")]);
/** @type {(field: Element) => field is HTMLInputElement & { type: "radio" | "checkbox" }} */
const isBox = (field) => field.matches("[type=radio], [type=checkbox]");
/** @type {(field: Element) => field is HTMLInputElement | HTMLTextAreaElement} */
export const isTyped = (field) => !isBox(field) && !field.matches("select");

/** @param {Element} question */
export const idOf = (question) => question.getAttribute("data-question") ?? "";

/** @param {Element} question */
export const answerOf = (question) => fieldsOf(question).filter((field) => !isBox(field) || field.checked).map((field) => field.value);

/**
 * @param {Element} question
 * @param {string[]} answer
 */
export function restore(question, answer) {
  for (const field of fieldsOf(question)) {
    if (isBox(field)) field.checked = answer.includes(field.value);
    else if (isTyped(field)) field.value = answer[0] ?? "";
    else field.value = answer.find((value) => value && [...field.options].some((option) => option.value === value)) ?? "";
  }
}

/**
 * What the school has is no reason to ask before one leaves the page.
 * @param {Element} question
 */
export function markSaved(question) {
  for (const field of fieldsOf(question).filter(isTyped)) field.defaultValue = field.value;
}
