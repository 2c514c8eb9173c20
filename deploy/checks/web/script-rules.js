// Rules for `deno lint` that refuse what Shared/Web/ServedScript.swift would serve wrongly, or Chromium 87 could not run.

/** @type {Deno.lint.Rule} */
const noMultilineText = {
  create(context) {
    /** @param {Deno.lint.Node} node */
    function check(node) {
      if (!context.sourceCode.getText(node).includes("\n")) return;
      context.report({ node, message: "Scripts are served without indentation and comment lines, which would change this text." });
    }
    return { TemplateElement: check, Literal: check };
  },
};

/** @type {Deno.lint.Rule} */
const noDynamicImport = {
  create: (context) => ({
    ImportExpression: (node) => context.report({ node, message: "Only a static import is given the address of the served file." }),
  }),
};

/**
 * Deno's own rule of this name also refuses `await` in an object's method.
 * @type {Deno.lint.Rule}
 */
const noTopLevelAwait = {
  create(context) {
    /** @param {Deno.lint.Node} node */
    function check(node) {
      if (context.sourceCode.getAncestors(node).some(({ type }) => type.includes("Function"))) return;
      context.report({ node, message: "Chromium 87 has `await` only inside a function." });
    }
    return { AwaitExpression: check, "ForOfStatement[await=true]": check };
  },
};

/** @type {Deno.lint.Plugin} */
export default {
  name: "zvonok",
  rules: { "no-multiline-text": noMultilineText, "no-dynamic-import": noDynamicImport, "no-top-level-await": noTopLevelAwait },
};
