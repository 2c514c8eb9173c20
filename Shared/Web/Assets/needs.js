// <details data-needs>: puts the lines of all services into one list, and shows it only while one of them is open.
"use strict";
for (const list of /** @type {NodeListOf<HTMLDetailsElement>} */ (document.querySelectorAll("[data-needs='']"))) {
  // A page with several schools runs this once for each.
  list.dataset.needs = "followed";
  const places = [...list.querySelectorAll("[data-fragment]")];
  /** @param {string} selector */
  const part = (selector) => /** @type {HTMLElement} */ (list.querySelector(selector));
  const count = part("[data-count]");
  /**
   * @param {string} selector
   * @param {Element[]} lines
   */
  const draw = (selector, lines) => {
    const wanted = document.createElement("ul");
    wanted.append(...lines.map((line) => line.cloneNode(true)));
    patch(part(selector), wanted);
  };
  // On a phone and among a head's decisions, a school that is at work keeps its first screen for the day's work.
  const wide = matchMedia("(min-width: 48rem)");
  const fold = () => {
    const [open, done] = [".needs-open", ".needs-done"].map((selector) => part(selector).children.length);
    list.open = (wide.matches && !list.closest("[data-pending]")) || (open >= done && !document.querySelector(".presence"));
  };
  wide.addEventListener("change", fold);
  const show = () => {
    // The list is drawn once all have answered, so that no line moves away under a finger.
    if (places.some((place) => place.hasAttribute("aria-busy") && !place.firstElementChild)) return;
    const lines = /** @type {HTMLElement[]} */ (places.flatMap((place) => [...place.querySelectorAll("[data-need]")]));
    lines.sort((one, other) => Number(one.dataset.place) - Number(other.dataset.place));
    const done = lines.filter((line) => "done" in line.dataset);
    draw(".needs-open", lines.filter((line) => !done.includes(line)));
    draw(".needs-done", done);
    const figures = [done.length, lines.length];
    const words = (count.dataset.count ?? "").replace(/%@/g, () => String(figures.shift()));
    if (count.textContent !== words) count.textContent = words;
    part("[data-partly]").hidden = places.every((place) => place.firstElementChild);
    // Journal has no lines for an organisation of clubs, which needs none of the others either.
    const isOrganisation = Boolean(list.querySelector("[data-lessons] > ul:not([data-filled])"));
    if (list.hidden) fold();
    list.hidden = isOrganisation || done.length === lines.length;
  };
  for (const place of places) new MutationObserver(show).observe(place, { attributes: true, childList: true });
  show();

  // What was just saved reaches the other services in a moment; later the ticks come from colleagues and devices.
  const ask = () => {
    if (!document.hidden) places.filter((place) => !place.hasAttribute("aria-busy")).forEach(fill);
  };
  /** @param {number} seconds */
  const askAfter = (seconds) =>
    setTimeout(() => {
      if (!list.hidden || places.some((place) => !place.firstElementChild)) ask();
      askAfter(Math.min(seconds * 2, 30));
    }, seconds * 1000);
  askAfter(2);
  document.addEventListener("visibilitychange", ask);
}
