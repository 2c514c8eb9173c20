// The rule of a roll call: who is ticked, and for whom it waits.

/** @import { Call, List, Listed } from "../../../../../Shared/Web/Assets/roll-call-keeping.js" */

/**
 * @typedef {object} Person
 * @property {string} id Somebody whose name was typed has the ID of his tick.
 * @property {string} name
 * @property {string} group
 * @property {string} note
 * @property {boolean} isOut Whether he is ticked.
 * @property {boolean} [isExpected] Whether the roll call waits for him.
 * @property {boolean} [isWithheld] Whether the list does not say where he is.
 * @property {boolean} [isTyped]
 */
/** @typedef {{ id: string, name: string, people: Person[] }} Group */
/** @typedef {{ typed: string, notIn: string, notDue: string, began: string, left: (at: number) => string }} Labels */

// A list that is older than this at the alarm does not know who has come.
const freshness = 30 * 60000;

/**
 * Returns the groups, and whether gates or lessons say who is inside.
 * A list from before the alarm withholds where most people are: the roll call waits for all of those.
 * @param {List} list
 * @param {Call} call
 * @param {Labels} labels
 */
export function rosterOf(list, call, labels) {
  const out = new Set(call.ticks.map((tick) => tick.person));
  /** @param {{ from: number, until: number }} hours */
  const holds = ({ from, until }) => from <= call.beganAt && call.beganAt < until;
  /** @param {Listed} one */
  const wasInside = (one) => one.isInside || (one.leftAt ?? -Infinity) >= call.beganAt - list.lead;
  /** @param {Listed} one */
  const isDue = (one) => wasInside(one) || Boolean(one.hours?.some(holds));
  /** @param {Listed} one */
  const hasBegun = (one) => Boolean(call.isBegunHere) && one.id === list.reader;
  /** @param {Listed} one */
  const isAwaited = (one) => isDue(one) || hasBegun(one) || Boolean(one.seen && holds(one.seen));
  // A sighting says nothing of the others, nor does one who comes in after a start with nobody inside.
  const isSure = !list.call?.expectsEverybody && call.beganAt - list.now < freshness &&
    list.groups.some((group) => group.id !== "visitors" && group.people.some(isDue));

  /** @param {Listed} one */
  function noteOn(one) {
    if (one.isWithheld) return "";
    if (!one.isInside && one.leftAt && !one.isExitUntimed && wasInside(one)) return labels.left(one.leftAt);
    if (isAwaited(one)) return one.reason ?? (hasBegun(one) ? labels.began : "");
    if (!isSure) return "";
    return list.isByLessons ? labels.notDue : labels.notIn;
  }

  /** @type {Group[]} */
  const groups = list.groups.map((group) => ({
    ...group,
    people: group.people.map((one) => ({
      ...one,
      group: group.name,
      isOut: out.has(one.id),
      isExpected: isAwaited(one) || one.isWithheld || (!isSure && group.id !== "visitors"),
      note: noteOn(one),
    })),
  }));
  const typed = call.ticks.flatMap(({ id, name }) => name ? [{ id, name, group: labels.typed, isOut: true, isTyped: true, note: "" }] : []);
  if (typed.length) groups.push({ id: "typed", name: labels.typed, people: typed });
  return { groups, isSure };
}

/**
 * Returns the pupils whom the reader has at the start: her lesson's class, a group made of the classes' people, or else her own class.
 * @param {List} list
 * @param {Call} call
 * @param {Group[]} groups
 * @returns {Group | undefined}
 */
export function readersGroup(list, call, groups) {
  const lessons = (list.taught ?? []).filter(({ from, until }) => from <= call.beganAt && call.beganAt < until);
  const classes = groups.filter(({ id }) => lessons.some(({ group }) => group === id));
  const members = new Set(lessons.flatMap(({ people }) => people ?? []));
  if (classes.length === 1 && !members.size) return classes[0];
  const people = groups.flatMap((group) => group.people.filter(({ id }) => classes.includes(group) || members.has(id)));
  if (!people.length) return groups.find(({ id }) => id === list.own);
  return { id: "taught", name: [...new Set(lessons.map(({ name }) => name))].join(", "), people };
}

/** @param {Person[]} people */
export const missingOf = (people) => people.filter((one) => one.isExpected && !one.isOut);
