// Makes pages nicer; every page works without it.
"use strict";

// What browsers from before 2022 lack, for all our scripts (BY-12).
crypto.randomUUID ??= () => {
  const digits = [...crypto.getRandomValues(new Uint8Array(32))].map((byte, place) => (place === 12 ? 4 : place === 16 ? 8 + (byte % 4) : byte % 16));
  return digits.map((digit) => digit.toString(16)).join("").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
};
HTMLFormElement.prototype.requestSubmit ??= function (button) {
  if (button) return button.click();
  const unseen = this.appendChild(Object.assign(document.createElement("button"), { hidden: true }));
  unseen.click();
  unseen.remove();
};

// Behind some VPNs a browser reports no network although the page has just come over one. Our scripts would then send nothing.
if (!navigator.onLine && performance.getEntriesByType("navigation").some(({ transferSize, workerStart }) => transferSize && !workerStart)) {
  Object.defineProperty(navigator, "onLine", { value: true, configurable: true });
  for (const change of ["online", "offline"]) addEventListener(change, () => delete navigator.onLine);
}

// A token lives five minutes. A page that stays open renews it, one page at a time and not twice in a row, so that forms,
// fragments and live parts go on.
const renewalAddress = document.body.dataset.renewal;
const remembered = (key, value) => {
  try { return value === undefined ? localStorage.getItem(key) : localStorage.setItem(key, value); } catch { return null; }
};
// Safari copies its cookies, and nothing else, into an application on the Home Screen. A new one discards them and signs in by itself.
const firstPage = document.querySelector("[data-first-page]")?.getAttribute("href");
const isNewApplication = navigator.standalone === true && (() => { try { return !localStorage.length; } catch { return false; } })();
if (isNewApplication && (firstPage || renewalAddress)) {
  const service = document.querySelector("link[rel=manifest]").getAttribute("href").split("/")[1];
  const discard = () => fetch(firstPage ? location.pathname : `/${service}/installed`, { method: "POST" }).then(({ ok }) => {
    if (!ok) return;
    remembered("installed", 1);
    location.replace(`/identity/sign-in?why=installed&to=${encodeURIComponent(firstPage ?? location.pathname + location.search)}`);
  }, () => {});
  discard();
  document.querySelector("[data-first-page]")?.addEventListener("click", (event) => { event.preventDefault(); discard(); });
} else {
  if (isNewApplication) remembered("installed", 1);
  if (firstPage) location.replace(firstPage);
}
// Asks the browser not to clear its storage, in which something unsent waits. Once a tab, because Firefox asks the user.
function keepStorage() {
  try {
    if (sessionStorage.getItem("persisted")) return;
    sessionStorage.setItem("persisted", "1");
    navigator.storage?.persist?.().catch(() => {});
  } catch {}
}
// unsent.js removes the drafts that are older than a sign-out, in every tab. A form that has led to the sign-in has not arrived.
addEventListener("submit", ({ target }) => {
  if (!target.matches("[action='/identity/sign-out']")) return;
  remembered("signed-out", Date.now());
  dispatchEvent(new Event("sign-out"));
});
if (location.pathname === "/identity/sign-in") {
  try {
    const drafts = JSON.parse(sessionStorage.getItem("unsent") ?? "null");
    for (const draft of Object.values(drafts ?? {})) draft.isSent = false;
    if (drafts) sessionStorage.setItem("unsent", JSON.stringify(drafts));
  } catch {}
}
const alone = (work) => (navigator.locks ? navigator.locks.request("renewal", work) : work());
// Whether the last renewal was refused, as opposed to not answered.
let isSignedOut = false;
function renew(notWithin = 2000) {
  if (!renewalAddress) return Promise.resolve(false);
  return alone(async () => {
    if (Date.now() - Number(remembered("renewed") || 0) < notWithin) return true;
    // The new cookies must arrive also when the page is left meanwhile: the old one is good no more.
    const asked = { method: "POST", headers: { accept: "application/json" }, keepalive: true };
    const answer = await fetch(renewalAddress, asked);
    isSignedOut = answer.status === 401;
    if (answer.ok) remembered("renewed", Date.now());
    // Whoever has to sign in again leaves no copy behind.
    else if (answer.status === 401) navigator.serviceWorker?.controller?.postMessage({ wish: "forget" });
    return answer.ok;
  }).catch(() => false);
}
if (renewalAddress) setInterval(() => { if (!document.hidden) renew(120000); }, 4 * 60 * 1000);
// [data-renew]: the school has got what further sections need, and the next page's menu is to have them.
if (document.querySelector("[data-renew]")) renew();

// Nobody is signed in here any more: what the till kept of people for selling without a network goes. Sales that wait name an id and stay.
const isAway = "away" in document.body.dataset;
if (!renewalAddress && !isAway && remembered("till")) {
  window.caches?.delete("till");
  localStorage.removeItem("till");
}

