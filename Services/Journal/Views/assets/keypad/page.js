// A lesson's keypad: connects the keys and the school's questions with the queue of presses.

import { find } from "../../../../../Shared/Web/Assets/elements.js";
import { LessonFields, openLesson, showUnsaved } from "./backlog.js";
import { afterKey, confirmedAhead, needsPupil } from "./press.js";
import { PressQueue } from "./queue.js";
import { chosenSeat, comment, form, place, questionForm, reason, showChosen, showRecorded, showWaiting, words } from "./screen.js";

/** @import { Press } from "./press.js" */
/** @import { Lesson } from "./queue.js" */

const queue = new PressQueue({ teacher: words.presses, address: openLesson, title: words.title }, showQueue, showAnswer);
const plan = find(document, "#plan", HTMLFormElement);
const fields = plan.matches("[data-shut]") ? undefined : new LessonFields(plan, queue, words.presses, () => {
  showQueue();
  queue.send();
});
// Only one step is undone, also by a finger that bounces.
let hasUndone = false;

function showQueue() {
  showWaiting(queue.read(), queue.unsaved ? { isUnsaved: true } : queue.stopped, hasUndone);
  showUnsaved(queue, (list) => questionForm.before(list));
  fields?.draw();
}

/**
 * @param {Lesson} lesson
 * @param {Press} press
 */
function showAnswer(lesson, press) {
  showRecorded(lesson);
  fields?.takeFrom([press], lesson.plan?.fields);
}

/** @param {string} key */
function pressKey(key) {
  const seat = chosenSeat();
  if (needsPupil(key) && !seat) {
    /** @type {HTMLElement | null} */
    const first = form.querySelector("[name=pupil]");
    first?.focus();
  } else if (key === "remark") {
    if (seat?.dataset.remarks) location.assign(seat.dataset.remarks);
  } else {
    hasUndone = key === "undo";
    queue.edit((waiting) => afterKey(waiting, key, new FormData(form), crypto.randomUUID()));
  }
}

function closeQuestion() {
  questionForm.hidden = true;
  queue.resume();
  showQueue();
}

questionForm.addEventListener("submit", (event) => {
  const { press, question } = queue.stopped ?? {};
  if (!press) return;
  event.preventDefault();
  const answer = event.submitter?.matches("[data-both]") ? question?.both : question;
  const body = new URLSearchParams(answer ? answer.fields.map(({ name, value }) => [name, value]) : press.body);
  if (question?.asksReason) body.set("reason", reason.value);
  queue.amend(press, { body: String(body) });
  // The teacher is asked once whether the marks are meant for a lesson that has not begun.
  if (body.get("ahead")) {
    find(form, "[name=ahead]", HTMLInputElement).value = "1";
    queue.edit((all) => all.map(confirmedAhead));
  }
  closeQuestion();
});
find(questionForm, "a").addEventListener("click", (event) => {
  event.preventDefault();
  if (queue.stopped?.press) queue.drop(queue.stopped.press);
  closeQuestion();
});

place.addEventListener("click", (event) => {
  if (!(event.target instanceof Element)) return;
  /** @type {HTMLButtonElement | null} */
  const button = event.target.closest("button[name=key]");
  const sheet = event.target.closest(".keypad-more summary")?.parentElement;
  if (!button && !sheet) return;
  for (const open of place.querySelectorAll(".keypad-more [open]")) if (open !== sheet) open.removeAttribute("open");
  if (!button) return;
  event.preventDefault();
  pressKey(button.value);
  showQueue();
  queue.send();
});
form.addEventListener("change", showChosen);

const commentSheet = comment?.closest("details");
commentSheet?.addEventListener("toggle", () => (commentSheet.open ? comment?.focus() : showChosen()));
comment?.addEventListener("keydown", (event) => {
  if (event.key !== "Enter") return;
  event.preventDefault();
  find(place, "[value=comment]").click();
});
// A browser that keeps nothing would lose what waits.
addEventListener("beforeunload", (event) => {
  if (queue.read().length && !queue.isKept) event.preventDefault();
});

showChosen();
showQueue();
queue.catchUp((lesson) => {
  showRecorded(lesson);
  if (!fields?.isEdited()) fields?.takeFrom([{ cell: "topic" }, { cell: "homework" }], lesson.plan?.fields);
});
queue.start();
