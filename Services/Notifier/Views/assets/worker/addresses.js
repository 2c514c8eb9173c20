// What the worker reads from an address, and which addresses a page names.
"use strict";

/** @typedef {typeof addresses} Addresses */
// deno-lint-ignore no-unused-vars -- The other parts use it.
const addresses = {
  rollCall: "/access/roll-call",
  offlinePage: "/notifier/offline",

  /**
   * The first pages of the installed applications, by their start addresses. A store that has a worker is no new one.
   * @type {Record<string, string | undefined>}
   */
  firstPages: { "/notifier/installed": "/", "/journal/installed": "/journal/gradebook", "/access/installed": "/access/roll-call" },

  /** @param {string} url */
  path: (url) => new URL(url, location.href).pathname,

  /** @type {(url: string) => boolean} */
  isSignIn: (url) => addresses.path(url) === "/identity/sign-in",

  /** @param {string} path */
  isAbsenceForm: (path) => /^\/journal\/children\/[^/]+\/absence$/.test(path),

  /**
   * Returns the address under which an asset is stored, or undefined for anything else.
   * Every service has the shared files under its own address. A file's name says what is in it, so it is stored once.
   * @param {string} path
   */
  ofAsset(path) {
    const name = path.match(/^\/\w+\/assets\/([^/]+\.[0-9a-f]{12}\.\w+)$/)?.[1];
    return name && `/notifier/assets/${name}`;
  },

  /**
   * Returns the address under which the copy of a page is stored.
   * @param {string} url
   */
  ofCopy(url) {
    const address = new URL(url);
    // What was said after a form is said once.
    address.searchParams.delete("done");
    // A section that is asked for one child leads to that child's page, and the copy is kept under the page's address.
    const [, section, child] = `${address.pathname}${address.search}`.match(/^\/journal\/(diary|absence)\?child=([0-9a-f-]+)$/) || [];
    return child ? `/journal/children/${child}/${section}` : address.href;
  },

  /**
   * Returns the address that a notification opens, which is always a page of ours.
   * @param {string} [path]
   */
  ofNotification(path) {
    const address = new URL(path || "/", location.origin);
    return address.origin === location.origin ? address.href : `${location.origin}/`;
  },

  /** @param {string} html */
  sheetsIn: (html) => [...html.matchAll(/<link rel="stylesheet" href="([^"]+)"/g)].map(([, address]) => address),

  /** @param {string} html */
  fragmentsIn: (html) => [...html.matchAll(/ data-fragment="([^"]+)"/g)].map(([, address]) => address.replaceAll("&amp;", "&")),
};