// A media query sees the browser's text size, but not text that the reader's own style sheet or an extension has enlarged.
for (const sheet of document.querySelectorAll("[data-large-text]")) {
  const root = document.documentElement, usual = sheet.media;
  new ResizeObserver(() => {
    const media = !matchMedia(usual).matches && root.clientWidth < 18.7 * parseFloat(getComputedStyle(root).fontSize) ? "screen" : usual;
    if (sheet.media !== media) setTimeout(() => { sheet.media = media; });
  }).observe(root);
}

// What changed, for those who hear the page: one calm sentence, never a whole list.
const voice = document.getElementById("said");
const say = (text) => { if (voice && text && voice.textContent !== text) voice.textContent = text; };

// No connection: what is shown stays, and one line says from when it is.
const offline = document.getElementById("offline");
const losses = new Set();
// The moment from which a page is that was kept on this device (worker.js).
const copied = document.body.dataset.copy && new Date(document.body.dataset.copy);
function moment(time) {
  const day = time.toDateString() === new Date().toDateString() ? {} : { day: "numeric", month: "long" };
  const timeZone = document.body.dataset.zone || undefined;
  return time.toLocaleString(document.documentElement.lang, { ...day, hour: "numeric", minute: "2-digit", timeZone });
}
// When each part that follows the server was last heard of. One with an open stream is current, unless the device has slept.
const heard = new Map(), loadedAt = Date.now();
const currentAt = ({ at, isOpen }) => (isOpen && Date.now() - at < 6 * 60 * 1000 ? Date.now() : at);
const asOf = () => copied || new Date(heard.size ? Math.min(...[...heard.values()].map(currentAt)) : loadedAt);
function hear(what, isOpen, at = Date.now()) {
  heard.set(what, { at, isOpen });
  const time = asOf(), written = (parts) => time.toLocaleString(document.documentElement.lang, { ...parts, timeZone: document.body.dataset.zone || undefined });
  if (copied || time <= loadedAt || document.querySelector("[data-counted-at]")) return;
  const clock = written({ hour: "numeric", minute: "2-digit", hourCycle: "h23" }).replace(/^0(?=\d)/, "");
  for (const line of document.querySelectorAll("[data-as-of]")) line.textContent = `${line.dataset.asOf} ${written({ day: "numeric", month: "long" })}, ${clock}.`;
}
function stopHearing(what) {
  hear(what, false, heard.has(what) ? currentAt(heard.get(what)) : loadedAt);
}
function lost(what, isLost) {
  if (what === "network") heard.forEach((_, part) => isLost && stopHearing(part));
  else if (!isLost) hear(what, false);
  const before = losses.size;
  losses[isLost ? "add" : "delete"](what);
  if (!offline || Boolean(before) === Boolean(losses.size)) return;
  offline.hidden = !losses.size;
  if (!losses.size) return say(offline.dataset.back);
  offline.querySelector("time").textContent = moment(asOf());
  say(offline.textContent.trim());
}
addEventListener("offline", () => lost("network", true));
addEventListener("online", () => lost("network", false));
if (copied) lost("copy", true);
if (isAway) {
  // A network that comes and goes must not undo a link that was just pressed: at an alarm it leads to the roll call.
  const again = () => location.reload();
  addEventListener("online", again);
  addEventListener("click", ({ target }) => { if (target.closest?.("a[href]")) removeEventListener("online", again); });
}

// A device that keeps the roll call renews it from every page, and leads to it while one is running or there is no connection.
let wayToRollCall;
function leadToRollCall(text) {
  if (!wayToRollCall && !text) return;
  if (!wayToRollCall) {
    wayToRollCall = Object.assign(document.createElement("p"), { className: "strip noprint way-to-roll-call" });
    wayToRollCall.append(Object.assign(document.createElement("a"), { className: "btn btn--main", href: "/access/roll-call" }));
    if (voice) voice.after(wayToRollCall);
    else document.getElementById("main")?.prepend(wayToRollCall);
  }
  wayToRollCall.hidden = !text;
  wayToRollCall.firstChild.textContent = text;
}
function followRollCall() {
  const keptRollCall = JSON.parse(remembered("roll-call"));
  const lead = () => window.caches?.match("/access/roll-call", { cacheName: "roll-call", ignoreVary: true }).then((page) => page && leadToRollCall(keptRollCall.title));
  addEventListener("offline", lead);
  if (isAway || copied) lead();
  else if (document.body.dataset.rollCall) document.head.append(Object.assign(document.createElement("script"), { src: document.body.dataset.rollCall }));
}
if (remembered("roll-call") && !document.getElementById("roll-call")) followRollCall();

