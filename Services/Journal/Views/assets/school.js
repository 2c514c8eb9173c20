// The head's first page: moves what other services ask of the reader into the list of decisions.
"use strict";
{
  const otherDecisions = /** @type {HTMLElement} */ (document.querySelector("[data-pending] > [data-fragment]"));
  const take = () => {
    // A figure that is followed by a <template data-decision> waits for the reader.
    for (const line of /** @type {NodeListOf<HTMLTemplateElement>} */ (document.querySelectorAll(".figures template[data-decision]"))) {
      otherDecisions.before(line.content);
      line.previousElementSibling?.remove();
      line.remove();
    }
    // Only the first warning stays above the page; a proposal can wait until the day's decisions are made.
    for (const warning of document.querySelectorAll(".school-warning:not(:first-child), .school-warning[data-proposal]")) {
      const list = document.createElement("ul");
      warning.removeAttribute("class");
      list.appendChild(document.createElement("li")).append(warning, ...warning.querySelectorAll("a"));
      otherDecisions[warning.hasAttribute("data-proposal") ? "after" : "before"](list);
    }
  };
  for (const source of document.querySelectorAll(".figures, [data-warnings]")) {
    new MutationObserver(take).observe(source, { childList: true, subtree: true });
  }
  take();
}
