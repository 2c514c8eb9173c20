// A test that a pupil takes: connects its form with the sending of answers and with the clock.

import { find, wordsOf, write } from "../../../../../Shared/Web/Assets/elements.js";
import { Answers, storageKey } from "./answers.js";
import { startClock } from "./clock.js";
import { answerOf, idOf, isTyped, markSaved, restore } from "./question.js";

/** @import { State } from "./answers.js" */

/** @param {HTMLFormElement} form */
function start(form) {
  const status = find(form, "[data-kept]");
  const questions = [...form.querySelectorAll("[data-question]")];
  const answers = new Answers(form.dataset.answers ?? "", showState, () => {
    for (const question of questions) if (!answers.waiting[idOf(question)]) markSaved(question);
  });

  /** @param {State} state */
  function showState(state) {
    write(status, wordsOf(status)[state]);
    status.classList.toggle("alarm", state === "away");
  }

  for (const question of questions) {
    const unsent = answers.waiting[idOf(question)];
    if (unsent) restore(question, unsent);
    question.addEventListener("input", ({ target }) => {
      answers.give(idOf(question), answerOf(question));
      // What is typed is not sent letter by letter.
      answers.sendAfter(target instanceof Element && isTyped(target) ? 600 : 0);
    });
  }
  // Without a connection the work stays where it is: the page would be gone, and the answers are here.
  form.addEventListener("submit", (event) => {
    if (navigator.onLine) return;
    event.preventDefault();
    showState("away");
    say(status.textContent);
  });
  addEventListener("online", () => answers.send());
  answers.send();
  startClock(find(form, "[data-left]"), form.getAttribute("action") ?? "", () => answers.send());
}

// The work is handed in, or its time is over: nothing waits any more.
const answered = document.querySelector("[data-answered]")?.getAttribute("data-answered");
if (answered) window.localStorage?.removeItem(storageKey(answered));

const form = document.querySelector("form[data-answers]");
if (form instanceof HTMLFormElement) start(form);
