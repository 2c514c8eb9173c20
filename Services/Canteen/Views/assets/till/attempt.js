// An attempt is a bill or a scan that was sent and has no answer yet. It outlives a reload and Back, because selling it anew under
// another id could charge the buyer twice. Once it is answered, sold offline or dropped, it is finished and never comes back.

const attemptKey = "till-attempt";
const finishedKey = "till-finished";
/** After an hour the server neither lists a sale nor takes it back. */
const lifetime = 3600000;
/** This is more bills than the history of several tabs holds. */
const maximumFinished = 200;

/** @param {{ form: string, at: number } | null} attempt */
function store(attempt) {
  try {
    sessionStorage.setItem(attemptKey, JSON.stringify(attempt));
  } catch {
    // Without storage only the worker hands an unanswered bill on.
  }
}

/** @param {URLSearchParams} form */
export const beginAttempt = (form) => store({ form: String(form), at: Date.now() });

export const forgetAttempt = () => store(null);

/** Returns the form that this tab has sent without an answer. */
export function openAttempt(maximumAge = lifetime) {
  try {
    const attempt = JSON.parse(sessionStorage.getItem(attemptKey) ?? "null");
    return attempt && Date.now() - attempt.at < maximumAge ? new URLSearchParams(attempt.form) : null;
  } catch {
    return null;
  }
}

const finishedIDs = () => remembered(finishedKey)?.split(" ") ?? [];

/** @param {string} saleID */
export const isFinished = (saleID) => finishedIDs().includes(saleID);

/** The id is kept for all tabs, since a duplicated tab has the same history and the same attempt. */
export function finishAttempt() {
  const saleID = openAttempt(Infinity)?.get("sale");
  if (saleID && !isFinished(saleID)) remembered(finishedKey, [saleID, ...finishedIDs()].slice(0, maximumFinished).join(" "));
  forgetAttempt();
}
