// Hands in a work: lists the chosen files, uploads them one by one, and then sends the form that names them.

import { deliver } from "./delivery.js";
import { shrink } from "./photo.js";

const maximumFiles = 10;
const maximumSize = 10 << 20;

const form = /** @type {HTMLFormElement} */ (document.getElementById("handin"));
const picker = /** @type {HTMLInputElement} */ (form?.querySelector("[type=file]"));
const progress = /** @type {HTMLProgressElement} */ (form?.querySelector("progress"));
const list = /** @type {HTMLElement} */ (document.getElementById("handin-chosen"));
const status = /** @type {HTMLElement} */ (document.getElementById("handin-status"));
const template = /** @type {HTMLTemplateElement} */ (document.getElementById("handin-file"));

/** @type {Set<{ token: string, file: Promise<File>, id?: string }>} */
const chosen = new Set();
/**
 * A decoded photo takes tens of megabytes, so each waits for the one before it.
 * @type {Promise<unknown>}
 */
let lastShrunk = Promise.resolve();
let isSent = false;

function tell(text = "", isError = false) {
  status.hidden = !text;
  status.textContent = text;
  status.className = isError ? "notice notice--alarm" : "notice notice--waits";
  say(text);
}

const hasTooMany = () => chosen.size + form.querySelectorAll("[name=stored]:checked").length > maximumFiles;

function refresh() {
  list.hidden = !chosen.size;
  // The picker is empty, so app.js learns from this that leaving the page would lose something.
  form.toggleAttribute("data-has-files", chosen.size > 0);
  tell(hasTooMany() ? form.dataset.tooMany : "", true);
}

/** @param {File} original */
function add(original) {
  const item = /** @type {HTMLElement} */ (document.importNode(template.content, true).firstElementChild);
  const preview = /** @type {HTMLCanvasElement} */ (item.querySelector("canvas"));
  const entry = { token: crypto.randomUUID(), file: lastShrunk.then(() => shrink(original, preview)) };
  lastShrunk = entry.file;
  chosen.add(entry);
  for (const name of item.querySelectorAll("bdi, .vh")) name.textContent = ` ${original.name}`;
  item.querySelector("button")?.addEventListener("click", () => {
    chosen.delete(entry);
    item.remove();
    picker.focus();
    refresh();
  });
  list.append(item);
}

/** A camera gives one photo at a time, so each choice adds to the list. */
function takeChosenFiles() {
  for (const file of picker.files ?? []) add(file);
  picker.value = "";
  refresh();
}

/**
 * @param {string} address
 * @param {FormData} body
 * @param {number} step How many files have been uploaded.
 */
function post(address, body, step) {
  return deliver(address, body, (share) => {
    progress.value = (step + share) / Math.max(1, chosen.size);
    tell(form.dataset.sending);
  }, () => tell(form.dataset.waiting));
}

/**
 * @param {XMLHttpRequest} answer
 * @returns {string | undefined}
 */
const reasonOf = (answer) => answer.status === 401 ? form.dataset.signedOut : answer.response?.detail;

/**
 * Sends the work and opens its page, or returns why it was refused.
 * @param {FormData} work
 */
async function send(work) {
  work.delete(picker.name);
  for (const [step, entry] of [...chosen].entries()) {
    if (!entry.id) {
      const file = await entry.file;
      if (file.size > maximumSize) return `${form.dataset.tooLarge} ${file.name}`;
      const body = new FormData();
      body.set("token", entry.token);
      // A file that has changed on the disk fails here, and would look like a broken connection later.
      body.set(picker.name, new Blob([await file.arrayBuffer()]), file.name);
      const answer = await post(form.dataset.upload ?? "", body, step);
      entry.id = answer.response?.id;
      if (!entry.id) return reasonOf(answer);
    }
    work.append("stored", entry.id);
  }
  const answer = await post(form.action, work, chosen.size);
  isSent = answer.status === 200 && Boolean(answer.response);
  if (isSent) {
    // A page with typed text or chosen files asks before it is left.
    form.removeAttribute("data-has-files");
    for (const text of form.querySelectorAll("textarea")) text.value = text.defaultValue = "";
    return location.replace(answer.responseURL);
  }
  // The server keeps unsent files for only a day.
  for (const entry of chosen) delete entry.id;
  return reasonOf(answer);
}

/** @param {boolean} isBusy */
function setBusy(isBusy) {
  progress.hidden = !isBusy;
  for (const control of form.querySelectorAll("input, textarea, button")) control.toggleAttribute("disabled", isBusy);
}

if (form) {
  picker.className = "vh";
  picker.parentElement?.classList.add("handin-picker");
  takeChosenFiles();
  form.addEventListener("change", ({ target }) => {
    if (target instanceof HTMLInputElement) takeChosenFiles();
  });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (hasTooMany()) return refresh();
    const work = new FormData(form);
    setBusy(true);
    tell(form.dataset.sending);
    const reason = await send(work).catch(() => undefined);
    if (isSent) return;
    setBusy(false);
    tell(reason || form.dataset.failed, true);
    document.getElementById("handin-send")?.focus();
  });
}
