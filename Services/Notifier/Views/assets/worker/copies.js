// The pages that a family has kept on its telephone, which are shown as they last were.
"use strict";

/** @import { Held } from "./pocket.js" */

/** @typedef {typeof copies} Copies */
const copies = {
  keptAtHeader: "zvonok-kept",
  freshness: 10 * 60000,

  /**
   * Returns what an answer says of itself, without how it was packed on its way.
   * @param {Response} answer
   */
  plainHeaders(answer) {
    const headers = new Headers(answer.headers);
    for (const name of ["content-encoding", "content-length"]) headers.delete(name);
    return headers;
  },

  /**
   * Stores a page and returns its text.
   * @param {Cache} cache
   * @param {string} address
   * @param {Response} answer
   */
  async keep(cache, address, answer) {
    const headers = copies.plainHeaders(answer);
    const html = await answer.text();
    headers.set(copies.keptAtHeader, new Date().toISOString());
    await cache.put(address, new Response(html, { headers }));
    return html;
  },

  /**
   * A page that is kept may never have been opened on this telephone, so nothing else has fetched its sheets.
   * @param {string} html
   */
  async keepSheets(html) {
    for (const address of addresses.sheetsIn(html)) {
      const storedAs = addresses.ofAsset(address);
      if (storedAs) await shell.file(address, storedAs).catch(ignore);
    }
  },

  /** A new worker has a new cache of files, and the pages that the earlier one has kept need their sheets in it. */
  async keepAllSheets() {
    const own = await pocket.held();
    for (const answer of own ? await own.cache.matchAll() : []) await copies.keepSheets(await answer.text());
  },

  /**
   * Keeps the pages as they are now, with what other services put into them. What is away at this moment stays as it was.
   * @param {string[]} wanted
   * @param {Held} [own]
   */
  async fill(wanted, own) {
    const asked = new Set(wanted);
    let isHeard = false;
    for (const address of asked) {
      const answer = await fetch(address, { headers: { accept: "text/html" } }).catch(ignore);
      if (!answer?.ok) continue;
      if (addresses.isSignIn(answer.url)) return pocket.erase();
      const person = pocket.readerOf(answer);
      if (!person) continue;
      own ??= await pocket.sign(await caches.open(pocket.name), person, pocket.rightsOf(answer));
      if (own.person !== person) return pocket.erase();
      if (pocket.isBehind(own, answer)) continue;
      isHeard = true;
      const html = await copies.keep(own.cache, answer.url, answer);
      await copies.keepSheets(html);
      if (answer.redirected) await own.cache.put(address, Response.redirect(answer.url, 303));
      for (const fragment of addresses.fragmentsIn(html)) asked.add(fragment);
    }
    // Looking at a copy makes it no younger.
    if (own && isHeard) await pocket.sign(own.cache, own.person, own.rights);
  },

  /**
   * Keeps the pages anew if their copies have grown old.
   * @param {string[]} wanted
   */
  async refresh(wanted) {
    const own = await pocket.held();
    if (own && Date.now() - own.at > copies.freshness) await copies.fill(wanted, own);
  },

  /**
   * Returns the copy for a request. A whole page says in `data-copy` when it was kept.
   * @param {Request} request
   */
  async find(request) {
    const own = await pocket.held();
    const found = await own?.cache.match(addresses.ofCopy(request.url), anyVariant);
    if (!found || found.status > 299 || request.mode !== "navigate") return found;
    const html = (await found.text()).replace("<body", `<body data-copy="${found.headers.get(copies.keptAtHeader)}"`);
    return new Response(html, { headers: found.headers });
  },
};
