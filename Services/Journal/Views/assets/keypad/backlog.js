// Sends the presses that wait for lessons that are not on the page. Except on a keypad, it also names those that cannot be sent.

import { find, make, wordsOf } from "../../../../../Shared/Web/Assets/elements.js";
import { PressQueue, storagePrefix } from "./queue.js";

const place = find(document, "[data-presses]");
const { presses: teacher, address: openLesson, discard: discardLabel } = wordsOf(place);
const prefix = storagePrefix(teacher);

function waitingLessons() {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
  } catch {
    // This browser keeps nothing.
    return [];
  }
}

/** @param {string} address */
function sendLesson(address) {
  /** @type {{ title: string }} */
  const { title } = JSON.parse(remembered(prefix + address) ?? "{}");
  // A lesson that was cancelled meanwhile no longer opens, so its presses can be discarded here.
  const discard = make("button", { className: "btn" }, discardLabel ?? "");
  const line = make("li", {}, make("a", { href: address }, title), " ", discard);
  const queue = new PressQueue({ teacher, address, title }, showLine, undefined, () => {});
  function showLine() {
    if (openLesson) return;
    discard.hidden = !queue.stopped?.press || Boolean(queue.stopped.question);
    if (queue.stopped) find(place, "ul").append(line);
    else line.remove();
    place.hidden = !place.querySelector("li");
  }
  discard.addEventListener("click", () => {
    if (queue.stopped?.press) queue.drop(queue.stopped.press);
    queue.resume();
  });
  queue.start();
}

const shownLessons = [openLesson, ...[...document.querySelectorAll("[data-lesson]")].map((column) => column.getAttribute("data-lesson"))];
for (const address of waitingLessons()) if (!shownLessons.includes(address)) sendLesson(address);