// Makes what is in `place` equal to what is in `wanted`, and touches nothing that is equal: focus, folds and open questions stay.
function patch(place, wanted) {
  const named = new Map([...place.children].filter((one) => one.id).map((one) => [one.id, one]));
  const unnamed = [...place.childNodes].filter((one) => !one.id);
  const children = [...wanted.childNodes].map((next) => {
    const at = next.id ? -1 : unnamed.findIndex((one) => one.nodeName === next.nodeName);
    const own = next.id ? named.get(next.id) : unnamed.splice(at, at < 0 ? 0 : 1)[0];
    if (own?.nodeName !== next.nodeName) return next;
    if (own.nodeType !== Node.ELEMENT_NODE) own.nodeValue = next.nodeValue;
    else if (!own.matches("details.confirm") && !own.isEqualNode(next)) {
      for (const name of own.getAttributeNames()) if (name !== "open" && !next.hasAttribute(name)) own.removeAttribute(name);
      for (const { name, value } of next.attributes) if (name !== "open" && own.getAttribute(name) !== value) own.setAttribute(name, value);
      patch(own, next);
    }
    return own;
  });
  for (const child of [...place.childNodes]) if (!children.includes(child)) child.remove();
  children.forEach((child, at) => { if (place.childNodes[at] !== child) place.insertBefore(child, place.childNodes[at] ?? null); });
}

// <div data-live="/address" data-event="name">: its contents are replaced by each event's data; [data-say] in it is read aloud.
// With data-patched only what differs is changed, so the page goes on also while somebody's focus is in it. A <template data-into="id"> in
// the data is then for another place, and a [data-if-filled] around that place is hidden while it has no heading of a part.
function redraw(place, data) {
  if ("patched" in place.dataset) {
    const { content } = Object.assign(document.createElement("template"), { innerHTML: data });
    const sentence = [content, ...[...content.querySelectorAll("template")].map((part) => part.content)]
      .map((part) => part.querySelector("[data-say]")?.textContent.trim()).find(Boolean);
    for (const part of content.querySelectorAll("template[data-into]")) {
      part.remove();
      const other = document.getElementById(part.dataset.into), around = other?.closest("[data-if-filled]");
      if (other) patch(other, part.content);
      if (around) around.hidden = !around.querySelector("h3");
      for (const one of other?.querySelectorAll("[data-fragment]") ?? []) fill(one);
    }
    patch(place, content);
    for (const one of place.querySelectorAll("[data-fragment]")) fill(one);
    for (const details of place.querySelectorAll("details.confirm")) askInDialog(details);
    return say(sentence);
  }
  // Whoever types or reads with the keyboard there is not interrupted; what was folded stays folded.
  if (place.contains(document.activeElement)) return;
  const folded = new Map([...place.querySelectorAll("details[id]")].map((one) => [one.id, one.open]));
  // What we sent is our own markup.
  place.innerHTML = data;
  for (const one of place.querySelectorAll("details[id]")) if (folded.has(one.id)) one.open = folded.get(one.id);
  for (const one of place.querySelectorAll("[data-fragment]")) fill(one);
  say(place.querySelector("[data-say]")?.textContent.trim());
}
// <div data-live data-refreshes="id">: the element with that id sums up the same facts, so it is read from the page again when they change.
const summed = new WeakMap(), lettersOf = (place) => place?.textContent.replace(/\s/g, "");
async function refreshSums(place) {
  const id = place.dataset.refreshes, text = lettersOf(place);
  if (!id || summed.get(place) === text) return;
  summed.set(place, text);
  const html = await readFragment(location.pathname + location.search).catch(() => null);
  if (summed.get(place) !== text) return;
  const page = new DOMParser().parseFromString(html ?? "", "text/html");
  // A page of another moment, such as a copy kept on this device, is of no use. The next event tries again.
  if (lettersOf(page.querySelector(`[data-refreshes="${id}"]`)) === text) patch(document.getElementById(id), page.getElementById(id));
  else summed.delete(place);
}
// A hidden tab keeps no stream, and catches up when it is shown. A server with too many streams sends what is due and then the event
// «poll», which says how long to wait before asking again.
function follow(place) {
  let source, again, silence, cursor, pollingSince, mayRenew = true;
  function close() {
    source?.close();
    source = undefined;
    stopHearing(place);
    clearTimeout(again);
  }
  function openIn(pause) {
    close();
    again = setTimeout(open, pause);
  }
  function open() {
    const address = place.dataset.live;
    const after = cursor ? `${address.includes("?") ? "&" : "?"}after=${encodeURIComponent(cursor)}` : "";
    const own = source = new EventSource(address + after);
    own.addEventListener("open", () => { mayRenew = true; clearTimeout(silence); silence = undefined; lost(place, false); hear(place, true); });
    own.addEventListener("poll", (event) => {
      // The cursor 0 asks for everything. Like a stream that outlives its token, that refreshes what depends on the time of day.
      pollingSince ??= Date.now();
      cursor = Date.now() - pollingSince < 5 * 60 * 1000 ? event.lastEventId : "0";
      if (cursor === "0") pollingSince = undefined;
      openIn(Number(event.data));
    });
    own.addEventListener("error", async () => {
      stopHearing(place);
      // A stream ends with its token and is opened again at once; only a longer silence is worth a word, and asking for everything.
      silence ??= setTimeout(() => {
        lost(place, true);
        if (cursor !== "0" && source?.readyState === EventSource.CONNECTING) openIn(0);
        cursor = "0";
      }, 8000);
      // One that was refused needs a new token first, and the browser gives up on it: it is tried again calmly.
      if (own.readyState !== EventSource.CLOSED) return;
      const isRenewed = mayRenew && await renew();
      if (own !== source || (!isRenewed && (isSignedOut || !renewalAddress))) return;
      mayRenew = !isRenewed;
      openIn(isRenewed ? 0 : 10000 + Math.random() * 10000);
    });
    for (const name of [place.dataset.event || "change", "unread"]) own.addEventListener(name, ({ data }) => {
      if (data && name === "unread") return recount?.(JSON.parse(data));
      if (data) {
        redraw(place, data);
        hear(place, true);
        return refreshSums(place);
      }
      // An open stream would come again, and break off the reload of a slow page.
      close();
      location.reload();
    });
  }
  let wasHidden;
  function followIfShown() {
    if (wasHidden === document.hidden) return;
    wasHidden = document.hidden;
    if (!document.hidden) return open();
    close();
    clearTimeout(silence);
    silence = pollingSince = undefined;
    mayRenew = true;
    cursor = "0";
  }
  stopHearing(place);
  document.addEventListener("visibilitychange", followIfShown);
  followIfShown();
}
for (const place of document.querySelectorAll("[data-live]")) {
  // A sentence instead of everything that was drawn anew.
  if (place.querySelector("[data-say]")) place.removeAttribute("aria-live");
  if (place.dataset.refreshes) summed.set(place, lettersOf(place));
  follow(place);
}

