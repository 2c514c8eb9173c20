import assert from "node:assert/strict";
import { problemsOf } from "../../../deploy/checks/web/lint-sheets.js";
import rules from "../../../deploy/checks/web/script-rules.js";

Deno.test("a sheet may use variables, mathematics, fallbacks and descriptors", () => {
  const sheet = "@layer a { p { --x: 1; color: var(--x); width: 1rem; width: min(1rem, 2vw) } } @page { size: landscape; margin: 0 }";
  assert.deepEqual(problemsOf(sheet), []);
});

Deno.test("each fault of a sheet is named with its line", () => {
  const faults = {
    "p { colr: var(--x) }": "unknown property colr",
    "p { color: redd }": "invalid value of color",
    "p { width: 10 }": "invalid value of width",
    "p { color red }": "Colon is expected",
    "p { top: 0; left: 0; top: 1px }": "top is set twice",
    "p {}": "empty block",
    "@medai print { p { top: 0 } }": "Unknown at-rule `@medai`",
    "@layer a { p { top: 0 }": "a block is not closed",
  };
  for (const [sheet, problem] of Object.entries(faults)) assert.deepEqual(problemsOf(`\n${sheet}`), [`2: ${problem}`]);
});

/** @param {string} script */
const broken = (script) => Deno.lint.runPlugin(rules, "a.js", script).map(({ id }) => id);

Deno.test("a script is refused if serving would change or break it", () => {
  assert.deepEqual(broken("`a\n  b`"), ["zvonok/no-multiline-text"]);
  assert.deepEqual(broken("'a\\\n  b'"), ["zvonok/no-multiline-text"]);
  assert.deepEqual(broken("import('./b.js')"), ["zvonok/no-dynamic-import"]);
  assert.deepEqual(broken("`a\\n${\n  1\n}`"), []);
});

Deno.test("`await` is refused outside of functions", () => {
  assert.deepEqual(broken("await a; for await (const b of c);"), ["zvonok/no-top-level-await", "zvonok/no-top-level-await"]);
  assert.deepEqual(broken("for (const a of b) c({ async d() { await e; } }, async () => await f);"), []);
});
