import assert from "node:assert/strict";
import { createContext, runInContext } from "node:vm";

/** @import { RollCall } from "../../../Shared/Web/Assets/roll-call-keeping.js" */

const source = Deno.readTextFileSync(new URL("../../../Shared/Web/Assets/roll-call-keeping.js", import.meta.url));
const hour = 3600000;

/** Returns an offline phone that has a kept list, its clock, and the server's answers by path. Its sign-in expires in 12 hours. */
async function phone() {
  const clock = { time: Date.UTC(2027, 0, 15, 9) };
  const list = { school: "school", session: "own", sessionEnds: clock.time + 12 * hour, now: clock.time, longest: 2 * hour, groups: [] };
  const cache = { kept: /** @type {string | undefined} */ (JSON.stringify(list)) };
  /** @type {Record<string, () => Response>} */
  const server = {};
  const page = createContext({
    Date: { now: () => clock.time },
    ...{ crypto, Response, AbortController, setTimeout() {}, clearTimeout() {} },
    document: { getElementById: () => ({}) },
    navigator: {},
    isSignedOut: true,
    renew: () => Promise.resolve(false),
    remembered() {},
    addEventListener() {},
    keepStorage() {},
    fetch: (/** @type {string} */ address) => Promise.resolve(server[address.split("?")[0]]()),
    window: {
      caches: {
        match: () => Promise.resolve(cache.kept && new Response(cache.kept)),
        has: () => Promise.resolve(Boolean(cache.kept)),
        delete: () => Promise.resolve(cache.kept = undefined),
        open: () =>
          Promise.resolve({ put: async (/** @type {string} */ _, /** @type {Response} */ copy) => cache.kept = await copy.text() }),
      },
    },
  });
  runInContext(source, page);
  /** @type {RollCall} */
  const rollCall = page.window.rollCall;
  await rollCall.load("school");
  return { rollCall, clock, cache, server, list };
}

const refusal = () => new Response(null, { status: 401 });

for (const isOnline of [false, true]) {
  Deno.test(`the list outlives an expired sign-in by three days, ${isOnline ? "with" : "without"} a network`, async () => {
    const { rollCall, clock, cache, server, list } = await phone();
    if (isOnline) {
      server["/access/roll-call/list"] = refusal;
      server["/identity/session/expiry"] = () => Response.json({ expiresAt: list.sessionEnds });
    }
    assert.equal(rollCall.keptUntil(), undefined);
    for (const [hours, isKept] of /** @type {const} */ ([[1, true], [71, true], [72, false]])) {
      clock.time = list.sessionEnds + hours * hour;
      await rollCall.sync("school");
      assert.deepEqual([Boolean(cache.kept), rollCall.keptUntil()], [isKept, isKept ? list.sessionEnds + 72 * hour : undefined]);
    }
  });
}

Deno.test("the three days do not end in the middle of a roll call", async () => {
  const { rollCall, clock, cache, list } = await phone();
  clock.time = list.sessionEnds + 71 * hour;
  rollCall.begin();
  for (const isKept of [true, false]) {
    clock.time += 1.5 * hour;
    await rollCall.load("school");
    assert.equal(Boolean(cache.kept), isKept);
  }
});

/** @type {[string, () => Response, () => Response, boolean][]} */
const refusals = [
  ["an ended session erases the list at once", refusal, () => Response.json({}), false],
  ["a lost role erases the list at once", () => new Response(null, { status: 404 }), refusal, false],
  ["another school's list in the answer erases the list at once", () => Response.json({ school: "other" }), refusal, false],
  ["Identity's outage does not erase the list", refusal, () => new Response(null, { status: 503 }), true],
];
for (const [name, access, identity, isKept] of refusals) {
  Deno.test(`${name}, and keeps the ticks that wait`, async () => {
    const { rollCall, cache, server, list } = await phone();
    Object.assign(server, { "/access/roll-call/marks": access, "/identity/session/expiry": identity });
    rollCall.begin();
    rollCall.tick("first");
    await rollCall.sync("school");
    assert.deepEqual([Boolean(cache.kept), Boolean(rollCall.list)], [isKept, isKept]);
    cache.kept = JSON.stringify(list);
    await rollCall.load("school");
    assert.equal(rollCall.marks("tick").length, 1);
  });
}

for (const hours of [-3, 3]) {
  Deno.test(`after the clock is changed by ${hours} hours, a roll call can be begun again and no tick is lost`, async () => {
    const { rollCall, clock } = await phone();
    rollCall.begin();
    rollCall.tick("first");
    clock.time += hours * hour;
    rollCall.begin();
    rollCall.tick("second");
    assert.equal(rollCall.current()?.ticks.map(({ person }) => person).join(), "second");
    assert.equal(rollCall.marks("tick").length, 2);
  });
}
