// Answers a request for a page: from the network, else with its copy, else with the page that says there is no connection.
"use strict";

/** @typedef {typeof pages} Pages */
const pages = {
  patience: 8000,

  /**
   * @param {FetchEvent} event
   * @returns {Promise<Response>}
   */
  async answer(event) {
    const { request } = event;
    let timer = 0;
    // A telephone that has one bar waits for ever: whoever has a copy sees it meanwhile.
    /** @type {Promise<Response>} */
    const late = new Promise((done) => {
      timer = setTimeout(() => copies.find(request).then((found) => found && done(found), ignore), pages.patience);
    });
    try {
      return await Promise.race([pages.fromNetwork(event), late]);
    } catch {
      const copy = await copies.find(request).catch(ignore);
      return copy || (request.mode === "navigate" && (await pages.offlinePage().catch(ignore))) || Response.error();
    } finally {
      clearTimeout(timer);
    }
  },

  /**
   * At an alarm nobody waits for the network: the kept page opens at once, and fetches what is new by itself.
   * @param {FetchEvent} event
   */
  async answerRollCall(event) {
    const kept = await shell.ofRollCall(addresses.rollCall);
    const school = new URL(event.request.url).searchParams.get("school");
    return kept && (!school || school === kept.headers.get("zvonok-school")) ? kept : pages.answer(event);
  },

  /** @param {FetchEvent} event */
  async fromNetwork(event) {
    const answer = await fetch(event.request);
    return pages.checkReader(event, answer).then((checked) => pages.unlessAway(event.request, checked)).catch(() => answer);
  },

  /**
   * Each page says whose it is: another's ends the copy before it is shown. So does the sign-in, which nobody sees who is signed in.
   * @param {FetchEvent} event
   * @param {Response} answer
   */
  async checkReader(event, answer) {
    const { url } = event.request;
    const person = pocket.readerOf(answer);
    const isSignIn = answer.ok && !person && addresses.isSignIn(url);
    const own = await pocket.held();
    if (own && (person ? person !== own.person : isSignIn)) await pocket.erase();
    else if (own && person && !(await pocket.dropOutdated(own, answer)) && (await own.cache.match(url, anyVariant))) {
      if (answer.ok && !pocket.isBehind(own, answer)) event.waitUntil(copies.keep(own.cache, url, answer.clone()).catch(ignore));
      else if (answer.status < 500) await own.cache.delete(url, anyVariant);
    }
    if (!isSignIn || !(await pocket.takeUnsentFlag())) return answer;
    const withReason = new URL(url);
    withReason.searchParams.set("why", "unsent");
    return Response.redirect(withReason, 303);
  },

  /**
   * The proxy's own page, known by its lack of a security policy, does not lead to the kept roll call; ours does.
   * @param {Request} request
   * @param {Response} answer
   */
  async unlessAway(request, answer) {
    const isAway = request.mode === "navigate" && answer.status === 503 && !answer.headers.has("content-security-policy");
    return (isAway && (await shell.ofRollCall(addresses.rollCall)) && (await pages.offlinePage())) || answer;
  },

  /** Returns the page for where there is no copy. It was made for nobody, which does not mean that anybody has signed out. */
  async offlinePage() {
    const found = await caches.match(addresses.offlinePage, anyVariant);
    return found && new Response((await found.text()).replace("<body", "<body data-away"), { headers: copies.plainHeaders(found) });
  },
};