// Returns the response's text, or null if it is refused. A redirection says that the token has run out: it is renewed once, and asked again.
async function readFragment(address) {
  const read = () => fetch(address, { headers: { accept: "text/html" }, redirect: "manual" });
  let answer = await read();
  if (answer.type === "opaqueredirect" && (await renew())) answer = await read();
  return answer.ok ? answer.text() : null;
}

// <div data-fragment="…?day=1" data-batch="/path?child=2">: fragments with the same path that are filled at once share one request, which
// has both queries of each and returns an array of their texts. Returns nothing for a fragment that has to be requested by itself.
const batches = new Map();
async function readInBatch(place) {
  if (!place.dataset.batch) return null;
  const [path, query] = place.dataset.batch.split("?");
  if (!batches.has(path)) batches.set(path, { queries: [], texts: sendBatch(path).catch(() => null) });
  const { queries, texts } = batches.get(path);
  const index = queries.push(`${query}&${place.dataset.fragment.split("?")[1]}`) - 1;
  return (await texts)?.[index];
}
async function sendBatch(path) {
  // The other fragments join during this wait. A phone that keeps pages for offline use stores each fragment under its own address.
  const keepsPages = await (navigator.serviceWorker?.controller && window.caches?.has("pocket").catch(() => false));
  const { queries } = batches.get(path);
  batches.delete(path);
  return keepsPages || queries.length < 2 ? null : JSON.parse(await readFragment(`${path}?${queries.join("&")}`));
}

// <div data-fragment="/address">: filled by another service; the calm words inside stay if it is away. Drawn anew with what is around it, it
// shows at once what it said before. Inside a <details data-lazy> it is asked for when that is unfolded.
const fragments = new Map(), lastAsked = new WeakMap();
function fill(place) {
  const address = place.dataset.fragment;
  if (fragments.has(address)) place.innerHTML = fragments.get(address);
  const fold = place.closest("details[data-lazy]");
  if (fold) fold.ontoggle = () => { if (fold.open) fold.querySelectorAll("[data-fragment]").forEach(fill); };
  if (fold && !fold.open) return;
  const read = readInBatch(place).then((text) => text ?? readFragment(address));
  place.setAttribute("aria-busy", "true");
  lastAsked.set(place, read);
  read
    .then((text) => {
      // A slow answer must not replace that of a later request.
      if (lastAsked.get(place) !== read) return;
      // An empty answer ends what the service said before, and leaves the calm words alone.
      if (text === null || (!text && !fragments.has(address))) return;
      fragments.set(address, text);
      place.innerHTML = text;
    })
    .catch(() => {}).finally(() => place.removeAttribute("aria-busy"));
}
for (const place of document.querySelectorAll("[data-fragment]")) fill(place);

