// Typed access to the elements of our templates.

/**
 * Returns an element that the template always has.
 * @template {HTMLElement} [T=HTMLElement]
 * @param {ParentNode} root
 * @param {string} selector
 * @param {new () => T} [type]
 * @returns {T}
 */
export function find(root, selector, type) {
  const element = root.querySelector(selector);
  if (!(element instanceof (type ?? HTMLElement))) throw new Error(`The page has no ${selector}`);
  return /** @type {T} */ (element);
}

/** @type {(root: ParentNode, selector: string) => HTMLElement | null} */
export const findOptional = (root, selector) => root.querySelector(selector);

/** @type {(root: ParentNode, selector: string) => HTMLElement[]} */
export const findAll = (root, selector) => [...root.querySelectorAll(selector)].filter((one) => one instanceof HTMLElement);

/** @type {(root: ParentNode, selector: string) => HTMLInputElement} */
export const findInput = (root, selector) => find(root, selector, HTMLInputElement);

/**
 * Returns the data attributes that the template gives an element.
 * @param {HTMLElement} element
 */
export const data = (element) => /** @type {Record<string, string>} */ (element.dataset);

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {...(Node | string)} children
 */
export function make(tag, properties, ...children) {
  const element = document.createElement(tag);
  Object.assign(element, properties).append(...children);
  return element;
}

/** @param {string} html */
export const parsePage = (html) => new DOMParser().parseFromString(html, "text/html");

/** @param {HTMLFormElement} form */
export const fieldsOf = (form) => new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
