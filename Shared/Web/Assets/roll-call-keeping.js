// What a telephone keeps for a roll call, and how it gets to the server (BY-09). roll-call.js draws it; on all other pages app.js loads this
// file alone, so that the list stays fresh and marks that wait are sent.
//
// The page and the list have names in them: they lie in the cache «roll-call», which worker.js serves and erases at sign-out. The marks
// (starts, ends, ticks) lie in localStorage, each under a key of its own, and go only when the server has them.
"use strict";

const rollCall = (() => {
  const [store, pageAddress, listAddress, marksAddress] = ["roll-call", "/access/roll-call", "/access/roll-call/list", "/access/roll-call/marks"];
  const [prefix, patience, most] = ["roll-call:", 10000, 2000];
  const ignore = () => undefined;
  const opened = async () => (window.caches ? caches.open(store) : undefined);
  const found = async (address) => window.caches?.match(address, { cacheName: store, ignoreVary: true });

  // The server's list with `offset`, what our clock lacks to the server's.
  let list;
  // "" while the server answers, or why it does not: "away", "signed-out", "refused".
  let trouble = "";
  const now = () => Date.now() + (list?.offset ?? 0);

  // MARK: Marks

  // Where localStorage is full or forbidden, marks live as long as the page.
  const unstored = new Map();
  function entries() {
    const all = new Map();
    try {
      for (const key of Object.keys(localStorage)) if (key.startsWith(prefix)) all.set(key, localStorage.getItem(key));
    } catch { /* none are stored */ }
    for (const [key, text] of unstored) all.set(key, text);
    return [...all].flatMap(([key, text]) => {
      try { return [{ key, text, mark: JSON.parse(text) }]; } catch { return []; }
    });
  }
  function drop(key) {
    unstored.delete(key);
    try { localStorage.removeItem(key); } catch { /* it was not stored */ }
  }
  function note(kind, id, fields) {
    const key = `${prefix}${kind}:${id}`, text = JSON.stringify({ kind, id, school: list.school, heardAt: list.now, at: now(), clock: Date.now(), ...fields });
    try {
      localStorage.setItem(key, text);
      unstored.delete(key);
    } catch { unstored.set(key, text); }
  }
  const marks = (kind) => entries().map(({ mark }) => mark).filter((mark) => mark.school === list?.school && (!kind || mark.kind === kind));

  // The roll call that is running as far as this telephone knows, with the ticks that stand; nothing when there is none.
  function current() {
    if (!list) return undefined;
    const ended = new Set(marks("end").map((mark) => mark.id));
    const heard = list.call ? [{ id: list.call.start, at: list.call.beganAt, ...list.call }] : [];
    const own = marks("start").filter((mark) => !list.call?.starts.includes(mark.id)).map((mark) => ({ ...mark, starts: [mark.id], ticks: [] }));
    const last = [...heard, ...own].sort((one, other) => one.at - other.at).pop();
    if (!last || last.starts.some((id) => ended.has(id)) || Math.abs(now() - last.at) >= list.longest) return undefined;
    const ticks = new Map(last.ticks.map((tick) => [tick.id, tick]));
    for (const mark of marks("tick")) {
      if (!last.starts.includes(mark.start)) continue;
      if (mark.isWithdrawn) ticks.delete(mark.id);
      else ticks.set(mark.id, mark);
    }
    return { start: last.id, beganAt: last.at, ticks: [...ticks.values()] };
  }

  const begin = () => note("start", crypto.randomUUID());
  function end() {
    const call = current();
    if (call) note("end", call.start);
  }
  // Without `person` it is somebody who is on no list, by `name`.
  function tick(person, name) {
    const call = current();
    if (call) note("tick", crypto.randomUUID(), { start: call.start, person: person ?? crypto.randomUUID(), name, by: list.reader });
  }
  // Only the ticks that are seen here: one that waits on another telephone stands.
  function untick(isMeant) {
    const call = current();
    for (const { id, person, name } of call?.ticks.filter(isMeant) ?? []) note("tick", id, { start: call.start, person, name, isWithdrawn: true });
  }

  // MARK: The list

  async function load(school) {
    const kept = await found(listAddress).then((answer) => answer?.json()).catch(ignore);
    if (kept && kept.school === (school ?? kept.school) && kept.now >= (list?.now ?? 0)) list = kept;
  }

  async function erase() {
    list = undefined;
    await window.caches?.delete(store).catch(ignore);
  }
  // A sign-in that has run out takes the list with it, but not in the middle of a roll call.
  const eraseUnlessRunning = () => (current() ? undefined : erase());
  addEventListener("submit", ({ target }) => { if (target.matches("[action='/identity/sign-out']")) erase(); });

  // The page with its files. The page comes last, so that one that is kept has all it needs; files of an earlier version go after it.
  async function keepPage(school) {
    const cache = await opened(), answer = await fetch(`${pageAddress}?school=${school}`, { headers: { accept: "text/html" }, redirect: "manual" });
    if (!cache || !answer.ok) return;
    const text = await answer.text();
    const files = [...new Set([...text.matchAll(/(?:src|href)="(\/access\/assets\/[^"]+\.[0-9a-f]{12}\.\w+)"/g)].map(([, address]) => address))];
    for (const address of files) if (!(await cache.match(address, { ignoreVary: true }))) await cache.add(address);
    const headers = new Headers(answer.headers);
    for (const name of ["content-encoding", "content-length"]) headers.delete(name);
    headers.set("zvonok-school", school);
    headers.set("zvonok-kept", Date.now());
    await cache.put(pageAddress, new Response(text, { headers }));
    for (const { url } of await cache.keys()) if (![...files, pageAddress, listAddress].includes(new URL(url).pathname)) await cache.delete(url, { ignoreVary: true });
  }

  // MARK: The server

  async function ask(address, body) {
    const stop = new AbortController(), timer = setTimeout(() => stop.abort(), patience);
    try {
      const headers = { accept: "application/json", ...(body && { "content-type": "application/json" }) };
      const answer = await fetch(address, { method: body ? "POST" : "GET", headers, body: body && JSON.stringify(body()), signal: stop.signal });
      return { status: answer.status, value: answer.ok ? await answer.json() : undefined };
    } catch {
      return { status: 0 };
    } finally {
      clearTimeout(timer);
    }
  }

  // Sends what waits and takes the list as it is now. A mark that changed meanwhile stays for the next time.
  async function exchange(school) {
    const waiting = entries().filter(({ mark }) => mark.school === school);
    const sent = [...waiting.filter(({ mark }) => mark.kind !== "tick"), ...waiting.filter(({ mark }) => mark.kind === "tick").slice(0, most)];
    const of = (kind) => sent.map(({ mark }) => mark).filter((mark) => mark.kind === kind);
    const press = ({ id, heardAt, at, clock }) => ({ start: id, moment: { heardAt, at, age: Date.now() - clock } });
    const body = () => ({
      starts: of("start").map(press), ends: of("end").map(press),
      ticks: of("tick").map(({ id, start, person, name, isWithdrawn = false, by }) => ({ id, start, person, name, isWithdrawn, by })),
    });
    const once = () => (sent.length ? ask(`${marksAddress}?school=${school}`, body) : ask(`${listAddress}?school=${school}`));
    let answer = await once();
    if (answer.status === 401) {
      const isRenewed = await Promise.race([renew(), new Promise((done) => setTimeout(done, patience))]);
      if (isRenewed) answer = await once();
    }
    if (!answer.value) {
      trouble = answer.status === 404 ? "refused" : answer.status === 401 && isSignedOut ? "signed-out" : "away";
      if (trouble === "signed-out") await eraseUnlessRunning();
      if (trouble !== "refused") return;
      // Whoever does not work at this school keeps no list of it.
      remembered(store, "");
      return erase();
    }
    trouble = "";
    list = { ...answer.value, offset: answer.value.now - Date.now() };
    // Nothing is put back after a sign-out in another tab.
    const isKeeping = await window.caches?.has(store).catch(ignore), copy = new Response(JSON.stringify(list));
    if (isKeeping) await opened().then((cache) => cache.put(listAddress, copy)).catch(ignore);
    const still = new Map(entries().map(({ key, text }) => [key, text]));
    for (const { key, text } of sent) if (still.get(key) === text) drop(key);
  }

  // One exchange at a time, also among tabs: an older answer never replaces a newer one.
  let turn = Promise.resolve();
  const sync = (school) => (turn = turn.then(() => (navigator.locks ? navigator.locks.request(store, () => exchange(school)) : exchange(school))).catch(ignore));

  // Makes this device one that keeps the roll call; gives whether the page will open without a network.
  async function keep(school, words) {
    remembered(store, JSON.stringify({ school, ...words }));
    if (!navigator.serviceWorker) return false;
    const registered = navigator.serviceWorker.register("/notifier/assets/worker.js", { scope: "/" }).catch(ignore);
    await keepPage(school).catch(ignore);
    if (await registered) await navigator.serviceWorker.ready;
    const hasAll = (await found(pageAddress))?.headers.get("zvonok-school") === school && (await found(listAddress));
    return Boolean(hasAll && (await navigator.serviceWorker.getRegistration("/"))?.active);
  }

  // On the other pages of the cabinet. After a sign-in the list comes back by itself, for whoever may have it.
  async function follow() {
    const { school, title, running } = JSON.parse(remembered(store) || "{}");
    if (!school) return;
    await load(school);
    if (!renewalAddress) return location.pathname === "/identity/sign-in" && eraseUnlessRunning();
    if (Math.abs(now() - (list?.now ?? 0)) > 120000 || current() || marks().length) {
      await opened().catch(ignore);
      await sync(school);
      const keptAt = (await found(pageAddress))?.headers.get("zvonok-kept") ?? 0;
      if (!trouble && Math.abs(Date.now() - keptAt) > 3600000) await keepPage(school).catch(ignore);
    }
    const call = current(), zone = document.body.dataset.zone || undefined;
    const time = call && new Date(call.beganAt).toLocaleTimeString(document.documentElement.lang, { hour: "numeric", minute: "2-digit", timeZone: zone });
    // The guard's page says by itself that one is running, while it has a connection.
    if (trouble === "away" && list) leadToRollCall(call ? running.replace("%@", time) : title);
    else leadToRollCall(call && !document.getElementById("to-roll-call") ? running.replace("%@", time) : "");
  }
  if (!document.getElementById("roll-call")) {
    const look = () => { if (!document.hidden) follow().catch(ignore); };
    look();
    setInterval(look, 60000);
    for (const event of ["online", "visibilitychange"]) addEventListener(event, look);
  }

  return {
    get list() { return list; }, get trouble() { return trouble; },
    now, marks, current, begin, end, tick, untick, load, sync, keep, open: () => opened().catch(ignore),
  };
})();