// The first page of a member of staff says that a roll call is running. It asks once a minute while it is in view, and no copy is kept.
const runningRollCall = document.querySelector(".running-roll-call");
if (runningRollCall && !copied) {
  let said = "";
  const ask = async () => {
    if (document.hidden || isSignedOut || !navigator.onLine) return;
    const text = (await readFragment(runningRollCall.dataset.source).catch(() => null))?.trim() ?? said;
    if (text !== said) runningRollCall.innerHTML = said = text;
    // On somebody's own phone the answer names the school whose roll call it should keep.
    const offer = runningRollCall.querySelector("template");
    offer?.remove();
    if (!offer || remembered("roll-call")) return;
    remembered("roll-call", JSON.stringify({ ...offer.dataset }));
    if (remembered("roll-call")) followRollCall();
  };
  // The table of marks shares the section of a teacher's first page. Opened by a link, it asks only after the first minute.
  if (!document.querySelector(".grid-state") || performance.getEntriesByType("navigation")[0]?.redirectCount) ask();
  setInterval(ask, 60000);
  for (const event of ["online", "visibilitychange"]) addEventListener(event, ask);
}

// <span data-unread="messages">: how much of a section is not read, as Notifier counts it; with no name all of it. Its own pages ask
// each time, because they change it, unless they bring the counts in [data-counted] and come fresh from the server.
const counters = [...document.querySelectorAll("[data-unread]")];
// Takes one section's count from a stream.
let recount;
if (counters.length) {
  const kept = (value) => { try { return value ? sessionStorage.setItem("unread", JSON.stringify(value)) : JSON.parse(sessionStorage.getItem("unread")); } catch { return null; } };
  const show = (counts) => {
    for (const place of counters) {
      const own = counts.filter((one) => one.count && (!place.dataset.unread || one.section === place.dataset.unread));
      place.hidden = !own.length;
      const words = Object.assign(document.createElement("span"), { className: "vh", textContent: `, ${own.map((one) => one.words).join(", ")}` });
      place.replaceChildren(String(own.reduce((sum, one) => sum + one.count, 0)), words);
    }
  };
  recount = (one) => {
    const counts = [...(kept()?.counts ?? drawnCounts).filter(({ section }) => section !== one.section), one];
    show(counts);
    kept({ at: Date.now(), counts });
  };
  const drawnCounts = counters.filter((place) => place.dataset.words)
    .map(({ dataset, textContent }) => ({ section: dataset.unread, count: parseInt(textContent), words: dataset.words }));
  const known = kept();
  const isFresh = !copied && performance.getEntriesByType("navigation")[0]?.type !== "back_forward";
  if (isFresh && document.querySelector("[data-counted]")) {
    kept({ at: Date.now(), counts: drawnCounts });
  } else if (known && Date.now() - known.at < 60000 && !location.pathname.startsWith("/notifier/") && location.pathname !== "/") show(known.counts);
  else {
    fetch("/notifier/unread", { headers: { accept: "application/json" }, redirect: "manual" })
      .then((answer) => (answer.ok ? answer.json() : null))
      .then((answer) => { if (answer) { show(answer.counts); kept({ at: Date.now(), counts: answer.counts }); } })
      .catch(() => {});
  }
}

// <ul data-names="/a class's people">: a service that keeps no names shows numbers; whoever may read the class's list gets its
// names before them, in its order.
for (const place of document.querySelectorAll("[data-names]")) {
  const read = () => fetch(place.dataset.names, { headers: { accept: "application/json" }, redirect: "manual" });
  read()
    .then((answer) => (answer.status === 401 ? renew().then((done) => (done ? read() : answer)) : answer))
    .then((answer) => (answer.ok ? answer.json() : { people: [] }))
    .then(({ people }) => {
      for (const { id, name } of people) {
        const number = place.querySelector(`[data-person="${id}"]`);
        if (!number) continue;
        place.append(number.closest("li"));
        number.before(Object.assign(document.createElement("b"), { textContent: name }), ", ");
        number.replaceWith(...number.childNodes);
      }
    })
    .catch(() => {});
}

// <form data-once>, also in a fragment: a second press changes nothing.
addEventListener("submit", ({ target: form }) => {
  if (form.matches("[data-once]")) setTimeout(() => { for (const button of form.querySelectorAll("button")) button.disabled = true; });
}, true);
// Back in history: buttons that were pressed can be pressed again.
addEventListener("pageshow", (event) => {
  if (event.persisted) for (const button of document.querySelectorAll("form[data-once] button")) button.disabled = false;
});
// After Back a browser fetches the page anew and fills in what was typed: the form must keep its number too, or what is sent again would not
// be known as the same. The number stays with the place in the history.
const numbers = [...document.querySelectorAll("form [type=hidden][name=id], form [type=hidden][name=once], form [type=hidden][name=sale]")];
if (numbers.length) {
  const kept = history.state?.numbers;
  if (kept?.length === numbers.length) numbers.forEach((field, index) => { field.value = kept[index]; });
  else {
    // A copy is sent from more than once, each time with a number of its own.
    if (copied) for (const field of numbers) field.value = crypto.randomUUID();
    history.replaceState({ ...history.state, numbers: numbers.map((field) => field.value) }, "");
  }
}

