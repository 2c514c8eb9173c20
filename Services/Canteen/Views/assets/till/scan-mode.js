// The switch of «scan and go». This browser remembers the meal until its hour is over, and for at least an hour.

import { find, findOptional } from "../dom.js";
import { minuteOfDay, now, timeOfDay } from "./clock.js";

// A day without a menu has no switch.
const panel = findOptional(document, "[data-scan]");

/** @param {HTMLOptionElement} option */
const minutesLeft = (option) => Number(option.dataset.endsAt) - minuteOfDay();

/**
 * Returns the meal that a card alone buys now, and brings the switch up to date.
 * @returns {string | undefined}
 */
export function scannedMeal() {
  if (!panel) return undefined;
  /** @type {{ meal?: string, until?: number }} */
  const { meal = "", until = 0 } = JSON.parse(remembered("till-scan") || "{}");
  const choice = find(panel, "select", HTMLSelectElement);
  const button = find(panel, "button");
  const note = find(panel, "[data-until]");
  const options = [...choice.options];
  const isOn = until > now().getTime() && options.some((one) => one.value === meal);
  if (isOn) choice.value = meal;
  else if (button.getAttribute("aria-pressed") !== "false") {
    (options.find((one) => minutesLeft(one) > 0) ?? options[options.length - 1]).selected = true;
  }
  button.setAttribute("aria-pressed", String(isOn));
  note.textContent = isOn ? `${note.dataset.until} ${timeOfDay(until)}` : "";
  return isOn ? meal : undefined;
}

/** @param {() => void} onPress */
export function startScanSwitch(onPress) {
  if (!panel) return;
  const button = find(panel, "button");
  const isPressed = () => button.getAttribute("aria-pressed") === "true";
  /** @param {boolean} isOn */
  const turn = (isOn) => {
    const option = find(panel, "option:checked", HTMLOptionElement);
    const until = now().getTime() + Math.max(60, minutesLeft(option)) * 60000;
    remembered("till-scan", JSON.stringify(isOn ? { meal: option.value, until } : {}));
    scannedMeal();
  };
  panel.hidden = false;
  scannedMeal();
  setInterval(scannedMeal, 15000);
  find(panel, "select").addEventListener("change", () => isPressed() && turn(true));
  button.addEventListener("click", () => {
    turn(!isPressed());
    onPress();
  });
}
