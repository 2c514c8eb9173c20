// What a telephone keeps for a roll call, and how it gets to the server (BY-09). Access's roll-call/page.js draws it. On all other pages
// app.js loads this file alone, so that the list stays fresh and marks that wait are sent; therefore it is one classic script.
//
// The page and the list have names in them: they lie in the cache «roll-call», which worker.js serves and erases at sign-out. They also
// go with an ended session or a lost role, and three days after an expired sign-in. The marks (starts, ends, ticks) lie in localStorage,
// each under a key of its own, and go only when the server has them.
"use strict";

/**
 * @typedef {object} List Access's `RollCallList`, which explains its fields.
 * @property {string} school
 * @property {string} reader
 * @property {string} [session]
 * @property {number} [sessionEnds]
 * @property {number} now
 * @property {number} longest
 * @property {number} lead
 * @property {boolean} mayEnd
 * @property {string} [own]
 * @property {{ id: string, name: string, people: Listed[] }[]} groups
 * @property {Call & { starts: string[], expectsEverybody?: boolean }} [call]
 * @property {{ endedAt: number, address: string }} [ended]
 * @property {boolean} [isByLessons]
 * @property {Taught[]} [taught]
 * @property {string} [building]
 * @property {string} [buildingName]
 * @property {Building[]} [otherBuildings]
 * @property {number} [offset] How far this device's clock is behind the server's.
 * @property {boolean} [isSignedOut] Whether the server has asked for a sign-in since the list came.
 */
/** @typedef {Pick<List, "building" | "buildingName" | "groups" | "call" | "ended" | "isByLessons" | "taught">} Building */
/** @typedef {{ from: number, until: number, name: string, group?: string, people?: string[] }} Taught */
/** @typedef {{ from: number, until: number }} Hours */
/** @typedef {{ hours?: Hours[], seen?: Hours, reason?: string, isExitUntimed?: boolean }} Evidence */
/** @typedef {{ id: string, name: string, isInside: boolean, leftAt?: number, isWithheld?: boolean } & Evidence} Listed */
/** @typedef {{ id: string, person: string, name?: string }} Tick */
/** @typedef {{ start: string, beganAt: number, ticks: Tick[], isBegunHere?: boolean }} Call */
/** @typedef {{ start: string, person: string, name?: string, by?: string, isWithdrawn?: boolean }} TickFields */
/** @typedef {{ id: string, school: string, building?: string, heardAt: number, at: number, clock: number }} Stamp */
/** @typedef {Stamp & ({ kind: "start" | "end" } | { kind: "tick" } & TickFields)} Mark */
/** @typedef {{ key: string, text: string, mark: Mark }} Entry */
/**
 * @typedef {object} RollCall The global `rollCall`.
 * @property {List | undefined} list The list of the building that is shown.
 * @property {() => { id: string, name: string, isRunning: boolean, isShown: boolean }[]} buildings Returns none at a school with one.
 * @property {(building?: string) => void} show
 *   Chooses a building. Until then the reader's usual one is shown; a reader who has none is shown one whose roll call runs.
 * @property {"" | "away" | "signed-out" | "refused"} trouble Why the server does not answer. It is empty while the server does.
 * @property {() => number | undefined} keptUntil Returns when the list will be erased, if its sign-in has expired.
 * @property {() => number} now Returns the time by the server's clock.
 * @property {(kind?: Mark["kind"]) => Mark[]} marks Returns the marks that wait to be sent: all, or the shown building's of a kind.
 * @property {() => Call | undefined} current Returns the roll call that runs as far as this telephone knows, with the ticks that stand.
 * @property {() => void} begin
 * @property {() => void} end
 * @property {(person?: string, name?: string) => void} tick Ticks a person or, by `name` alone, somebody who is on no list.
 * @property {(isMeant: (tick: Tick) => boolean) => void} untick Withdraws ticks that are seen here; one on another telephone stands.
 * @property {() => Promise<unknown>} open Makes the cache, without which no list is kept.
 * @property {(school: string) => Promise<void>} load Takes the kept list, unless a newer one is known.
 * @property {(school: string) => Promise<void>} sync Sends what waits and takes the list as it is now.
 * @property {(school: string, words: { title: string, running: string }) => Promise<boolean>} keep
 *   Makes this device one that keeps the roll call, and returns whether the page will open without a network.
 */