// What the address names may lie in a fold, which not every browser opens by itself.
const addressed = document.getElementById(location.hash.slice(1));
const foldAround = addressed?.parentElement.closest("details:not([open])");
if (foldAround) {
  foldAround.open = true;
  addressed.scrollIntoView();
}

// A form that came back with errors: the first of them is where one goes on, and typing replaces what was refused.
const wrong = document.querySelector("[aria-invalid=true]") || document.querySelector(".wrong")?.closest(".field, fieldset")?.querySelector("input, select, textarea");
if (wrong) {
  wrong.focus({ preventScroll: true });
  if (wrong.matches("input")) wrong.select();
  wrong.scrollIntoView({ block: "center", inline: "nearest" });
}

// <form data-typed>, and every form for several lines of text or for files: whoever leaves with something not sent is asked first.
const typedForms = [...document.forms].filter((form) => form.hasAttribute("data-typed") || form.querySelector("textarea, [type=file]"));
const hasFiles = (form) => form.hasAttribute("data-has-files") || [...form.elements].some((field) => field.files?.length);
const isText = (field) => field.matches("textarea, input:not([type=hidden]):not([type=checkbox]):not([type=radio]):not([type=file])");
// What a refused form brings back was typed and is not saved.
const isRefused = (form) => form.dataset.typed === "before" || form.querySelector("[aria-invalid=true]");
const hasTyped = (form) => [...form.elements].some((field) => isText(field) && (isRefused(form) ? field.value : field.value !== field.defaultValue));
const isWritten = (form) => form.hasAttribute("data-typed") || form.querySelector("textarea");
let sentForm, mayLeave = false;
const isUnsent = (form) => form !== sentForm && (hasFiles(form) || (isWritten(form) && hasTyped(form)));
const wouldLose = () => !mayLeave && typedForms.some(isUnsent);
if (typedForms.length && document.body.dataset.leave) {
  addEventListener("submit", (event) => { if (!event.defaultPrevented) sentForm = event.target; });
  addEventListener("beforeunload", (event) => { if (wouldLose()) event.preventDefault(); });
  // Not every telephone asks by itself.
  addEventListener("click", (event) => {
    const link = event.target.closest?.("a[href]");
    if (!link || event.defaultPrevented || event.button || event.ctrlKey || event.metaKey || event.shiftKey || link.target || link.hasAttribute("download")) return;
    if (link.pathname === location.pathname && link.search === location.search && link.hash) return;
    if (!wouldLose()) return;
    if (confirm(document.body.dataset.leave)) mayLeave = true;
    else event.preventDefault();
  });
  addEventListener("pageshow", () => { sentForm = undefined; mayLeave = false; });
}

// <details class="confirm">: what unfolds in place without scripts becomes a dialog, where the browser has them.
function askInDialog(details) {
  if (!window.HTMLDialogElement || details.querySelector("dialog")) return;
  const summary = details.querySelector("summary"), body = details.querySelector(".confirm-body"), heading = body.querySelector("h3");
  const dialog = document.createElement("dialog");
  heading.id ||= `${details.id}-heading`;
  dialog.setAttribute("aria-labelledby", heading.id);
  summary.setAttribute("aria-haspopup", "dialog");
  details.append(dialog);
  dialog.append(body);
  const back = document.createElement("button");
  back.type = "button"; back.className = "btn"; back.textContent = details.dataset.back || "×";
  back.addEventListener("click", () => dialog.close());
  body.querySelector(".acts").append(back);
  summary.addEventListener("click", (event) => { event.preventDefault(); details.open = true; dialog.showModal(); back.focus(); });
  dialog.addEventListener("close", () => { details.open = false; summary.focus(); });
}
for (const details of document.querySelectorAll("details.confirm")) askInDialog(details);

// The menu of the round «?» and the list of one's schools: Esc and a press elsewhere close them.
for (const menu of document.querySelectorAll(".help, .workplace")) {
  addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || !menu.open) return;
    menu.open = false;
    menu.querySelector("summary").focus();
  });
  addEventListener("click", (event) => { if (!menu.contains(event.target)) menu.open = false; });
}

