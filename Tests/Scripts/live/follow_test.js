import assert from "node:assert/strict";
import { createContext, runInContext } from "node:vm";

// The rest of app.js needs a whole document.
const script = Deno.readTextFileSync(new URL("../../../Shared/Web/Assets/app.js", import.meta.url));
const follow = [/^const offline = .*?^addEventListener\("online".*?$/ms, /^const summed = .*?^function follow\(place\) \{$.*?^\}$/ms]
  .map((part) => script.match(part)?.[0]).join("\n");

/** Returns a page that follows `/live?a=1`, with its own clock and the streams that it has asked for. */
function page({ hidden = false, renews = true, isSignedOut = false, isLive = true, refreshes = "" } = {}) {
  let time = 0;
  /** @type {Set<{ at: number, run: () => void }>} */
  const timers = new Set();
  /** @type {Source[]} */
  const sources = [];
  const [stripTime, footer] = [{ textContent: "" }, { dataset: { asOf: "Данные на" }, textContent: "as loaded" }];
  const strip = { hidden: true, dataset: {}, textContent: "", querySelector: () => stripTime };
  const place = { dataset: { live: "/live?a=1", refreshes }, textContent: "" };
  /** @type {{ answer: (page: string | null) => void }[]} */
  const reads = [];
  const window = new EventTarget();
  const seen = {
    drawn: "",
    sums: "",
    count: 0,
    reloads: 0,
    get isLost() {
      return !strip.hidden;
    },
  };
  class Source extends EventTarget {
    static CONNECTING = 0;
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
  const document = Object.assign(new EventTarget(), {
    hidden,
    body: { dataset: { zone: "Europe/Moscow" } },
    documentElement: { lang: "ru" },
    getElementById: () => strip,
    querySelector: () => null,
    querySelectorAll: () => [footer],
  });
  const now = () => Date.parse("2027-01-04T15:34+03:00") + time;
  const globals = {
    document,
    isSignedOut,
    renewalAddress: "/renewal",
    EventSource: Source,
    place,
    Date: class extends Date {
      /** @override */
      static now = now;
      constructor(at = now()) {
        super(at);
      }
    },
    DOMParser: class {
      parseFromString = (/** @type {string} */ text) => ({ getElementById: () => text, querySelector: () => ({ textContent: text }) });
    },
    addEventListener: window.addEventListener.bind(window),
    say: () => {},
    recount: (/** @type {{ count: number }} */ { count }) => seen.count = count,
    readFragment: () => new Promise((answer) => reads.push({ answer })),
    patch: (/** @type {unknown} */ _, /** @type {string} */ wanted) => seen.sums = wanted,
    location: { reload: () => seen.reloads++ },
    renew: () => Promise.resolve(renews),
    redraw: (/** @type {unknown} */ _, /** @type {string} */ data) => seen.drawn = place.textContent = data,
    setTimeout(/** @type {() => void} */ run, /** @type {number} */ pause) {
      const timer = { at: time + pause, run };
      timers.add(timer);
      return timer;
    },
    clearTimeout: timers.delete.bind(timers),
  };
  runInContext(`${follow}; ${isLive ? "follow(place);" : ""}`, createContext(globals));
  const send = (/** @type {string} */ name, data = "", lastEventId = "") =>
    sources.at(-1)?.dispatchEvent(new MessageEvent(name, { data, lastEventId }));
  return {
    seen,
    sources,
    send,
    reads,
    times: () => [stripTime.textContent, footer.textContent],
    goOffline: () => window.dispatchEvent(new Event("offline")),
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

Deno.test("a tab that is shown offline names the moment when it was hidden, and its footer follows once it has caught up", async () => {
  const { hide, send, wait, goOffline, times } = page();
  send("open");
  await wait(300);
  hide(true);
  await wait(120);
  goOffline();
  hide(false);
  send("error");
  await wait(60);
  assert.deepEqual(times(), ["15:39", "Данные на 4 января, 15:39."]);
  send("open");
  assert.equal(times()[1], "Данные на 4 января, 15:42.");
});

for (
  const [what, isLive, events, seconds, expected] of /** @type {const} */ ([
    ["without a stream is as of its loading", false, [], 180, "15:34"],
    ["with an open stream is current", true, ["open"], 180, "15:38"],
    ["that polls is as of its last poll", true, ["open", "poll"], 180, "15:35"],
    ["whose device has slept is as of the last sign of its stream", true, ["open"], 3600, "15:35"],
  ])
) {
  Deno.test(`when the network goes, a page ${what}`, async () => {
    const { send, wait, goOffline, times } = page({ isLive });
    await wait(60);
    for (const name of events) send(name, "30000");
    await wait(seconds);
    goOffline();
    assert.equal(times()[0], expected);
  });
}

Deno.test("a stream that was silent for long asks for everything", async () => {
  const { open, send, wait } = page();
  send("error");
  await wait(8);
  await wait(0);
  assert.deepEqual(open(), ["/live?a=1&after=0"]);
});

Deno.test("the sums are read again after a change or a failed read, and a late answer is dropped", async () => {
  const { send, wait, reads, seen } = page({ refreshes: "days" });
  for (const data of ["entered", "entered", "left"]) send("change", data);
  assert.equal(reads.length, 2);
  reads[1].answer(null);
  await wait(0);
  send("change", "left");
  reads[2].answer("an old copy");
  await wait(0);
  assert.equal(seen.sums, "");
  send("change", "left");
  reads[3].answer("left");
  reads[0].answer("entered");
  await wait(0);
  assert.equal(seen.sums, "left");
});

Deno.test("a count of messages goes to the counters and draws nothing", () => {
  const { send, seen } = page();
  send("unread", '{"section":"messages","count":2}');
  assert.deepEqual([seen.count, seen.drawn], [2, ""]);
});

Deno.test("an event without data closes the stream and reloads the page", () => {
  const { open, send, seen } = page();
  send("change");
  assert.deepEqual([open(), seen.reloads], [[], 1]);
});
