// The cabinet without a network (BY-17): pages that a family has kept on its telephone are shown as they last were, and a note of absence
// that was written meanwhile is sent once, later. Whatever is personal lies in one store, which belongs to one person and goes as a whole.
"use strict";

// What is told while no page is open has a script of its own.
if ("[[asset:push.js]]") importScripts("[[asset:push.js]]");

// A block, because names in there would be names in here.
{
  // What the frame of every page needs. A kept page names its further sheets itself: they may be another service's.
  const files = [
    "[[asset:zvonok.css]]", "[[asset:frame.css]]", "[[asset:app.js]]", "[[asset:stay.js]]", "[[asset:pocket.js]]",
    "[[asset:bell.svg]]",
  ];
  const [shell, pocket] = [`shell ${files.join(" ")}`, "pocket"];
  // The staff's roll call has a store of its own, which roll-call-keeping.js fills.
  const [rollCall, rollCallPage] = ["roll-call", "/access/roll-call"];
  const [nowhere, gate] = ["/notifier/offline", "/identity/sign-in"];
  const [owner, notes, unsent] = ["/pocket/owner", "/pocket/notes/", "/pocket/unsent"];
  const [reader, keptAt, wayOf] = ["zvonok-reader", "zvonok-kept", "zvonok-way"];
  const anyway = { ignoreVary: true };
  const [week, freshness, patience] = [7 * 86400000, 10 * 60000, 8000];
  const path = (address) => new URL(address, location).pathname;
  // The store may be full or broken at any step. That costs the copy, and never what the network has answered.
  const ignore = () => undefined;

  addEventListener("install", (event) => event.waitUntil((async () => {
    const wanted = [...files, new Request(nowhere, { credentials: "omit", headers: { accept: "text/html" } })];
    // A failure of the network is a TypeError, and the browser installs again later. A full telephone gets the worker without its files.
    await caches.open(shell).then((cache) => cache.addAll(wanted)).catch((error) => { if (error instanceof TypeError) throw error; });
    await keepSheetsOfCopy().catch(ignore);
    await skipWaiting();
  })()));
  addEventListener("activate", (event) => event.waitUntil((async () => {
    for (const name of await caches.keys().catch(() => [])) {
      if (name.startsWith("shell ") && name !== shell) await caches.delete(name).catch(ignore);
    }
    await clients.claim();
  })()));

  // MARK: Whose copy it is

  // The store with whom it belongs to; nothing where there is none, or where nobody has been here with a connection for a week.
  async function held() {
    const cache = await caches.open(pocket), known = await (await cache.match(owner))?.json();
    if (!known) return null;
    // A clock that was set back makes nothing younger.
    if (Math.abs(Date.now() - known.at) < week) return { cache, ...known };
    await erase();
    return null;
  }
  const sign = (cache, person) => cache.put(owner, new Response(JSON.stringify({ person, at: Date.now() })));
  const waiting = async (cache) => (await cache.keys()).filter((one) => path(one.url).startsWith(notes));

  // All of it goes; that a note has not been sent is said at the sign-in, without a word of what stood in it.
  async function erase() {
    const left = await caches.open(pocket).then(waiting).catch(() => []);
    await caches.delete(pocket);
    if (left.length) await (await caches.open(shell)).put(unsent, new Response());
  }

  // Each page says whose it is: another's ends the copy before it is shown. So does the sign-in, which nobody sees who is signed in.
  async function recognise(event, answer) {
    const { url } = event.request, person = answer.headers.get(reader), isGate = answer.ok && !person && path(url) === gate;
    const own = await held();
    if (own && (person ? person !== own.person : isGate)) await erase();
    else if (own && person && (await own.cache.match(url, anyway))) {
      if (answer.ok) event.waitUntil(keep(own.cache, url, answer.clone()).catch(ignore));
      else if (answer.status < 500) await own.cache.delete(url, anyway);
    }
    if (!isGate || !(await (await caches.open(shell)).delete(unsent))) return answer;
    const there = new URL(url);
    there.searchParams.set("why", "unsent");
    return Response.redirect(there, 303);
  }

  // MARK: Pages

  // What an answer says of itself, without how it was packed on its way.
  function plain(answer) {
    const headers = new Headers(answer.headers);
    for (const name of ["content-encoding", "content-length"]) headers.delete(name);
    return headers;
  }

  async function keep(cache, address, answer) {
    const headers = plain(answer), text = await answer.text();
    headers.set(keptAt, new Date().toISOString());
    await cache.put(address, new Response(text, { headers }));
    return text;
  }

  // A page that is kept may never have been opened on this telephone, so nothing else has fetched its sheets.
  async function keepSheets(text) {
    for (const [, address] of text.matchAll(/<link rel="stylesheet" href="([^"]+)"/g)) {
      const name = assetName(address);
      if (name) await file(address, name).catch(ignore);
    }
  }

  // A new worker has a new store of files, and the pages that the earlier one has kept need their sheets in it.
  async function keepSheetsOfCopy() {
    const own = await held();
    for (const answer of own ? await own.cache.matchAll() : []) await keepSheets(await answer.text());
  }

  // The pages as they are now, with what other services put into them. What is away at this moment stays as it was.
  async function fill(pages, own) {
    const asked = [...pages];
    let isHeard = false;
    for (const address of asked) {
      const answer = await fetch(address, { headers: { accept: "text/html" } }).catch(() => null), person = answer?.headers.get(reader);
      if (answer?.ok && path(answer.url) === gate) return erase();
      if (!answer?.ok || !person) continue;
      if (!own) {
        const cache = await caches.open(pocket);
        await sign(cache, person);
        own = { cache, person };
      }
      if (own.person !== person) return erase();
      isHeard = true;
      const text = await keep(own.cache, answer.url, answer);
      await keepSheets(text);
      if (answer.redirected) await own.cache.put(address, Response.redirect(answer.url, 303));
      for (const [, part] of text.matchAll(/ data-fragment="([^"]+)"/g)) {
        const inside = part.replaceAll("&amp;", "&");
        if (!asked.includes(inside)) asked.push(inside);
      }
    }
    // Looking at a copy makes it no younger.
    if (isHeard) await sign(own.cache, own.person);
  }

  async function copy(request) {
    const own = await held(), address = new URL(request.url);
    // What was said after a form is said once.
    address.searchParams.delete("done");
    // A section that is asked for one child leads to that child's page, and the copy is kept under the page's address.
    const [, section, child] = `${address.pathname}${address.search}`.match(/^\/journal\/(diary|absence)\?child=([0-9a-f-]+)$/) || [];
    const found = await own?.cache.match(child ? `/journal/children/${child}/${section}` : address, anyway);
    if (!found || found.status > 299 || request.mode !== "navigate") return found;
    const text = await found.text();
    return new Response(text.replace("<body", `<body data-copy="${found.headers.get(keptAt)}"`), { headers: found.headers });
  }

  // The page for where there is no copy. It was made for nobody, which does not mean that anybody has signed out.
  async function nothing() {
    const found = await caches.match(nowhere, anyway);
    return found && new Response((await found.text()).replace("<body", "<body data-away"), { headers: plain(found) });
  }

  const ofRollCall = (address) => caches.match(address, { cacheName: rollCall, ...anyway }).catch(ignore);

  // At an alarm nobody waits for the network: the kept page opens at once, and fetches what is new by itself.
  async function rollCallFirst(event) {
    const kept = await ofRollCall(rollCallPage), school = new URL(event.request.url).searchParams.get("school");
    return kept && (!school || school === kept.headers.get("zvonok-school")) ? kept : page(event);
  }

  // The proxy's page for a service that is away leads nowhere; ours leads to the kept roll call.
  async function unlessAway(request, answer) {
    const isAway = request.mode === "navigate" && answer.status === 503 && !answer.headers.has(reader);
    return (isAway && (await ofRollCall(rollCallPage)) && (await nothing())) || answer;
  }

  async function page(event) {
    const { request } = event;
    const asked = fetch(request).then((answer) => recognise(event, answer).then((known) => unlessAway(request, known)).catch(() => answer));
    // A telephone that has one bar waits for ever: whoever has a copy sees it meanwhile.
    let timer;
    const late = new Promise((done) => {
      timer = setTimeout(() => copy(request).then((found) => { if (found) done(found); }, ignore), patience);
    });
    try {
      return await Promise.race([asked, late]);
    } catch {
      return (await copy(request).catch(ignore)) || (request.mode === "navigate" && (await nothing().catch(ignore))) || Response.error();
    } finally {
      clearTimeout(timer);
    }
  }

  // Every service has the shared files under its own address. A file's name says what is in it, so it is stored once.
  function assetName(pathname) {
    const [, name] = pathname.match(/^\/\w+\/assets\/([^/]+\.[0-9a-f]{12}\.\w+)$/) || [];
    return name && `/notifier/assets/${name}`;
  }

  async function file(request, name) {
    const cache = await caches.open(shell).catch(ignore), found = (await cache?.match(name, anyway).catch(ignore)) || (await ofRollCall(request));
    if (found) return found;
    const answer = await fetch(request);
    if (answer.ok) await cache?.put(name, answer.clone()).catch(ignore);
    return answer;
  }

  // MARK: Notes of absence

  // A form keeps the number that it had on the page: whether the school has got it already or not, it makes one note.
  async function tell(request) {
    const again = request.clone();
    try {
      return await fetch(request);
    } catch (error) {
      const own = await held();
      if (!own) throw error;
      const headers = { "content-type": again.headers.get("content-type"), [wayOf]: path(request.url) };
      await own.cache.put(notes + crypto.getRandomValues(new Uint32Array(4)).join("-"), new Response(await again.arrayBuffer(), { headers }));
      await registration.sync?.register("notes").catch(() => {});
      return Response.redirect(request.url, 303);
    }
  }

  // Safari before 15.4 has no locks.
  let turn = Promise.resolve();
  const inTurn = (work) => (navigator.locks ? navigator.locks.request("notes", work) : (turn = turn.then(work, work)));

  // What waits is sent, one after the other; gives the page that the last one led to.
  const send = () => inTurn(async () => {
    const own = await held();
    let place = null;
    for (const one of own ? await waiting(own.cache) : []) {
      const note = await own.cache.match(one), way = note.headers.get(wayOf);
      if (!way) continue;
      const headers = { accept: "text/html", "content-type": note.headers.get("content-type") };
      const answer = await fetch(way, { method: "POST", headers, body: await note.arrayBuffer() }).catch(() => null);
      if (!answer || answer.status > 499) break;
      if (path(answer.url) === gate) {
        await erase();
        break;
      }
      if (answer.ok && answer.redirected) {
        place = answer.url;
        await own.cache.delete(one);
      } else {
        // It was refused: whoever wrote it hears of it on the next page, and then it goes.
        await own.cache.put(one, new Response());
      }
    }
    return place;
  });

  async function state(place, isCopy) {
    const own = await held();
    let [waits, refused] = [0, 0];
    for (const one of own ? await waiting(own.cache) : []) {
      const isRefused = !(await own.cache.match(one)).headers.has(wayOf);
      if (isRefused) refused += 1;
      else waits += 1;
      // A copy makes way for the page itself, which says it again.
      if (isRefused && !isCopy) await own.cache.delete(one);
    }
    return { at: own?.at, waits, refused, place };
  }

  // MARK: What is asked

  addEventListener("fetch", (event) => {
    const { request } = event, { origin, pathname } = new URL(request.url);
    if (origin !== location.origin) return;
    if (request.method === "POST") {
      // Nobody else's page writes in the reader's name.
      if (!request.referrer.startsWith(`${origin}/`)) return;
      if (pathname === "/identity/sign-out") event.waitUntil(Promise.all([erase(), caches.delete(rollCall)]));
      else if (request.mode === "navigate" && /^\/journal\/children\/[^/]+\/absence$/.test(pathname)) event.respondWith(tell(request));
    } else if (request.method === "GET") {
      const name = assetName(pathname);
      if (name) event.respondWith(file(request, name));
      else if (request.destination === "font") event.respondWith(file(request, pathname));
      else if (request.mode === "navigate" && pathname === rollCallPage) event.respondWith(rollCallFirst(event));
      else if (request.mode === "navigate" || request.headers.get("accept")?.includes("text/html")) event.respondWith(page(event));
    }
  });
  addEventListener("sync", (event) => { if (event.tag === "notes") event.waitUntil(send()); });
  addEventListener("message", (event) => {
    const { wish, pages, isCopy } = event.data, answer = async (place) => event.ports[0]?.postMessage(await state(place, isCopy));
    if (wish === "keep") event.waitUntil(erase().then(() => fill(pages)).then(() => answer()));
    if (wish === "forget") event.waitUntil(send().then(erase).then(() => answer()));
    if (wish === "look") {
      event.waitUntil(send().then(answer).then(held).then((own) => {
        if (own && Date.now() - own.at > freshness) return fill(pages, own);
      }));
    }
  });
}
