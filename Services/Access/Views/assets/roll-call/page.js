// The roll call on a telephone (BY-09). It is drawn from what roll-call-keeping.js keeps, so it is the same with and without a network.

import { make, write } from "../../../../../Shared/Web/Assets/elements.js";
import { drawGroups, drawPaper, drawPeople, sortPeople } from "./lists.js";
import { readersGroup, rosterOf } from "./roster.js";
import { expiryStatus, startSyncing, sync, syncStatus } from "./syncing.js";
import { filled, labels, nameField, part, summary, timeOf, words } from "./template.js";

/** @import { Call, List } from "../../../../../Shared/Web/Assets/roll-call-keeping.js" */

// After a tick the names keep their places for a moment: the next tap is already on its way.
const calm = 2500;
let tickedAt = -Infinity;
/** @type {(() => void) | undefined} */
let undo;
/**
 * The group that the reader has opened. Until then `readersGroup` is open.
 * @type {string | undefined}
 */
let chosen = history.state?.group;
let drawnBuildings = "";

function draw({ sortsAtOnce = false } = {}) {
  const { list, trouble } = rollCall;
  const call = rollCall.current();
  part("call").hidden = false;
  write(part("state"), syncStatus(Boolean(call)));
  const expiry = expiryStatus();
  part("sign-in").hidden = trouble !== "signed-out" && !expiry;
  write(part("sign-in span"), expiry);
  write(part("sign-in a"), rollCall.marks().length ? words.signInToSend : words.signIn);
  part("idle").hidden = !list || Boolean(call);
  part("running").hidden = !call;
  write(part("since"), call ? filled(words.since, timeOf(call.beganAt)) : "");
  if (!call) undo = undefined;
  drawBuildings();
  if (list && call) drawRunning(list, call, sortsAtOnce);
  else if (list) drawEnded(list);
}

/** Draws the links to a school's buildings. They are made anew only when they change, so that focus stays. */
function drawBuildings() {
  const buildings = rollCall.buildings();
  const state = JSON.stringify(buildings);
  part("buildings").hidden = !buildings.length;
  if (state === drawnBuildings) return;
  drawnBuildings = state;
  part("buildings").replaceChildren(...buildings.map(({ id, name, isRunning, isShown }) => {
    const link = make("a", { href: addressOf(id) }, isRunning ? `${name}: ${words.goesOn}` : name);
    if (isShown) link.setAttribute("aria-current", "true");
    link.addEventListener("click", (event) => {
      event.preventDefault();
      undo = undefined;
      stayIn(id);
      draw({ sortsAtOnce: true });
      part("buildings [aria-current]").focus();
    });
    return link;
  }));
}

/** @param {string} building */
const addressOf = (building) => `?${new URLSearchParams({ school: words.school, building })}`;

/**
 * Keeps the page on one building, also after a reload and whatever begins in another.
 * @param {string | undefined} building
 */
function stayIn(building) {
  if (!building) return;
  rollCall.show(building);
  history.replaceState(history.state, "", addressOf(building));
}

/** @param {List} list */
function drawEnded(list) {
  const own = rollCall.marks("end").pop();
  const endedAt = own?.at ?? list.ended?.endedAt;
  part("ended").hidden = !endedAt || rollCall.now() - endedAt > list.longest;
  if (endedAt) write(part("ended span"), filled(words.ended, timeOf(endedAt)));
  // An end that waits here has no result yet.
  part("ended a").hidden = Boolean(own);
  if (list.ended) part("ended a").setAttribute("href", list.ended.address);
}

/**
 * @param {List} list
 * @param {Call} call
 * @param {boolean} sortsAtOnce
 */
