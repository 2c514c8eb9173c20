// A note of absence that was written without a network waits in the pocket and is sent once, later.
"use strict";

/** @typedef {typeof notes} Notes */
const notes = {
  /** The header in which a waiting note says where it goes. A note that was refused has none. */
  addressHeader: "zvonok-way",
  /** @type {Promise<string | null>} */
  turn: Promise.resolve(null),

  /**
   * A form keeps the number that it had on the page: whether the school has got it already or not, it makes one note.
   * @param {Request} request
   */
  async sendOrKeep(request) {
    const spare = request.clone();
    try {
      return await fetch(request);
    } catch (error) {
      const own = await pocket.held();
      if (!own) throw error;
      const key = pocket.notesPrefix + crypto.getRandomValues(new Uint32Array(4)).join("-");
      const headers = { "content-type": spare.headers.get("content-type") ?? "", [notes.addressHeader]: addresses.path(request.url) };
      await own.cache.put(key, new Response(await spare.arrayBuffer(), { headers }));
      await registration.sync?.register("notes").catch(ignore);
      return Response.redirect(request.url, 303);
    }
  },

  /**
   * Sends what waits, for one caller at a time, and returns the page that the last note led to.
   * @returns {Promise<string | null>}
   */
  sendWaiting() {
    if (navigator.locks) return navigator.locks.request("notes", notes.sendEach);
    // Safari before 15.4 has no locks.
    notes.turn = notes.turn.then(notes.sendEach, notes.sendEach);
    return notes.turn;
  },

  /** @returns {Promise<string | null>} */
  async sendEach() {
    const own = await pocket.held();
    if (!own) return null;
    let place = null;
    for (const key of await pocket.noteKeys(own.cache)) {
      const note = await own.cache.match(key);
      const address = note?.headers.get(notes.addressHeader);
      if (!note || !address) continue;
      const headers = { accept: "text/html", "content-type": note.headers.get("content-type") ?? "" };
      const answer = await fetch(address, { method: "POST", headers, body: await note.arrayBuffer() }).catch(ignore);
      if (!answer || answer.status > 499) break;
      if (addresses.isSignIn(answer.url)) {
        await pocket.erase();
        break;
      }
      if (answer.ok && answer.redirected) {
        place = answer.url;
        await own.cache.delete(key);
      } else {
        // The note was refused: whoever wrote it hears of that on the next page, and then it goes.
        await own.cache.put(key, new Response());
      }
    }
    return place;
  },

  /**
   * Returns when the pocket was filled, and how many notes wait or were refused.
   * @param {boolean} [isCopy] Whether the page that asks is a copy.
   */
  async report(isCopy) {
    const own = await pocket.held();
    const report = { at: own?.at, waits: 0, refused: 0 };
    if (!own) return report;
    for (const key of await pocket.noteKeys(own.cache)) {
      const note = await own.cache.match(key);
      if (!note) continue;
      const isRefused = !note.headers.has(notes.addressHeader);
      report[isRefused ? "refused" : "waits"] += 1;
      // A copy makes way for the page itself, which says it again.
      if (isRefused && !isCopy) await own.cache.delete(key);
    }
    return report;
  },
};
