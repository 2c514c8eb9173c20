import assert from "node:assert/strict";
import { createContext, runInContext } from "node:vm";

const origin = "https://school.example";
const assets = new URL("../../../Services/Notifier/Views/assets/", import.meta.url);

/**
 * Runs classic scripts in one scope, as a worker does. A part that is missing, or a name that two parts declare, fails here.
 * @param {string[]} names
 */
function importScripts(...names) {
  for (const name of names) runInContext(Deno.readTextFileSync(new URL(name, assets)).replace(/\[\[asset:(.+?)\]\]/g, "$1"), worker);
}

const worker = createContext({ URL, location: new URL("/notifier/assets/worker.js", origin), importScripts, addEventListener() {} });
worker.self = worker;
importScripts("worker.js");
/** @type {import("../../../Services/Notifier/Views/assets/worker/addresses.js").Addresses} */
const addresses = runInContext("addresses", worker);

Deno.test("an asset is stored once for all services, and only if its name has a hash", () => {
  assert.equal(addresses.ofAsset("/journal/assets/keypad-page.0123456789ab.js"), "/notifier/assets/keypad-page.0123456789ab.js");
  assert.equal(addresses.ofAsset("/notifier/assets/worker.js"), undefined);
});

Deno.test("a copy is found without what a form has said, and by its child", () => {
  assert.equal(addresses.ofCopy(`${origin}/journal/diary?done=1&week=2`), `${origin}/journal/diary?week=2`);
  assert.equal(addresses.ofCopy(`${origin}/journal/absence?child=0a-1b&done=1`), "/journal/children/0a-1b/absence");
});

Deno.test("a notification opens only a page of ours", () => {
  assert.equal(addresses.ofNotification("/journal/diary"), `${origin}/journal/diary`);
  for (const path of [undefined, "//other.example/", "https://other.example/"]) assert.equal(addresses.ofNotification(path), `${origin}/`);
});

Deno.test("a page names its sheets and fragments", () => {
  const html = '<link rel="stylesheet" href="/a.css"><link rel="icon" href="/b.svg"><div data-fragment="/c?d=1&amp;e=2">';
  assert.deepEqual([...addresses.sheetsIn(html)], ["/a.css"]);
  assert.deepEqual([...addresses.fragmentsIn(html)], ["/c?d=1&e=2"]);
});
