// A long form, which has a text area or `data-typed`, keeps its text while the server cannot be reached, and says so.
// The text is also stored for the life of the tab, so that it outlasts a reload and a request that breaks on its way.
"use strict";

/**
 * @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} DraftField
 * @typedef {object} FormDraft
 * @property {boolean} isSent Whether the form has left and no response has been seen.
 * @property {number} [at] When it was stored.
 * @property {boolean} [outlastsSignOut] Whether it is a lesson's topic or homework, which stays like an unsent mark.
 * @property {Record<string, [served: string, typed: string]>} fields
 */

{
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const storageKey = "unsent";
  /** For how many milliseconds after a response the connection is trusted, and how long a check of it may take. */
  const [trusted, patience] = [10000, 8000];
  let answeredAt = performance.now();
  let isChecking = false;

  /** @type {Record<string, FormDraft>} */
  let drafts = {};
  const store = () => {
    try {
      sessionStorage.setItem(storageKey, JSON.stringify(drafts));
    } catch {
      // Without storage the text stays only on the open page.
    }
  };
  const load = () => {
    try {
      drafts = JSON.parse(sessionStorage.getItem(storageKey) ?? "{}");
    } catch {
      drafts = {};
    }
    // Signing out leaves nothing for the next person at this browser. An expired sign-in removes nothing.
    const signedOutAt = Number(remembered("signed-out") ?? -1);
    const kept = Object.entries(drafts).filter(([, draft]) => draft.outlastsSignOut || (draft.at ?? 0) > signedOutAt);
    if (kept.length === Object.keys(drafts).length) return;
    drafts = Object.fromEntries(kept);
    store();
  };
  addEventListener("sign-out", load);
  addEventListener("storage", ({ key }) => {
    if (key === "signed-out") load();
  });

  /**
   * @param {unknown} form
   * @returns {form is HTMLFormElement}
   */
  const isLong = (form) =>
    form instanceof HTMLFormElement && form.matches("[method=post]") && (form.matches("[data-typed]") || !!form.querySelector("textarea"));
  /**
   * A device that remembers the cabinet sends an absence note later by itself, and an online test sends its own answers.
   * @param {HTMLFormElement} form
   */
  const isSentLater = (form) => form.matches("[data-copy] [data-later], [data-remembered] [data-later], [data-answers]");
  /** @param {HTMLInputElement} field */
  const hasFile = (field) => Boolean(field.files?.length);
  const longForms = () => [...document.forms].filter(isLong);
  const writer = script.dataset.writer ?? document.querySelector(".top .me")?.getAttribute("title");
  /** @param {HTMLFormElement} form */
  const keyOf = (form) => [writer, location.pathname + location.search, form.getAttribute("action"), longForms().indexOf(form)].join(" ");

  /**
   * @param {DraftField} field
   * @returns {field is HTMLInputElement & { type: "checkbox" | "radio" }}
   */
  const isTick = (field) => field.type === "checkbox" || field.type === "radio";
  /**
   * Returns the fields whose values are kept, each with its key. The gradebook's cells, topic and homework have a queue of their own.
   * @param {HTMLFormElement} form
   * @returns {[string, DraftField][]}
   */
  const fieldsOf = (form) =>
    /** @type {DraftField[]} */ ([...form.querySelectorAll("input, textarea, select")])
      .filter((field) => !field.matches("[type=hidden], [type=password], [type=file], [multiple], [data-cell], [data-no-draft]"))
      .map((field) => [[field.name, field.id, isTick(field) ? field.value : ""].join(" "), field]);
  /**
   * @param {DraftField} field
   * @returns {[served: string, typed: string]}
   */
  const valuesOf = (field) => {
    if (isTick(field)) return [String(field.defaultChecked), String(field.checked)];
    if (!(field instanceof HTMLSelectElement)) return [field.defaultValue, field.value];
    return [([...field.options].find((option) => option.defaultSelected) ?? field.options[0])?.value ?? "", field.value];
  };
  /** @param {HTMLFormElement} form */
  const changesOf = (form) =>
    fieldsOf(form).map(([key, field]) => /** @type {const} */ ([key, valuesOf(field)])).filter(([, [served, typed]]) => served !== typed);
  /** @param {HTMLFormElement} form */
  const keep = (form, isSent = false) => {
    if (!writer) return;
    const outlastsSignOut = form.matches("[action$='/homework']") || !!form.querySelector("[name=topic], [name=homework], [data-cell]");
    drafts[keyOf(form)] = { isSent, at: Date.now(), outlastsSignOut, fields: Object.fromEntries(changesOf(form)) };
    store();
  };

  /**
   * Shows the form's state in one line below it, and returns that line.
   * @param {HTMLFormElement} form
   * @param {"kept" | "back" | "restored"} state
   */
  const tell = (form, state) => {
    const line = form.querySelector("[data-unsent]") ?? form.appendChild(document.createElement("p"));
    line.className = "strip noprint";
    line.setAttribute("data-unsent", state);
    line.textContent = script.getAttribute(`data-unsent-${state}`) ?? "";
    say(line.textContent);
    return line;
  };
  /** @param {HTMLFormElement} form */
  const follow = (form) => {
    if (isSentLater(form)) return;
    const isAtRisk = !navigator.onLine && changesOf(form).length > 0;
    if (isAtRisk || keyOf(form) in drafts) keep(form);
    if (isAtRisk) tell(form, "kept");
  };
  addEventListener("offline", () => longForms().forEach(follow));
  addEventListener("input", ({ target }) => {
    const { form } = /** @type {DraftField} */ (target);
    if (isLong(form)) follow(form);
  });
  addEventListener("online", () => {
    for (const form of longForms()) if (form.querySelector("[data-unsent]")) tell(form, "back");
  });

  /** A telephone often reports a network that carries nothing. No service worker or cache answers this request. */
  const isReachable = () =>
    Promise.race([
      fetch(script.src, { method: "HEAD", cache: "no-store" }).then(({ status }) => status < 502, () => false),
      new Promise((resolve) => setTimeout(resolve, patience, false)),
    ]);

  // A listener on the document runs after the form's own, and before those on the window that take the form for sent.
  document.addEventListener("submit", async (event) => {
    const { target: form, submitter } = event;
    if (event.defaultPrevented || !isLong(form) || isSentLater(form)) return;
    const isTrusted = navigator.onLine && performance.now() - answeredAt < trusted;
    keep(form, isTrusted);
    if (isTrusted) return form.querySelector("[data-unsent]")?.remove();
    event.preventDefault();
    if (isChecking) return;
    isChecking = true;
    // `data-once` disables the buttons in a timer that runs before this one.
    const buttons = [...form.querySelectorAll("button")].filter((button) => !button.disabled);
    await new Promise((resolve) => setTimeout(resolve));
    const isAnswered = navigator.onLine && await isReachable();
    for (const button of buttons) button.disabled = false;
    isChecking = false;
    // A form whose own queue holds all that was typed says so itself, in the element with `data-queued`.
    const hasMore = changesOf(form).length || submitter?.matches("[name]") || [...form.querySelectorAll("input")].some(hasFile);
    const queued = !isAnswered && !hasMore && form.querySelector("[data-queued]");
    if (queued) return queued.scrollIntoView({ block: "nearest" });
    if (!isAnswered) return tell(form, "kept").scrollIntoView({ block: "center" });
    answeredAt = performance.now();
    form.requestSubmit(submitter);
  });

  /** @param {HTMLFormElement} form */
  const restore = (form) => {
    const draft = drafts[keyOf(form)];
    if (!draft) return;
    delete drafts[keyOf(form)];
    for (const [key, field] of fieldsOf(form)) {
      const [served, typed] = draft.fields[key] ?? [];
      // What somebody has saved meanwhile is not overwritten.
      if (served !== valuesOf(field)[0]) continue;
      if (isTick(field)) field.checked = typed === "true";
      else field.value = typed;
      field.closest("details:not(.confirm)")?.setAttribute("open", "");
      tell(form, "restored");
    }
    follow(form);
  };
  addEventListener("pageshow", ({ persisted }) => {
    load();
    if (document.body.matches("[data-away]") || !Object.keys(drafts).length) return;
    const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    const isResponse = !persisted && arrival?.type !== "back_forward" && document.referrer.startsWith(`${location.origin}/`);
    drafts = Object.fromEntries(Object.entries(drafts).filter(([, { isSent }]) => !(writer && isSent && isResponse)));
    longForms().forEach(restore);
    store();
  });
}
