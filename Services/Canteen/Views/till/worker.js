// The till's service worker brings the stored page when the network is gone. All other requests go their usual way.
"use strict";

/** @param {RequestInfo} request */
const cached = (request) => caches.match(request, { cacheName: "till", ignoreVary: true });

/**
 * A network that says nothing counts as none, because a queue of children waits.
 * @returns {Promise<null>}
 */
const silence = () => new Promise((resolve) => setTimeout(resolve, 8000, null));

addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
addEventListener("fetch", (event) => {
  const { request } = event;
  const { pathname } = new URL(request.url);
  if (pathname.startsWith("/canteen/assets/")) return event.respondWith(cached(request).then((found) => found || fetch(request)));
  if (request.mode !== "navigate") return;
  // A form comes from our own page; what another site sends is left to the browser, which keeps our cookies from it.
  const isOurs = request.method === "GET" || request.referrer.startsWith(`${location.origin}/`);
  if (isOurs && /^\/canteen\/till(\/(cash-)?sales|\/sales\/[^/]+\/undoing)?$/.test(pathname)) event.respondWith(tillPage(request));
});

/** @param {Request} request */
async function tillPage(request) {
  const copy = request.clone();
  const answer = await Promise.race([fetch(request), silence()]).catch(() => null);
  if (answer && ![502, 503, 504].includes(answer.status)) return answer;
  return copy.method === "POST" ? handBack(copy) : storedTill(answer, new URL(request.url).searchParams.get("school"));
}

/**
 * Nobody knows whether the form has arrived, so the page gets it behind its address and goes on under the sale's own id.
 * @param {Request} request
 */
async function handBack(request) {
  const form = new URLSearchParams(await request.text());
  const { pathname, search } = new URL(request.url);
  const [, , , kind, undone] = pathname.split("/");
  if (undone) form.set("undo", undone);
  else form.set("tried", kind === "cash-sales" ? "cash" : "account");
  return Response.redirect(`/canteen/till${search}#${form}`);
}

/**
 * @param {Response | null} outage The page of the outage, for a browser that has stored no till of the school.
 * @param {string | null} school
 */
async function storedTill(outage, school) {
  const page = await cached("/canteen/till");
  const html = await page?.text();
  const stored = html?.match(/ data-school="(.*?)"/)?.[1];
  if (!page || !html || (school && stored && stored !== school)) return outage ?? Response.error();
  return new Response(html.replace("data-away hidden", "data-away"), { headers: page.headers });
}
