// The report card comes without its subjects' dates and works. In the place of each stands a link to the card with
// all of them, which is read once: when a subject is unfolded, or before printing. If that fails, the links stay.
"use strict";

{
  const subjects = /** @type {HTMLElement} */ (document.querySelector(".subjects"));
  const links = () => [...subjects.querySelectorAll("p[data-works]")];
  /** @returns {NodeListOf<HTMLElement>} */
  const whatIfs = () => subjects.querySelectorAll("[data-what-if]");
  const format = new Intl.NumberFormat(document.documentElement.lang, { minimumFractionDigits: 2 });
  /** @type {Map<HTMLElement, { mark: number, tenths: number }[]>} */
  const tried = new Map();
  let isAsked = false;

  /**
   * <p data-what-if="170/40" hidden>: each press adds a mark to the average; nothing is sent or kept (BY-15).
   * @param {HTMLElement} place
   */
  function showWhatIf(place) {
    place.hidden = false;
    const added = tried.get(place);
    if (!added) return;
    const { whatIf = "", thresholds = "" } = place.dataset;
    let [sum, weights] = whatIf.split("/").map(Number);
    for (const { mark, tenths } of added) {
      sum += mark * tenths;
      weights += tenths;
    }
    // Whole numbers until the end, as on the server: half is up, but never up to the threshold of a better mark.
    let hundredths = Math.floor((sum * 200 + weights) / (2 * weights));
    const isThreshold = thresholds.split(" ").includes(String(hundredths));
    if (isThreshold && sum * 100 < hundredths * weights) hundredths -= 1;
    const marks = added.map(({ mark }) => mark).join(", ");
    const output = /** @type {HTMLElement} */ (place.querySelector("output"));
    output.textContent = `+ ${marks} → ${format.format(hundredths / 100)}`;
  }

  /**
   * A mark may have come since the page was drawn, so marks and averages are taken together with the works.
   * @param {Document} whole
   */
  function take(whole) {
    if (!links().length || !whole.querySelector(".subjects")) return;
    const focused = document.activeElement?.closest("p[data-works]")?.parentElement;
    for (const link of links()) link.remove();
    for (const part of [".subjects", ".subjects + .muted"]) {
      const [own, next] = [document.querySelector(part), whole.querySelector(part)];
      if (own && next) patch(own, next);
    }
    whatIfs().forEach(showWhatIf);
    focused?.querySelector("a")?.focus();
  }

  /** @param {boolean} waits */
  function read(waits) {
    const address = links()[0]?.querySelector("a")?.href;
    if (!address || (isAsked && !waits)) return;
    isAsked = true;
    const request = new XMLHttpRequest();
    request.open("GET", address, !waits);
    request.setRequestHeader("accept", "text/html");
    request.onloadend = () => {
      isAsked = false;
      take(new DOMParser().parseFromString(request.responseText, "text/html"));
    };
    try {
      request.send();
    } catch {
      isAsked = false;
    }
  }

  whatIfs().forEach(showWhatIf);
  subjects.addEventListener("click", ({ target }) => {
    if (!(target instanceof HTMLButtonElement) || !target.matches("[data-what-if] button")) return;
    const place = /** @type {HTMLElement} */ (target.closest("[data-what-if]"));
    const tenths = Number(place.querySelector("select")?.value) * 10;
    tried.set(place, [...(tried.get(place) ?? []), { mark: Number(target.value), tenths }]);
    showWhatIf(place);
  });
  for (const link of links()) {
    const fold = link.closest("details");
    fold?.addEventListener("toggle", () => {
      if (fold.open && link.isConnected) read(false);
    });
    if (fold?.open) read(false);
  }
  // Printing does not wait for an answer, so here the request itself must.
  addEventListener("beforeprint", () => read(true));
}