function drawRunning(list, call, sortsAtOnce) {
  const { groups, isSure } = rosterOf(list, call, labels);
  const everybody = groups.flatMap((group) => group.people);
  const first = readersGroup(list, call, groups);
  const choices = first && !groups.includes(first) ? [first, ...groups] : groups;
  const open = choices.find((group) => group.id === chosen) ?? first;
  part("unsure").hidden = isSure && !open?.people.some((one) => one.isWithheld);
  part("by-lessons").hidden = !list.isByLessons || !part("unsure").hidden;
  write(part("others-title"), list.isByLessons ? words.othersByLessons : words.others);
  write(part("whole"), list.buildingName ?? words.whole);
  write(part("end-question"), list.building ? words.endBuilding : words.endSchool);
  part("end").hidden = !list.mayEnd;
  // With a connection it is the guard who says that an alarm is over.
  part("anew").hidden = list.mayEnd || !rollCall.trouble;
  part("last").hidden = !undo;
  for (const name of ["count", "end-count"]) write(part(name), summary(everybody));
  drawGroups(choices, open, choose);
  const shown = drawPeople(everybody, open, setOut);
  if (sortsAtOnce || performance.now() - tickedAt >= calm) sortPeople(shown);
}

function drawAndSend() {
  draw();
  sync();
}

/** @param {string} group */
function choose(group) {
  chosen = group;
  history.replaceState({ ...history.state, group }, "");
  nameField.value = "";
  draw({ sortsAtOnce: true });
  part("group").focus();
}

/**
 * Ticks somebody, or takes the tick back.
 * @param {{ id?: string, name: string, isTyped?: boolean }} person
 * @param {boolean} isOut
 */
function setOut({ id, name, isTyped }, isOut) {
  stayIn(rollCall.list?.building);
  if (isOut && isTyped) rollCall.tick(undefined, name);
  else if (isOut) rollCall.tick(id);
  else if (isTyped) rollCall.untick((tick) => (id ? tick.id === id : tick.name === name));
  else rollCall.untick((tick) => tick.person === id);
  // A typed name gets a new ID with each tick, so undoing knows it by the name alone.
  undo = () => setOut({ id: isTyped ? undefined : id, name, isTyped }, !isOut);
  const sentence = filled(isOut ? words.ticked : words.unticked, name);
  write(part("last span"), sentence);
  say(sentence);
  tickedAt = performance.now();
  setTimeout(draw, calm + 50);
  drawAndSend();
}

/**
 * @param {string} question
 * @param {() => void} act
 */
function whenConfirmed(question, act) {
  part(`${question}-yes`).addEventListener("click", () => {
    part(question).querySelector("dialog")?.close();
    part(question).removeAttribute("open");
    undo = undefined;
    stayIn(rollCall.list?.building);
    act();
    drawAndSend();
  });
}

part("begin").addEventListener("click", () => {
  stayIn(rollCall.list?.building);
  if (!rollCall.current()) rollCall.begin();
  drawAndSend();
  (part("people").hidden ? part("groups").querySelector("button") : part("group"))?.focus();
});
whenConfirmed("end", rollCall.end);
whenConfirmed("anew", rollCall.begin);
part("last button").addEventListener("click", () => undo?.());
nameField.addEventListener("input", () => draw({ sortsAtOnce: true }));
// Enter leads to the first who was found; only the button adds, so that half a surname makes no new person.
part("find").addEventListener("submit", (event) => {
  event.preventDefault();
  (part("people").hidden ? part("add") : part("people").querySelector("input"))?.focus();
});
part("add").addEventListener("click", () => {
  const name = nameField.value.trim();
  nameField.value = "";
  setOut({ name, isTyped: true }, true);
  draw({ sortsAtOnce: true });
  nameField.focus();
});
addEventListener("beforeprint", () => {
  const call = rollCall.current();
  drawPaper(rollCall.list && call ? rosterOf(rollCall.list, call, labels).groups : []);
});

// This page says by itself how old its list is.
document.getElementById("offline")?.remove();
rollCall.show(new URLSearchParams(location.search).get("building") ?? undefined);
startSyncing(draw);
