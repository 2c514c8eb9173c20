// Asks the school about an attempt, until the school says that it is over.

export let isOver = false;

/** Loads the page anew, which then shows what counts. */
export function finish() {
  isOver = true;
  location.reload();
}

/**
 * Sends a request, and once more if the token had run out and could be renewed.
 * @param {string} address
 * @param {RequestInit} options
 */
export async function ask(address, options) {
  const once = () => fetch(address, { ...options, headers: { accept: "application/json" } });
  const answer = await once();
  return answer.status === 401 && await renew(0) ? once() : answer;
}
