// Lints the style sheets that are named as arguments. Deno only formats CSS, so the grammar comes from Debian's CSSTree.

// @ts-types="/usr/share/nodejs/css-tree/index.d.ts"
import * as cssTree from "/usr/share/nodejs/css-tree/dist/csstree.esm.js";

/**
 * @typedef {object} Lexer The part of CSSTree that Debian's declarations leave out.
 * @property {(name: string) => Error | undefined} checkAtruleName
 * @property {(name: string) => Error | undefined} checkPropertyName
 * @property {(property: string, value: string) => { error: Error | null }} matchProperty
 * @property {(rule: string, descriptor: string, value: string) => { error: Error | null }} matchAtruleDescriptor
 */

// CSSTree 2.3 does not know these properties. The first is Outlook's.
const properties = {
  "mso-line-height-rule": "exactly | at-least",
  "page": "auto | <custom-ident>",
  "text-wrap": "wrap | nowrap | balance | pretty",
};
/** @type {Lexer} */
const lexer = Reflect.get(cssTree, "fork")({ properties }).lexer;

/**
 * @param {cssTree.Declaration} declaration
 * @param {string} [atRule] The name of the at-rule around it.
 */
function declarationProblem({ property, value }, atRule) {
  if (property.startsWith("--")) return undefined;
  // Of the mathematical functions CSSTree 2.3 knows only `calc`, which may stand wherever the others may.
  const text = cssTree.generate(value).replace(/\b(min|max|clamp)\(/g, "calc(");
  if (atRule && !lexer.matchAtruleDescriptor(atRule, property, text).error) return undefined;
  if (lexer.checkPropertyName(property)) return `unknown property ${property}`;
  // Only a browser knows what a variable holds.
  if (/\b(var|env)\(/.test(text)) return undefined;
  return lexer.matchProperty(property, text).error ? `invalid value of ${property}` : undefined;
}

/** @param {cssTree.Block} block */
function blockProblem(block) {
  const children = block.children.toArray();
  if (!children.length) return "empty block";
  const names = children.filter((child) => child.type === "Declaration").map((child) => child.property);
  // A property that directly follows itself has a fallback for old browsers.
  const repeated = names.find((name, place) => names.indexOf(name) < place && names[place - 1] !== name);
  return repeated && `${repeated} is set twice`;
}

/**
 * Returns the faults of a sheet, each as `line: message`.
 * @param {string} sheet
 */
export function problemsOf(sheet) {
  /** @type {string[]} */
  const problems = [];
  /** @type {(node: cssTree.CssNode, problem?: string) => void} */
  const report = (node, problem) => {
    if (problem) problems.push(`${node.loc?.start.line}: ${problem}`);
  };
  // The parser silently closes what is open at the end. It meets this further rule at the top level only if nothing is.
  const tree = cssTree.parse(`${sheet}\n@layer end;`, { positions: true, onParseError: (error, node) => report(node, error.message) });
  const last = tree.type === "StyleSheet" && tree.children.toArray().pop();
  if (last && cssTree.generate(last) !== "@layer end;") report(last, "a block is not closed");
  cssTree.walk(tree, function (node) {
    if (node.type === "Atrule") report(node, lexer.checkAtruleName(node.name)?.message);
    if (node.type === "Block") report(node, blockProblem(node));
    if (node.type === "Declaration") report(node, declarationProblem(node, this.atrule?.name));
  });
  return problems;
}

if (import.meta.main) {
  const problems = Deno.args.flatMap((file) => problemsOf(Deno.readTextFileSync(file)).map((problem) => `${file}:${problem}`));
  for (const problem of problems) console.error(problem);
  Deno.exitCode = problems.length ? 1 : 0;
}
