import assert from "node:assert/strict";
import { createContext, runInContext } from "node:vm";

/** @import { RollCall } from "../../../Shared/Web/Assets/roll-call-keeping.js" */

const source = Deno.readTextFileSync(new URL("../../../Shared/Web/Assets/roll-call-keeping.js", import.meta.url));
const hour = 3600000;

/** Returns an offline phone that has a kept list, and its clock. */
async function phone() {
  const clock = { time: Date.UTC(2027, 0, 15, 9) };
  const list = { school: "school", now: clock.time, longest: 2 * hour, groups: [] };
  const page = createContext({
    Date: { now: () => clock.time },
    crypto,
    document: { getElementById: () => ({}) },
    addEventListener() {},
    keepStorage() {},
    window: { caches: { match: () => Promise.resolve(Response.json(list)) } },
  });
  runInContext(source, page);
  /** @type {RollCall} */
  const rollCall = page.window.rollCall;
  await rollCall.load("school");
  return { rollCall, clock };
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