// «/» leads to the search in the header. In the Russian layout that key gives a full stop.
addEventListener("keydown", (event) => {
  const isSlash = event.key === "/" || (event.code === "Slash" && event.key === ".");
  if (!isSlash || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
  const field = document.querySelector(".top-search [name=q]");
  if (!field || event.target.closest?.("input, textarea, select, [contenteditable], .grid, [role=grid], dialog")) return;
  event.preventDefault();
  field.focus();
  field.select();
});

// A table of results: Enter and the arrows lead down and up a column, ← and → to the next one and to what belongs to the pupil.
// Behind the last cell is the button that saves, and Ctrl+Enter presses it from anywhere.
for (const book of document.querySelectorAll("[data-grid]")) {
  const rows = [...book.querySelectorAll("tr")].map((row) => [...row.querySelectorAll("input[data-cell]")]);
  const cells = [...Array(Math.max(0, ...rows.map((row) => row.length))).keys()].flatMap((column) => rows.flatMap((row) => row[column] || []));
  const form = book.closest("form"), save = form.querySelector("[data-save]");
  const beside = (cell) => cell.closest("tr").querySelector("a[tabindex]");
  const open = book.querySelector("thead .open"), before = open?.previousElementSibling;
  // Where it stands among the others, for at an edge it stays in view; a wide screen shows what comes after it too.
  const show = () => {
    const end = before.offsetLeft - book.firstElementChild.offsetLeft + before.offsetWidth + open.offsetWidth, rest = book.scrollWidth - end;
    const after = book.clientWidth / (book.querySelector(".brought") ? 3 : 6);
    book.scrollLeft = end + (book.clientWidth < 700 ? 0 : Math.min(rest, after)) - book.clientWidth;
  };
  const go = (to) => { to?.focus(); to?.select?.(); };
  if (before) {
    show();
    // Once more when everything has its width; then one goes on where the address says.
    addEventListener("load", () => {
      const cell = cells.find((one) => `#${one.id}` === location.hash);
      show();
      go(cell);
      // The browser puts the cell at the top of the window, where nobody sees the days above it.
      if (cell) setTimeout(() => {
        scrollTo(0, 0);
        for (const one of [open, cell]) one.scrollIntoView({ block: "nearest" });
      });
    }, { once: true });
  }
  // Cells copied from a spreadsheet fill the table downward and to the right. An empty one leaves what stands there.
  book.addEventListener("paste", (event) => {
    const top = rows.findIndex((row) => row.includes(event.target));
    const lines = (event.clipboardData?.getData("text/plain") || "").trimEnd().split(/\r\n?|\n/).map((line) => line.split("\t"));
    if (top < 0 || lines.flat().length < 2) return;
    event.preventDefault();
    const left = rows[top].indexOf(event.target);
    const pasted = lines.flatMap((line, down) => line.map((text, right) => [rows[top + down]?.[left + right], text.trim()])).filter(([, text]) => text);
    // A heading or a column of names was copied along: every mark would go to the wrong cell.
    if (pasted.some(([cell]) => !cell)) return alert(book.dataset.misfit);
    for (const [cell, text] of pasted) cell.value = text;
    go(pasted.pop()?.[0]);
  });
  form.addEventListener("keydown", (event) => {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) { event.preventDefault(); return form.requestSubmit(save); }
    const at = cells.indexOf(event.target);
    if (at < 0) {
      if (event.key === "ArrowLeft" && event.target.matches("a[tabindex]")) go([...event.target.closest("tr").querySelectorAll("input[data-cell]")].pop());
      return;
    }
    const { value, selectionStart, selectionEnd } = event.target;
    // An arrow leaves a bare mark at once; through a comment it moves letter by letter.
    const isBare = !/\s/.test(value);
    const isAtEnd = (isBare || selectionEnd === value.length) && !event.shiftKey;
    const isAtStart = (isBare || selectionStart === 0) && !event.shiftKey;
    const row = rows.find((one) => one.includes(event.target)), column = row.indexOf(event.target);
    const steps = {
      Enter: cells[at + 1] || save, ArrowDown: cells[at + 1], ArrowUp: cells[at - 1],
      ...(isAtEnd && { ArrowRight: row[column + 1] || beside(event.target) }), ...(isAtStart && column && { ArrowLeft: row[column - 1] }),
    };
    if (!(event.key in steps)) return;
    event.preventDefault();
    go(steps[event.key]);
  });
}

// <div data-keypad hidden> in a form: digits for fingers, where a terminal has no keyboard; a full field hands over to the next.
for (const pad of document.querySelectorAll("[data-keypad]")) {
  const fields = [...pad.closest("form").querySelectorAll("input[maxlength]")];
  // data-digits: how many digits fill a field that also takes dashes and spaces between them.
  const isFull = (one) => one.value.replace(/\D/g, "").length >= (one.dataset.digits || one.maxLength);
  // After a wrong PIN the number stands there already: the digits go where something is missing.
  let field = fields.find((one) => !isFull(one)) || fields[0];
  pad.hidden = false;
  for (const one of fields) one.addEventListener("focus", () => { field = one; });
  for (const key of pad.querySelectorAll("button[value]")) key.addEventListener("click", () => {
    if (!key.value) field.value = field.value.slice(0, -1);
    else if (!isFull(field)) field.value += key.value;
    const next = fields[fields.indexOf(field) + 1];
    if (next && isFull(field)) (field = next).focus();
  });
}