{
  const store = "roll-call";
  const pageAddress = "/access/roll-call";
  const listAddress = "/access/roll-call/list";
  const marksAddress = "/access/roll-call/marks";
  const prefix = "roll-call:";
  const patience = 10000;
  const mostTicksAtOnce = 2000;
  // How long the list outlives an expired sign-in: over a weekend.
  const grace = 3 * 24 * 3600000;
  const ignore = () => undefined;
  const opened = async () => await window.caches?.open(store);
  /** @param {string} address */
  const found = async (address) => await window.caches?.match(address, { cacheName: store, ignoreVary: true });

  /** @type {RollCall["list"]} */
  let list;
  /** @type {RollCall["trouble"]} */
  let trouble = "";
  /** @type {string | undefined} */
  let chosen;
  const now = () => Date.now() + (list?.offset ?? 0);

  // MARK: Buildings

  /** @returns {List[]} A whole list for each building, the reader's usual one first. */
  function lists() {
    if (!list) return [];
    const common = { ...list, call: undefined, ended: undefined, isByLessons: undefined, taught: undefined };
    return [list, ...(list.otherBuildings ?? []).map((other) => ({ ...common, ...other }))];
  }

  function shown() {
    if (!list?.otherBuildings) return list;
    const all = lists();
    // A roll call elsewhere must not hide the reader's class, nor the button that begins hers. The main building alone is only a guess.
    const isPlaced = Boolean(list.own) || list.building !== list.school;
    return all.find((one) => one.building === chosen) ?? all.find(hasLessonIn) ?? (isPlaced ? list : all.find(runningIn) ?? list);
  }

  /**
   * Whether the reader teaches in a building when its roll call begins, or now if none runs.
   * @param {List} building
   */
  function hasLessonIn(building) {
    const moment = runningIn(building)?.beganAt ?? now();
    return Boolean(building.taught?.some(({ from, until }) => from <= moment && moment < until));
  }

  /** @type {RollCall["buildings"]} */
  function buildings() {
    const open = shown()?.building;
    return lists().flatMap((one) => {
      const { building: id, buildingName: name = "" } = one;
      return id ? [{ id, name, isRunning: Boolean(runningIn(one)), isShown: id === open }] : [];
    }).sort((one, other) => one.name.localeCompare(other.name));
  }

  /**
   * @param {Mark} mark
   * @param {List | undefined} one
   */
  const isOf = (mark, one) => !one?.building || (mark.building ?? list?.building) === one.building;

  // MARK: Marks

  /**
   * Where localStorage is full or forbidden, marks live as long as the page.
   * @type {Map<string, string>}
   */
  const unstored = new Map();

  /** @returns {Entry[]} */
  function entries() {
    /** @type {Map<string, string>} */
    const all = new Map();
    try {
      for (const key of Object.keys(localStorage)) if (key.startsWith(prefix)) all.set(key, localStorage.getItem(key) ?? "");
    } catch {
      // No marks are stored.
    }
    for (const [key, text] of unstored) all.set(key, text);
    return [...all].flatMap(([key, text]) => {
      try {
        return [{ key, text, mark: JSON.parse(text) }];
      } catch {
        return [];
      }
    });
  }

  /** @param {string} key */
  function drop(key) {
    unstored.delete(key);
    try {
      localStorage.removeItem(key);
    } catch {
      // The mark was not stored.
    }
  }

  /**
   * @param {Mark["kind"]} kind
   * @param {string} id
   * @param {TickFields} [fields]
   */
  function note(kind, id, fields) {
    if (!list) return;
    const key = `${prefix}${kind}:${id}`;
    const place = { school: list.school, building: shown()?.building };
    const text = JSON.stringify({ kind, id, ...place, heardAt: list.now, at: now(), clock: Date.now(), ...fields });
    try {
      localStorage.setItem(key, text);
      keepStorage();
      unstored.delete(key);
    } catch {
      unstored.set(key, text);
    }
  }

  /** @type {RollCall["marks"]} */
  function marks(kind) {
    const all = entries().map(({ mark }) => mark).filter((mark) => mark.school === list?.school);
    if (!kind) return all;
    const open = shown();
    return all.filter((mark) => mark.kind === kind && isOf(mark, open));
  }

  /** @type {RollCall["current"]} */
  const current = () => runningIn(shown());

  /**
   * @param {List | undefined} building
   * @returns {Call | undefined}
   */
  function runningIn(building) {
    if (!building) return undefined;
    const { call: heard, longest } = building;
    const waiting = marks();
    const ended = new Set(waiting.filter((mark) => mark.kind === "end").map((mark) => mark.id));
    const own = waiting
      .filter((mark) => mark.kind === "start" && isOf(mark, building) && !heard?.starts.includes(mark.id))
      .map(({ id, at }) => ({ start: id, beganAt: at, starts: [id], ticks: [] }));
    // After the clock was set back, a start that lies hours ahead must not hide a new one.
    const recent = [...(heard ? [heard] : []), ...own].filter(({ beganAt }) => Math.abs(now() - beganAt) < longest);
    const last = recent.sort((one, other) => one.beganAt - other.beganAt).pop();
    if (!last || last.starts.some((id) => ended.has(id))) return undefined;
    const ticks = new Map(last.ticks.map((tick) => [tick.id, tick]));
    for (const mark of waiting) {
      if (mark.kind !== "tick" || !last.starts.includes(mark.start)) continue;
      if (mark.isWithdrawn) ticks.delete(mark.id);
      else ticks.set(mark.id, mark);
    }
    return { start: last.start, beganAt: last.beganAt, ticks: [...ticks.values()], isBegunHere: last !== heard };
  }

  const begin = () => note("start", crypto.randomUUID());

  function end() {
    const call = current();
    if (call) note("end", call.start);
  }

  /** @type {RollCall["tick"]} */
  function tick(person, name) {
    const call = current();
    if (call) note("tick", crypto.randomUUID(), { start: call.start, person: person ?? crypto.randomUUID(), name, by: list?.reader });
  }

  /** @type {RollCall["untick"]} */
  function untick(isMeant) {
    const call = current();
    if (!call) return;
    for (const { id, person, name } of call.ticks.filter(isMeant)) note("tick", id, { start: call.start, person, name, isWithdrawn: true });
  }

  // MARK: The kept list and page

  /** @type {RollCall["load"]} */
  async function load(school) {
    /** @type {List | undefined} */
    const kept = await found(listAddress).then((answer) => answer?.json()).catch(ignore);
    if (kept?.school === school && kept.now >= (list?.now ?? 0)) list = kept;
    await eraseIfOutlived();
  }

  // Nothing is put back after a sign-out in another tab.
  async function save() {
    const isKeeping = await window.caches?.has(store).catch(ignore);
    if (isKeeping && list) await opened().then((cache) => cache.put(listAddress, new Response(JSON.stringify(list)))).catch(ignore);
  }

  async function erase() {
    list = undefined;
    await window.caches?.delete(store).catch(ignore);
  }

  /** @type {RollCall["keptUntil"]} */
  function keptUntil() {
    if (!list) return undefined;
    const ends = list.sessionEnds ?? list.now;
    return list.isSignedOut || (list.sessionEnds && ends <= now()) ? ends + grace : undefined;
  }

  // The days after an expired sign-in end also without a network, but not in the middle of a roll call.
  async function eraseIfOutlived() {
    if ((keptUntil() ?? Infinity) <= now() && !lists().some(runningIn)) await erase();
  }

  /**
   * Keeps the page with its files. The page comes last, so that one that is kept has all it needs; files of an earlier version go after it.
   * @param {string} school
   */
  async function keepPage(school) {
    const cache = await opened();
    const answer = await fetch(`${pageAddress}?school=${school}`, { headers: { accept: "text/html" }, redirect: "manual" });
    if (!cache || !answer.ok) return;
    const text = await answer.text();
    const named = text.matchAll(/(?:src|href)="(\/access\/assets\/[^"]+\.[0-9a-f]{12}\.\w+)"/g);
    const files = new Set([...named].map(([, address]) => address));
    for (const address of files) if (!(await cache.match(address, { ignoreVary: true }))) await cache.add(address);
    const headers = new Headers(answer.headers);
    for (const name of ["content-encoding", "content-length"]) headers.delete(name);
    headers.set("zvonok-school", school);
    headers.set("zvonok-kept", String(Date.now()));
    await cache.put(pageAddress, new Response(text, { headers }));
    for (const { url } of await cache.keys()) {
      if (![...files, pageAddress, listAddress].includes(new URL(url).pathname)) await cache.delete(url, { ignoreVary: true });
    }
  }

  const register = () => navigator.serviceWorker?.register("/notifier/assets/worker.js", { scope: "/" }).catch(ignore);

  /** @type {RollCall["keep"]} */
  async function keep(school, words) {
    remembered(store, JSON.stringify({ school, ...words }));
    if (!navigator.serviceWorker) return false;
    const registered = register();
    await keepPage(school).catch(ignore);
    if (await registered) await navigator.serviceWorker.ready;
    const hasAll = (await found(pageAddress))?.headers.get("zvonok-school") === school && (await found(listAddress));
    return Boolean(hasAll && (await navigator.serviceWorker.getRegistration("/"))?.active);
  }

  // MARK: The server

  /**
   * @template [Value=List]
   * @param {string} address
   * @param {object} [body]
   * @returns {Promise<{ status: number, value?: Value }>}
   */
  async function ask(address, body) {
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), patience);
    try {
      const headers = { accept: "application/json", ...(body && { "content-type": "application/json" }) };
      const answer = await fetch(address, { method: body ? "POST" : "GET", headers, body: JSON.stringify(body), signal: stop.signal });
      return { status: answer.status, value: answer.ok ? await answer.json() : undefined };
    } catch {
      return { status: 0 };
    } finally {
      clearTimeout(timer);
    }
  }

  /** @param {Entry[]} sent */
  function bodyOf(sent) {
    const all = sent.map(({ mark }) => mark);
    /** @param {Stamp} stamp */
    const press = ({ id, building, heardAt, at, clock }) => ({ start: id, building, moment: { heardAt, at, age: Date.now() - clock } });
    return {
      starts: all.filter((mark) => mark.kind === "start").map(press),
      ends: all.filter((mark) => mark.kind === "end").map(press),
      ticks: all.filter((mark) => mark.kind === "tick")
        .map(({ id, start, person, name, isWithdrawn = false, by }) => ({ id, start, person, name, isWithdrawn, by })),
    };
  }

  // A refusal does not say why. Identity tells a sign-in that has merely expired from one that was ended or has lost its role.
  async function reviewSignIn() {
    const asked = list;
    if (!asked) return;
    /** @type {{ value?: { expiresAt?: number } }} */
    const { value } = await ask(`/identity/session/expiry?session=${asked.session ?? ""}&school=${asked.school}`);
    if (list?.session !== asked.session) return;
    if (value && !value.expiresAt) return erase();
    list = { ...asked, isSignedOut: true, sessionEnds: value?.expiresAt ?? asked.sessionEnds };
    await save();
  }

  /** @param {number} status */
  async function noteFailure(status) {
    trouble = status === 404 ? "refused" : status === 401 && isSignedOut ? "signed-out" : "away";
    if (trouble === "signed-out") await reviewSignIn();
    if (trouble !== "refused") return eraseIfOutlived();
    // Whoever does not work at this school keeps no list of it.
    remembered(store, "");
    await erase();
  }

  /** @type {RollCall["sync"]} */
  async function exchange(school) {
    const waiting = entries().filter(({ mark }) => mark.school === school);
    const ticks = waiting.filter(({ mark }) => mark.kind === "tick").slice(0, mostTicksAtOnce);
    const sent = [...waiting.filter(({ mark }) => mark.kind !== "tick"), ...ticks];
    const once = () => (sent.length ? ask(`${marksAddress}?school=${school}`, bodyOf(sent)) : ask(`${listAddress}?school=${school}`));
    let answer = await once();
    if (answer.status === 401) {
      const isRenewed = await Promise.race([renew(), new Promise((done) => setTimeout(done, patience))]);
      if (isRenewed) answer = await once();
    }
    if (!answer.value) return noteFailure(answer.status);
    // Whoever has lost one of two schools may be answered about the other.
    if (answer.value.school !== school) return noteFailure(404);
    trouble = "";
    list = { ...answer.value, offset: answer.value.now - Date.now() };
    await save();
    // A mark that has changed meanwhile stays for the next time.
    const still = new Map(entries().map(({ key, text }) => [key, text]));
    for (const { key, text } of sent) if (still.get(key) === text) drop(key);
  }

  // There is one exchange at a time, also among tabs: an older answer never replaces a newer one.
  let turn = Promise.resolve();

  /** @type {RollCall["sync"]} */
  function sync(school) {
    turn = turn.then(() => (navigator.locks ? navigator.locks.request(store, () => exchange(school)) : exchange(school))).catch(ignore);
    return turn;
  }

  // MARK: The other pages of the cabinet

  /** @param {string} school */
  async function refresh(school) {
    await opened().catch(ignore);
    await sync(school);
    const keptAt = Number((await found(pageAddress))?.headers.get("zvonok-kept") ?? 0);
    if (trouble) return;
    register();
    if (Math.abs(Date.now() - keptAt) > 3600000) await keepPage(school).catch(ignore);
  }

  // After a sign-in the list comes back by itself, for whoever may have it.
  async function follow() {
    /** @type {{ school?: string, title: string, running: string }} */
    const { school, title, running } = JSON.parse(remembered(store) || "{}");
    if (!school) return;
    await load(school);
    if (!renewalAddress) {
      if (location.pathname !== "/identity/sign-in") return;
      // A page that was being kept during the sign-out has made the cache anew.
      if (!list) await erase();
      // At an alarm the link must not wait for the network.
      leadToRollCall(list ? title : "");
      await reviewSignIn();
      await eraseIfOutlived();
      return leadToRollCall(list ? title : "");
    }
    if (Math.abs(now() - (list?.now ?? 0)) > 120000 || list?.isSignedOut || current() || marks().length) await refresh(school);
    const call = current();
    /** @type {Intl.DateTimeFormatOptions} */
    const format = { hour: "numeric", minute: "2-digit", timeZone: document.body.dataset.zone || undefined };
    const time = call && new Date(call.beganAt).toLocaleTimeString(document.documentElement.lang, format);
    const since = time ? [running.replace("%@", time), shown()?.buildingName].filter(Boolean).join(": ") : "";
    // The guard's page says by itself that one is running, while it has a connection.
    if (trouble === "away" && list) leadToRollCall(since || title);
    else leadToRollCall(document.getElementById("to-roll-call") ? "" : since);
  }

  function followIfSeen() {
    if (!document.hidden) follow().catch(ignore);
  }

  addEventListener("submit", ({ target }) => {
    if (target instanceof Element && target.matches("[action='/identity/sign-out']")) erase();
  });
  if (!document.getElementById("roll-call")) {
    followIfSeen();
    setInterval(followIfSeen, 60000);
    for (const event of ["online", "visibilitychange"]) addEventListener(event, followIfSeen);
  }

  window.rollCall = {
    get list() {
      return shown();
    },
    get trouble() {
      return trouble;
    },
    now,
    keptUntil,
    buildings,
    show: (building) => void (chosen = building),
    marks,
    current,
    begin,
    end,
    tick,
    untick,
    load,
    sync,
    keep,
    open: () => opened().catch(ignore),
  };
}
