import assert from "node:assert/strict";
import { createContext, runInContext } from "node:vm";

// The rest of app.js needs a whole document.
const script = Deno.readTextFileSync(new URL("../../../Shared/Web/Assets/app.js", import.meta.url));
const follow = script.match(/^function follow\(place\) \{$.*?^\}$/ms)?.[0] ?? "";

/** Returns a page that follows `/live?a=1`, with its own clock and the streams that it has asked for. */
function page({ hidden = false, renews = true, isSignedOut = false } = {}) {
  let time = 0;
  /** @type {Set<{ at: number, run: () => void }>} */
  const timers = new Set();
  /** @type {Source[]} */
  const sources = [];
  const seen = { drawn: "", isLost: false, reloads: 0 };
  class Source extends EventTarget {
    static CLOSED = 2;
    readyState = 0;
    /** @param {string} url */
    constructor(url) {
      super();
      this.url = url;
      sources.push(this);
    }
    close() {
      this.readyState = Source.CLOSED;
    }
  }
  const document = Object.assign(new EventTarget(), { hidden });
  const globals = {
    document,
    isSignedOut,
    renewalAddress: "/renewal",
    EventSource: Source,
    Date: { now: () => time },
    location: { reload: () => seen.reloads++ },
    renew: () => Promise.resolve(renews),
    redraw: (/** @type {unknown} */ _, /** @type {string} */ data) => seen.drawn = data,
    lost: (/** @type {unknown} */ _, /** @type {boolean} */ isLost) => seen.isLost = isLost,
    setTimeout(/** @type {() => void} */ run, /** @type {number} */ pause) {
      const timer = { at: time + pause, run };
      timers.add(timer);
      return timer;
    },
    clearTimeout: timers.delete.bind(timers),
  };
  runInContext(`${follow}; follow({ dataset: { live: "/live?a=1" } });`, createContext(globals));
  const send = (/** @type {string} */ name, data = "", lastEventId = "") =>
    sources.at(-1)?.dispatchEvent(new MessageEvent(name, { data, lastEventId }));
  return {
    seen,
    sources,
    send,
    open: () => sources.filter(({ readyState }) => readyState !== Source.CLOSED).map(({ url }) => url),
    /** @param {boolean} isHidden */
    hide(isHidden) {
      document.hidden = isHidden;
      document.dispatchEvent(new Event("visibilitychange"));
    },
    refuse() {
      sources.at(-1)?.close();
      send("error");
    },
    /** @param {number} seconds */
    async wait(seconds) {
      await new Promise((resolve) => setTimeout(resolve));
      time += seconds * 1000;
      for (const timer of [...timers]) if (timer.at <= time && timers.delete(timer)) timer.run();
    },
  };
}

Deno.test("a hidden tab has no stream, and asks for everything once when it is shown", async () => {
  const { open, hide, send, wait, seen } = page();
  assert.deepEqual(open(), ["/live?a=1"]);
  send("error");
  hide(true);
  await wait(600);
  assert.deepEqual([open(), seen.isLost], [[], false]);
  hide(false);
  hide(false);
  assert.deepEqual(open(), ["/live?a=1&after=0"]);
});

Deno.test("a page that is opened in the background waits until it is shown", () => {
  const { open, hide } = page({ hidden: true });
  assert.deepEqual(open(), []);
  hide(false);
  assert.deepEqual(open(), ["/live?a=1&after=0"]);
});

Deno.test("a poll is drawn, and repeated after its pause with its cursor, but not by a hidden tab", async () => {
  const { open, hide, send, wait, seen } = page();
  send("change", "news");
  send("poll", "30000", "first");
  await wait(29);
  assert.deepEqual([open(), seen.drawn, seen.isLost], [[], "news", false]);
  await wait(1);
  assert.deepEqual(open(), ["/live?a=1&after=first"]);
  send("poll", "30000", "second");
  hide(true);
  await wait(30);
  assert.deepEqual(open(), []);
});

Deno.test("a page that polls asks for everything once in five minutes", async () => {
  const { sources, send, wait } = page();
  for (let poll = 0; poll < 22; poll++) {
    send("poll", "30000", "cursor");
    await wait(30);
  }
  assert.deepEqual(sources.flatMap(({ url }, index) => url.endsWith("after=0") ? [index] : []), [11, 22]);
});

Deno.test("a refused stream is tried at once with a new token, and then calmly", async () => {
  const { open, refuse, wait, seen } = page();
  refuse();
  await wait(0);
  assert.equal(open().length, 1);
  refuse();
  await wait(9);
  assert.deepEqual([open().length, seen.isLost], [0, true]);
  await wait(11);
  assert.equal(open().length, 1);
});

for (const isSignedOut of [false, true]) {
  Deno.test(`a page whose renewal is ${isSignedOut ? "refused gives up" : "not answered tries again"}`, async () => {
    const { open, refuse, wait } = page({ renews: false, isSignedOut });
    refuse();
    await wait(20);
    assert.equal(open().length, isSignedOut ? 0 : 1);
  });
}

Deno.test("a tab that is hidden during a renewal opens no stream", async () => {
  const { open, refuse, hide, wait } = page();
  refuse();
  hide(true);
  await wait(20);
  assert.deepEqual(open(), []);
});

Deno.test("an event without data closes the stream and reloads the page", () => {
  const { open, send, seen } = page();
  send("change");
  assert.deepEqual([open(), seen.reloads], [[], 1]);
});
