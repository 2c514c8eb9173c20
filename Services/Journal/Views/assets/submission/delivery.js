// Sends a request until the server answers it. Every request has a token, so a repeat stores nothing twice.

/** After how many milliseconds without a byte a connection counts as broken. The server's queue may take 45 seconds. */
const silence = 60000;
/** No connection, a full queue, and a service that is away. */
const passingStatuses = [0, 408, 429, 502, 503, 504];

/**
 * Sends a form once. Unlike `fetch`, this tells a slow connection from a dead one.
 * @param {string} address
 * @param {FormData} body
 * @param {(share: number) => void} onProgress
 * @returns {Promise<XMLHttpRequest>}
 */
function attempt(address, body, onProgress) {
  return new Promise((resolve) => {
    const request = new XMLHttpRequest();
    const watch = () => setTimeout(() => request.abort(), silence);
    let timer = watch();
    request.upload.onprogress = ({ loaded, total }) => {
      clearTimeout(timer);
      timer = watch();
      if (total) onProgress(loaded / total);
    };
    request.onloadend = () => {
      clearTimeout(timer);
      resolve(request);
    };
    request.open("POST", address);
    request.responseType = "json";
    request.setRequestHeader("accept", "application/json");
    request.send(body);
  });
}

/**
 * Returns the server's final answer to a form.
 * @param {string} address
 * @param {FormData} body
 * @param {(share: number) => void} onProgress
 * @param {() => void} onWaiting
 */
export async function deliver(address, body, onProgress, onWaiting) {
  for (let pause = 1000;; pause = Math.min(2 * pause, 15000)) {
    let answer = await attempt(address, body, onProgress);
    if (answer.status === 401 && await renew(0)) answer = await attempt(address, body, onProgress);
    if (answer.status === 401 ? isSignedOut : !passingStatuses.includes(answer.status)) return answer;
    onWaiting();
    await new Promise((resolve) => {
      addEventListener("online", resolve, { once: true });
      setTimeout(resolve, pause);
    });
  }
}
