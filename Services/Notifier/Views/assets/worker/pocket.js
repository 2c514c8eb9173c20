// Whatever is personal lies in one cache, the pocket, which belongs to one person and goes as a whole.
"use strict";

/** @typedef {{ cache: Cache, person: string, at: number }} Held The pocket, its owner, and when it was last filled. */

/** @typedef {typeof pocket} Pocket */
const pocket = {
  name: "pocket",
  ownerKey: "/pocket/owner",
  notesPrefix: "/pocket/notes/",
  unsentKey: "/pocket/unsent",
  lifetime: 7 * 86400000,

  /**
   * Returns for whom a page was made.
   * @param {Response} answer
   */
  readerOf: (answer) => answer.headers.get("zvonok-reader"),

  /**
   * Returns the pocket, unless there is none or nobody has been here with a connection for a week.
   * @returns {Promise<Held | null>}
   */
  async held() {
    const cache = await caches.open(pocket.name);
    /** @type {Omit<Held, "cache"> | undefined} */
    const owner = await (await cache.match(pocket.ownerKey))?.json();
    if (!owner) return null;
    // A clock that was set back makes nothing younger.
    if (Math.abs(Date.now() - owner.at) < pocket.lifetime) return { cache, ...owner };
    await pocket.erase();
    return null;
  },

  /**
   * Records whose pocket it is, as of now.
   * @param {Cache} cache
   * @param {string} person
   * @returns {Promise<Held>}
   */
  async sign(cache, person) {
    const owner = { person, at: Date.now() };
    await cache.put(pocket.ownerKey, new Response(JSON.stringify(owner)));
    return { cache, ...owner };
  },

  /** @type {(cache: Cache) => Promise<Request[]>} */
  noteKeys: async (cache) => (await cache.keys()).filter((key) => addresses.path(key.url).startsWith(pocket.notesPrefix)),

  /** Erases all. That a note has not been sent is said at the sign-in, without a word of what stood in it. */
  async erase() {
    const unsent = await caches.open(pocket.name).then(pocket.noteKeys).catch(() => []);
    await caches.delete(pocket.name);
    if (unsent.length) await (await shell.open()).put(pocket.unsentKey, new Response());
  },

  /**
   * Returns true once after an unsent note has been erased.
   * @returns {Promise<boolean>}
   */
  takeUnsentFlag: async () => (await shell.open()).delete(pocket.unsentKey),
};
