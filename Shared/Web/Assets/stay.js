// A form that leads back to its own page leaves the reader at its row, with what was unfolded, and shows what was recorded.
"use strict";

/**
 * @typedef {object} Pressed The page as it was when a form was sent.
 * @property {number} at
 * @property {string} path
 * @property {string} query
 * @property {number} scrolled
 * @property {[id: string, top: number][]} around The elements around the button, the innermost first.
 * @property {string[]} open
 */

{
  const [key, patience] = ["pressed", 30000];
  /** @returns {Pressed | null} */
  const taken = () => {
    try {
      const pressed = JSON.parse(sessionStorage.getItem(key) ?? "null");
      sessionStorage.removeItem(key);
      return pressed;
    } catch {
      return null;
    }
  };
  /** @param {Element} element */
  const top = (element) => element.getBoundingClientRect().top;

  addEventListener("submit", ({ target: form, submitter, defaultPrevented }) => {
    if (defaultPrevented || !(form instanceof HTMLElement) || form.getAttribute("method") !== "post") return;
    /**
     * The innermost of these that the next page still has is held in its place.
     * @type {Pressed["around"]}
     */
    const around = [];
    /** @type {HTMLElement | null} */
    let one = submitter || form;
    for (; one && one.tagName !== "MAIN"; one = one.parentElement) {
      const id = one.getAttribute("id");
      if (id && one.getClientRects().length) around.push([id, top(one)]);
    }
    const open = [...document.querySelectorAll("main details[id][open]:not(.confirm)")].map((fold) => fold.id);
    const pressed = { at: Date.now(), path: location.pathname, query: location.search, scrolled: scrollY, around, open };
    try {
      sessionStorage.setItem(key, JSON.stringify(pressed));
    } catch {
      // Without storage the page opens at its top.
    }
  });

  const pressed = taken();
  const said = document.querySelector("main .notice[role=status]");
  const isBack = pressed?.path === location.pathname && Date.now() - pressed.at < patience;
  // A refused form leads to its first error, and another query without a word is another page.
  const hasError = document.querySelector("main [aria-invalid=true], main .wrong, main [role=alert]");
  // Only a paragraph may float. A panel holds something to copy or to open, so the reader is taken to it.
  if (isBack && !hasError && said && !said.matches("p")) {
    addEventListener("load", () => said.scrollIntoView({ block: "nearest" }), { once: true });
  } else if (isBack && !hasError && (said || pressed.query === location.search)) {
    const isLed = Boolean(location.hash || document.querySelector("main [autofocus]"));
    const hold = () => {
      if (isLed) return;
      const [id, was] = pressed.around.find(([one]) => document.getElementById(one)?.getClientRects().length) || ["", 0];
      const held = id && document.getElementById(id);
      scrollTo(0, held && pressed.scrolled ? scrollY + top(held) - was : pressed.scrolled);
    };
    if (!isLed) { for (const id of pressed.open) document.getElementById(id)?.setAttribute("open", ""); }
    hold();
    addEventListener("load", () => {
      hold();
      if (!said || said.getBoundingClientRect().bottom > 0) return;
      said.classList.add("notice--near");
      hold();
      for (const move of ["wheel", "touchmove", "keydown"]) {
        addEventListener(move, () => said.classList.remove("notice--near"), { once: true, passive: true });
      }
    }, { once: true });
  }
}
