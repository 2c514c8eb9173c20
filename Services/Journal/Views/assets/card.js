// The report card comes without its subjects' dates and works. In the place of each stands a link to the card with
// all of them, which is read once: when a subject is unfolded, or before printing. If that fails, the links stay.
(() => {
  const links = () => [...document.querySelectorAll("p[data-works]")];
  let isAsked = false;
  function read(waits) {
    const address = links()[0]?.querySelector("a").href;
    if (!address || (isAsked && !waits)) return;
    isAsked = true;
    const request = new XMLHttpRequest();
    request.open("GET", address, !waits);
    request.setRequestHeader("accept", "text/html");
    request.onloadend = () => {
      isAsked = false;
      const whole = new DOMParser().parseFromString(request.responseText, "text/html");
      const lists = [...whole.querySelectorAll("ul[data-works]")];
      for (const link of links()) {
        const list = lists.find((one) => one.dataset.works === link.dataset.works);
        if (!list) continue;
        const hadFocus = link.contains(document.activeElement);
        link.replaceWith(list);
        if (hadFocus) list.parentElement.querySelector("a")?.focus();
      }
    };
    try { request.send(); } catch { isAsked = false; }
  }
  for (const link of links()) {
    const fold = link.closest("details");
    fold.addEventListener("toggle", () => { if (fold.open && link.isConnected) read(false); });
    if (fold.open) read(false);
  }
  // Printing does not wait for an answer, so here the request itself must.
  addEventListener("beforeprint", () => read(true));
})();