// <form data-drop>: a file that is chosen, or dropped anywhere on the page, is sent at once.
for (const form of document.querySelectorAll("form[data-drop]")) {
  const field = form.querySelector("input[type=file]");
  field.addEventListener("change", () => { if (field.files.length) form.requestSubmit(); });
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    event.preventDefault();
    if (!event.dataTransfer.files.length) return;
    field.files = event.dataTransfer.files;
    form.requestSubmit();
  });
}

// <ul data-first="15">, or a table's body: a long list shows so many rows, and a button below it brings as many more. Paper gets them all.
for (const list of document.querySelectorAll("[data-first]")) {
  const step = Number(list.dataset.first), rest = [...list.children].slice(step);
  if (rest.length < 3 || rest.some((row) => row.matches(":target") || row.querySelector(":target, [aria-invalid]"))) continue;
  const button = Object.assign(document.createElement("button"), { type: "button", className: "btn" });
  const below = Object.assign(document.createElement("p"), { className: "acts" });
  // The way to the next page waits until this one is shown whole, or it would lead past rows that nobody saw. One press does that.
  const next = (list.closest("form") || list).nextElementSibling;
  const link = next?.matches(".pager, .more") && next.querySelector("[rel=next]");
  const onward = link && (next.querySelector("[rel=prev]") ? link : next);
  const hide = () => {
    for (const row of rest) row.hidden = true;
    if (onward) onward.hidden = rest.length > 0;
    button.textContent = `${document.body.dataset.more} (${rest.length})`;
    below.hidden = !rest.length;
  };
  button.addEventListener("click", () => {
    const rows = rest.splice(0, onward ? rest.length : step);
    for (const row of rows) row.hidden = false;
    rows[0].tabIndex = -1;
    rows[0].focus();
    hide();
  });
  addEventListener("beforeprint", () => { for (const row of rest) row.hidden = false; });
  addEventListener("afterprint", hide);
  below.append(button);
  (list.closest("table") || list).after(below);
  hide();
}

for (const button of document.querySelectorAll("[data-print]")) button.addEventListener("click", () => print());
// What is folded on the screen is whole on paper, unless it only folds a form or a question. <details data-printed> is whole in any case.
addEventListener("beforeprint", () => {
  const holdsForm = (one) => one.querySelector(":scope > form, :scope > .form, :scope > .field, :scope > .group");
  const folded = [...document.querySelectorAll("main details:not([open])")]
    .filter((one) => one.matches("[data-printed]") || !(one.matches(".confirm, .why, [data-lazy]") || holdsForm(one)));
  for (const one of folded) one.open = true;
  addEventListener("afterprint", () => { for (const one of folded) one.open = false; }, { once: true });
  for (const place of document.querySelectorAll("[data-printed-on]")) {
    place.textContent = `${place.dataset.printedOn} ${new Date().toLocaleDateString("ru", { timeZone: document.body.dataset.zone || undefined })}.`;
  }
});
// A table that is wider than the sheet is made as much smaller as it takes. Only here is the page already laid out for paper.
matchMedia("print").addListener(({ matches }) => {
  for (const table of document.querySelectorAll("main table")) {
    table.style.zoom = "";
    const room = table.parentElement.clientWidth, width = table.offsetWidth;
    if (matches && room && width > room + 1) table.style.zoom = (0.94 * room) / width;
    if (!table.getAttribute("style")) table.removeAttribute("style");
  }
});

// What all services keep of somebody, put together here: each file is asked for with the reader's own session.
for (const button of document.querySelectorAll("[data-collect]")) {
  const list = button.closest("section").querySelector("[data-package]");
  button.hidden = false;
  button.addEventListener("click", async () => {
    button.disabled = true;
    const parts = await Promise.all([...list.querySelectorAll("li")].map(async (line) => {
      const said = line.querySelector("[role=status]");
      try {
        const answer = await fetch(line.querySelector("a").href, { headers: { accept: "application/json" } });
        if (!answer.ok) throw new Error(answer.status);
        const part = await answer.json();
        said.textContent = list.dataset.done;
        return part;
      } catch {
        said.textContent = list.dataset.away;
        return null;
      }
    }));
    button.disabled = false;
    // A part that is missing makes no package: half of everything looks like all of it.
    if (parts.includes(null)) return;
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob([JSON.stringify(parts, null, 1)], { type: "application/json" }));
    link.download = list.dataset.package;
    link.click();
    URL.revokeObjectURL(link.href);
  });
}
