// The cabinet without a network (BY-17), as a family sees it: «Remember on this device», and what has become of notes that were written
// without a connection. worker.js does the keeping.
"use strict";

/** @typedef {{ at?: number, waits?: number, refused?: number, place?: string | null }} Report The worker's answer to a wish. */

if (navigator.serviceWorker && window.caches) {
  const workers = navigator.serviceWorker;
  const pages = document.body.dataset.pocket?.split(" ");
  /** @type {HTMLElement | null} */
  const place = document.querySelector("[data-remember]");
  const strip = /** @type {HTMLElement} */ (document.getElementById("unsent"));
  /** @type {HTMLElement | null | undefined} */
  const said = place?.querySelector("[role=status]");
  /** @param {string} value */
  const button = (value) => /** @type {HTMLButtonElement} */ (place?.querySelector(`button[value=${value}]`));

  /**
   * @param {ServiceWorker} worker
   * @param {string} wish
   * @returns {Promise<Report>}
   */
  const ask = (worker, wish) =>
    new Promise((done) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => {
        port1.close();
        show(data);
        done(data);
      };
      worker.postMessage({ wish, pages, isCopy: Boolean(copied) }, [port2]);
    });

  /** @param {Report} report */
  function show({ at, waits, refused, place: sentTo }) {
    const words = refused ? strip.dataset.refused : sentTo ? strip.dataset.sent : waits ? strip.dataset.waits : "";
    strip.hidden = !words;
    strip.querySelector("p")?.replaceChildren(words ?? "");
    say(words);
    document.body.toggleAttribute("data-remembered", Boolean(at));
    if (!said) return;
    said.textContent = at ? `${said.dataset.kept} ${moment(new Date(at))}.` : "";
    button("keep").hidden = Boolean(at);
    button("forget").hidden = !at;
  }

  /**
   * Each page sends what waits, and has the copy renewed when it has grown old.
   * @returns {Promise<Report>}
   */
  const look = async () => {
    const known = await workers.getRegistration("/");
    return known?.active ? ask(known.active, "look") : {};
  };
  // The list of notes was made before the one that has just gone.
  look().then(({ place: sentTo }) => {
    if (sentTo && !copied && document.querySelector("form[data-later]") && !wouldLose()) location.replace(sentTo);
  }).catch(() => {});

  // A copy makes way for the page itself as soon as there is a connection, unless somebody is filling in a form.
  const makeWay = async () => {
    const { place: sentTo } = await look();
    const focused = document.activeElement;
    if (!copied || wouldLose() || (focused && "form" in focused && focused.form)) return;
    if (sentTo) location.replace(sentTo);
    else location.reload();
  };
  addEventListener("online", () => makeWay().catch(() => {}));
  if (copied) {
    setInterval(() => fetch("/notifier/assets/worker.js", { cache: "no-store" }).then(makeWay).catch(() => {}), 15000);
    // Only a note of absence can be sent later; whoever signs out takes the copy with him.
    for (const form of document.querySelectorAll("form[method=post]:not([data-later]):not([action='/identity/sign-out'])")) {
      for (const button of form.querySelectorAll("button")) button.disabled = true;
    }
    // The form was made on another day: what it proposes has not passed, and is no Sunday.
    const day = new Date();
    if (!day.getDay()) day.setDate(day.getDate() + 1);
    const next = day.toLocaleDateString("sv");
    /** @type {NodeListOf<HTMLInputElement>} */
    const dates = document.querySelectorAll("form[data-later] input[type=date]");
    for (const field of dates) {
      // As the default, it does not count as typed, which would keep the copy on the screen.
      if (field.value && field.value < next) field.defaultValue = next;
    }
  }

  if (place && said) {
    place.hidden = false;
    /** @type {(Event & { prompt?: () => Promise<unknown> }) | undefined} */
    let installing;
    addEventListener("beforeinstallprompt", (event) => {
      event.preventDefault();
      installing = event;
      button("install").hidden = false;
    });
    place.addEventListener("click", async ({ target }) => {
      if (!(target instanceof HTMLButtonElement)) return;
      if (target.value === "install") {
        target.hidden = true;
        return installing?.prompt?.();
      }
      target.disabled = true;
      try {
        if (target.value === "keep") await workers.register("/notifier/assets/worker.js", { scope: "/" });
        const { active } = await workers.ready;
        if (!active) throw new Error("no worker is active");
        const { at } = await ask(active, target.value);
        if (target.value === "keep" && !at) throw new Error("nothing was kept");
      } catch {
        said.textContent = said.dataset.failed ?? "";
      }
      target.disabled = false;
    });
  }
}
