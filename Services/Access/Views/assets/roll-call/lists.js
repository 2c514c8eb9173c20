// Draws the names and the classes of a running roll call. Each keeps its element from one drawing to the next.

import { make, write } from "../../../../../Shared/Web/Assets/elements.js";
import { missingOf } from "./roster.js";
import { search, terms } from "./search.js";
import { filled, nameField, part, summary, words } from "./template.js";

/** @import { Group, Person } from "./roster.js" */
/** @typedef {(person: Person, isOut: boolean) => void} OnTick */

const mostFound = 40;
/** @type {Map<string, ReturnType<typeof makeRow>>} */
const rows = new Map();
/** @type {Map<string, HTMLButtonElement>} */
const cells = new Map();

/**
 * Puts these children into a parent, and moves none that is in its place: focus stays where it is.
 * @param {Element} parent
 * @param {Element[]} children
 */
function arrange(parent, children) {
  for (const child of [...parent.children]) if (!children.includes(child)) child.remove();
  children.forEach((child, place) => {
    if (parent.children[place] !== child) parent.insertBefore(child, parent.children[place] ?? null);
  });
}

/**
 * @param {Person} person
 * @param {OnTick} onTick
 */
function makeRow(person, onTick) {
  const box = make("input", { type: "checkbox" });
  box.addEventListener("change", () => onTick(person, box.checked));
  const note = make("small");
  const [surname, ...rest] = person.name.split(" ");
  const label = make("label", {}, box, make("b", {}, surname), " ", make("span", {}, rest.join(" ")), " ", note);
  return { item: make("li", {}, label), box, note };
}

/**
 * Brings the rows of those who are found, or else of the open group, up to date without moving any. Returns these people.
 * @param {Person[]} everybody
 * @param {Group | undefined} open
 * @param {OnTick} onTick
 */
export function drawPeople(everybody, open, onTick) {
  const isSearching = terms(nameField.value).length > 0;
  const people = isSearching ? search(everybody, nameField.value).slice(0, mostFound) : open?.people ?? [];
  part("add").hidden = !isSearching;
  part("people").hidden = !people.length;
  write(part("group"), isSearching ? words.found : open?.name ?? "");
  write(part("group-count"), isSearching ? "" : summary(people));
  for (const person of people) {
    const row = rows.get(person.id) ?? makeRow(person, onTick);
    rows.set(person.id, row);
    row.box.checked = person.isOut;
    write(row.note, [isSearching && person.group, person.note].filter(Boolean).join(", "));
    row.item.toggleAttribute("data-out", person.isOut);
    row.item.toggleAttribute("data-unexpected", !person.isOut && !person.isExpected);
  }
  return people;
}

/**
 * Moves each drawn row to the missing, the ticked or the others.
 * @param {Person[]} people
 */
export function sortPeople(people) {
  const focused = document.activeElement;
  const boxes = [...part("missing").querySelectorAll("input")];
  const lists = {
    missing: missingOf(people),
    out: people.filter((one) => one.isOut),
    others: people.filter((one) => !one.isOut && !one.isExpected),
  };
  for (const [name, some] of Object.entries(lists)) {
    arrange(part(name), some.flatMap((one) => rows.get(one.id)?.item ?? []));
    part(name).hidden = !some.length;
    if (name !== "missing") part(name).previousElementSibling?.toggleAttribute("hidden", !some.length);
  }
  if (focused === document.activeElement || !(focused instanceof HTMLInputElement)) return;
  // Whoever works by keyboard goes on with the next who is missing.
  const following = boxes.includes(focused) ? boxes.slice(boxes.indexOf(focused) + 1) : [];
  (following.find((box) => !box.checked) ?? focused).focus({ preventScroll: true });
}

/**
 * @param {Group} group
 * @param {(id: string) => void} onChoose
 */
function makeCell({ id }, onChoose) {
  const className = /\d/.test(id) ? "" : "matrix-word";
  return make("button", { type: "button", className, onclick: () => onChoose(id) }, make("b"), " ", make("span"));
}

/**
 * @param {Group[]} groups
 * @param {Group | undefined} open
 * @param {(id: string) => void} onChoose
 */
export function drawGroups(groups, open, onChoose) {
  const drawn = groups.map((group) => {
    const cell = cells.get(group.id) ?? makeCell(group, onChoose);
    cells.set(group.id, cell);
    write(cell.children[0], group.name);
    const missing = missingOf(group.people).length;
    write(cell.children[1], missing ? filled(words.toGo, missing) : group.people.some((one) => one.isOut) ? `✓ ${words.done}` : "—");
    cell.toggleAttribute("data-missing", missing > 0);
    cell.setAttribute("aria-pressed", String(group === open));
    return cell;
  });
  arrange(part("groups"), drawn);
}

/**
 * Draws what is printed: all classes, in each the missing first.
 * @param {Group[]} groups
 */
export function drawPaper(groups) {
  part("paper").replaceChildren(...groups.flatMap(({ name, people }) => {
    const lines = [...missingOf(people), ...people.filter((one) => one.isOut)]
      .map((one) => make("li", {}, `${one.isOut ? "☑" : "☐"} ${one.name} `, make("small", {}, one.note)));
    return lines.length ? [make("h3", {}, `${name}. ${summary(people)}`), make("ul", {}, ...lines)] : [];
  }));
}
