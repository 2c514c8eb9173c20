// The school's time, whatever this computer's clock and zone say.

const timeZone = document.body.dataset.zone || undefined;

/** Returns by how many milliseconds the server's clock is ahead of this one. */
export const clockOffset = () => Number(remembered("till-clock"));

/** @param {string} serverTime */
export const setClock = (serverTime) => remembered("till-clock", String(Date.parse(serverTime) - Date.now()));

export const now = () => new Date(Date.now() + clockOffset());

/** Returns the day as YYYY-MM-DD. */
export const today = () => now().toLocaleDateString("sv-SE", { timeZone });

/** @param {string | number} time */
export const timeOfDay = (time) =>
  new Date(time).toLocaleTimeString(document.documentElement.lang, { hour: "numeric", minute: "2-digit", timeZone });

export function minuteOfDay() {
  const [hours, minutes] = now().toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit", timeZone }).split(":").map(Number);
  return hours * 60 + minutes;
}
