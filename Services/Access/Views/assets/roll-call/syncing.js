// Asks the server again and again while the page is seen, and says how far this device is in step with it.

import { dayOf, filled, timeOf, words } from "./template.js";

/**
 * Whether the page will open without a network. It is undefined until that has been tried.
 * @type {boolean | undefined}
 */
let isKept;
let isKeeping = false;
let isBusy = false;
let isWantedAgain = false;
let timer = 0;
let onChange = () => {};

async function keep() {
  if (isKeeping) return;
  isKeeping = true;
  isKept = await rollCall.keep(words.school, { title: words.title, running: words.running }).catch(() => false);
  isKeeping = false;
  onChange();
}

/** Exchanges marks with the server now, or as soon as the exchange that is under way has ended. */
export async function sync() {
  clearTimeout(timer);
  isWantedAgain = isBusy;
  if (isBusy) return;
  isBusy = true;
  await rollCall.sync(words.school);
  isBusy = false;
  onChange();
  if (rollCall.list && !isKept && (isKept === undefined || !rollCall.trouble)) keep();
  const isUrgent = rollCall.current() || rollCall.marks().length;
  timer = setTimeout(syncIfSeen, isWantedAgain ? 0 : isUrgent ? 4000 : 15000);
}

function syncIfSeen() {
  if (!document.hidden) sync();
}

/** @param {() => void} draw Is called whenever the list, the marks or the connection may have changed. */
export async function startSyncing(draw) {
  onChange = draw;
  addEventListener("online", sync);
  addEventListener("visibilitychange", syncIfSeen);
  // Another tab has ticked, or has sent what waited.
  addEventListener("storage", () => rollCall.load(words.school).then(draw));
  // The kept list is drawn first: nobody waits for a network that may never answer.
  await rollCall.load(words.school);
  await rollCall.open();
  if (rollCall.list) draw();
  sync();
}

/** @param {number} at */
const asOf = (at) => filled(words.asOf, dayOf(at) === dayOf(rollCall.now()) ? timeOf(at) : `${dayOf(at)}, ${timeOf(at)}`);

/** Returns the sentences that give the age of a list whose sign-in has expired, and its last day. They are empty for any other. */
export function expiryStatus() {
  const until = rollCall.keptUntil();
  if (!rollCall.list || !until) return "";
  const minutes = Math.max(1, Math.floor((rollCall.now() - rollCall.list.now) / 60000));
  const relative = new Intl.RelativeTimeFormat(document.documentElement.lang);
  const age = minutes < 60 ? relative.format(-minutes, "minute") : relative.format(-Math.floor(minutes / 60), "hour");
  return `${filled(words.expired, age)} ${filled(words.keptUntil, `${dayOf(until)}, ${timeOf(until)}`)}`;
}

/**
 * Returns the sentences that say how old the list is, what waits, and whether the page is kept.
 * @param {boolean} isRunning
 */
export function syncStatus(isRunning) {
  const { list, trouble } = rollCall;
  const waiting = rollCall.marks().length;
  const sentences = [list ? asOf(list.now) : words.noList];
  if (isRunning && trouble) sentences.push(words.alone);
  if (waiting) sentences.push(filled(words.waiting, waiting));
  else if (isRunning && !trouble) sentences.push(words.sent);
  if (list && isKept === false) sentences.push(words.notKept);
  else if (list && isKept && !isRunning) sentences.push(words.kept);
  return sentences.join(" ");
}
