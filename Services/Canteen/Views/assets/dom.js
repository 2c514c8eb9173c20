// Typed access to the elements of our templates.

import { find } from "../../../../Shared/Web/Assets/elements.js";

export { find, make, wordsOf as data } from "../../../../Shared/Web/Assets/elements.js";

/** @type {(root: ParentNode, selector: string) => HTMLElement | null} */
export const findOptional = (root, selector) => root.querySelector(selector);

/** @type {(root: ParentNode, selector: string) => HTMLElement[]} */
export const findAll = (root, selector) => [...root.querySelectorAll(selector)].filter((one) => one instanceof HTMLElement);

/** @type {(root: ParentNode, selector: string) => HTMLInputElement} */
export const findInput = (root, selector) => find(root, selector, HTMLInputElement);

/** @param {string} html */
export const parsePage = (html) => new DOMParser().parseFromString(html, "text/html");

/** @param {HTMLFormElement} form */
export const fieldsOf = (form) => new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
