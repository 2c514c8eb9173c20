// The cabinet without a network (BY-17): this script gives each event to one of the worker's parts.
// Chromium 87 has no modules in a service worker, so the parts are classic scripts that share one scope (worker/parts.d.ts).
/// <reference path="./worker/parts.d.ts" />
"use strict";

// The frame of every page needs these. A kept page names its further sheets itself: they may be another service's.
self.frameFiles = [
  "[[asset:zvonok.css]]",
  "[[asset:frame.css]]",
  "[[asset:large-text.css]]",
  "[[asset:app.js]]",
  "[[asset:stay.js]]",
  "[[asset:unsent.js]]",
  "[[asset:pocket.js]]",
  "[[asset:bell.svg]]",
];
// The store may be full or broken at any step. That costs the copy, and never what the network has answered.
self.ignore = () => undefined;
self.anyVariant = { ignoreVary: true };

importScripts(
  "[[asset:worker/addresses.js]]",
  "[[asset:worker/shell.js]]",
  "[[asset:worker/pocket.js]]",
  "[[asset:worker/copies.js]]",
  "[[asset:worker/pages.js]]",
  "[[asset:worker/notes.js]]",
  "[[asset:worker/push.js]]",
);

async function install() {
  await shell.fill();
  await copies.keepAllSheets().catch(ignore);
  await skipWaiting();
}

/**
 * @param {FetchEvent} event
 * @param {string} path
 */
function handleGet(event, path) {
  const { request } = event;
  const asset = addresses.ofAsset(path);
  const firstPage = addresses.firstPages[path];
  if (firstPage) event.respondWith(Response.redirect(new URL(firstPage, location.origin), 303));
  else if (asset || request.destination === "font") event.respondWith(shell.file(request, asset ?? path));
  else if (request.mode === "navigate" && path === addresses.rollCall) event.respondWith(pages.answerRollCall(event));
  else if (request.mode === "navigate" || request.headers.get("accept")?.includes("text/html")) event.respondWith(pages.answer(event));
}

/**
 * @param {FetchEvent} event
 * @param {string} path
 */
function handlePost(event, path) {
  const { request } = event;
  // Nobody else's page writes in the reader's name.
  if (!request.referrer.startsWith(`${location.origin}/`)) return;
  if (path === "/identity/sign-out") event.waitUntil(Promise.all([pocket.erase(), caches.delete(shell.rollCallCache)]));
  else if (request.mode === "navigate" && addresses.isAbsenceForm(path)) event.respondWith(notes.sendOrKeep(request));
}

addEventListener("install", (event) => event.waitUntil(install()));
addEventListener("activate", (event) => event.waitUntil(shell.dropEarlier().then(() => clients.claim())));
addEventListener("fetch", (event) => {
  const { origin, pathname } = new URL(event.request.url);
  if (origin !== location.origin) return;
  if (event.request.method === "GET") handleGet(event, pathname);
  if (event.request.method === "POST") handlePost(event, pathname);
});
addEventListener("sync", (event) => {
  if (event.tag === "notes") event.waitUntil(notes.sendWaiting());
});
addEventListener("message", (event) => {
  /** @type {{ wish: string, pages: string[], isCopy?: boolean }} */
  const { wish, pages: wanted, isCopy } = event.data;
  /** @param {string | null} [place] The page to which a note that was just sent has led. */
  const answer = async (place) => event.ports[0]?.postMessage({ ...(await notes.report(isCopy)), place });
  if (wish === "keep") event.waitUntil(pocket.erase().then(() => copies.fill(wanted)).then(() => answer()));
  if (wish === "forget") event.waitUntil(notes.sendWaiting().then(pocket.erase).then(() => answer()));
  if (wish === "look") event.waitUntil(notes.sendWaiting().then(answer).then(() => copies.refresh(wanted)));
});
