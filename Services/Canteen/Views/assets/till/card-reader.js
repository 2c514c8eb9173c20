// A reader types a card's number and Enter, wherever the focus happens to be.

import { findInput } from "../dom.js";
import { parseCash } from "./bill.js";

const cardForms = "[data-card], [data-find]";
/** The milliseconds within which a reader's next key comes. */
const readerPause = 200;

/**
 * Reports each card that is read, and each text that is entered into the card's field.
 * @param {(text: string) => void} onCard
 */
export function listenForCards(onCard) {
  addEventListener("keydown", keyListener(onCard), true);
  addEventListener("submit", (event) => {
    if (!(event.target instanceof Element) || !event.target.matches(cardForms)) return;
    event.preventDefault();
    const field = findInput(event.target, "input");
    const text = field.value.trim();
    // The next card would otherwise be typed behind this one.
    field.value = "";
    onCard(text);
  });
}

/**
 * @param {(text: string) => void} onCard
 * @returns {(event: KeyboardEvent) => void}
 */
function keyListener(onCard) {
  let typed = "";
  let typedAt = 0;
  let valueBefore = "";
  return (event) => {
    const field = event.target instanceof HTMLInputElement ? event.target : null;
    if (field?.closest(cardForms)) return;
    const isQuick = event.timeStamp - typedAt < readerPause;
    // A quick hand may type a long sum too, but no card's number is one.
    const isSum = field?.matches("[data-given]") && parseCash(field.value);
    if (event.key === "Enter" && typed.length > 5 && isQuick && !isSum) {
      event.preventDefault();
      event.stopImmediatePropagation();
      if (field) {
        field.value = valueBefore;
        field.dispatchEvent(new Event("input"));
      }
      onCard(typed);
      typed = "";
    } else if (event.key.length === 1 && !event.repeat) {
      // Every sign counts: numbers have dots, commas and colons, and the layout may be Russian.
      if (isQuick && !field) event.preventDefault();
      if (!isQuick) valueBefore = field?.value ?? "";
      typed = isQuick ? typed + event.key : event.key;
      typedAt = event.timeStamp;
    }
  };
}
