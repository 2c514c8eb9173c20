// The cache of what is nobody's: sheets, scripts, fonts, and the page for where there is no copy. Each version of the frame has its own.
"use strict";

/** @typedef {typeof shell} Shell */
const shell = {
  name: `shell ${frameFiles.join(" ")}`,
  /** The staff's roll call has a cache of its own, which roll-call-keeping.js fills. */
  rollCallCache: "roll-call",

  /** @returns {Promise<Cache>} */
  open: () => caches.open(shell.name),

  async fill() {
    const wanted = [...frameFiles, new Request(addresses.offlinePage, { credentials: "omit", headers: { accept: "text/html" } })];
    try {
      await (await shell.open()).addAll(wanted);
    } catch (error) {
      // A failure of the network is a TypeError, and the browser installs again later. A full telephone gets the worker without its files.
      if (error instanceof TypeError) throw error;
    }
  },

  async dropEarlier() {
    for (const name of await caches.keys().catch(() => [])) {
      if (name.startsWith("shell ") && name !== shell.name) await caches.delete(name).catch(ignore);
    }
  },

  /** @type {(request: RequestInfo) => Promise<Response | undefined>} */
  ofRollCall: (request) => caches.match(request, { cacheName: shell.rollCallCache, ...anyVariant }).catch(ignore),

  /**
   * Returns a stored file, or fetches and stores it.
   * @param {RequestInfo} request
   * @param {string} storedAs
   */
  async file(request, storedAs) {
    const cache = await shell.open().catch(ignore);
    const found = (await cache?.match(storedAs, anyVariant).catch(ignore)) || (await shell.ofRollCall(request));
    if (found) return found;
    const answer = await fetch(request);
    if (answer.ok) await cache?.put(storedAs, answer.clone()).catch(ignore);
    return answer;
  },
};
