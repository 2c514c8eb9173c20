// Beside the cashier's page in her browser: when the network is gone it brings the page as it was kept. Everything else goes its usual way.
"use strict";
const kept = (request) => caches.match(request, { cacheName: "till", ignoreVary: true });
// A network that says nothing is none: a queue waits.
const silence = () => new Promise((_, fail) => setTimeout(fail, 8000));

addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
addEventListener("fetch", (event) => {
  const { request } = event, { pathname } = new URL(request.url);
  if (pathname.startsWith("/canteen/assets/")) return event.respondWith(kept(request).then((found) => found || fetch(request)));
  if (request.mode !== "navigate") return;
  // A form comes from our own page; what another site sends is left to the browser, which keeps our cookies from it.
  const isOurs = request.method === "GET" || request.referrer.startsWith(`${location.origin}/`);
  if (isOurs && /^\/canteen\/till(\/(cash-)?sales|\/sales\/[^/]+\/undoing)?$/.test(pathname)) event.respondWith(page(request, request.clone()));
});

async function page(request, copy) {
  try {
    const answer = await Promise.race([fetch(request), silence()]);
    if (![502, 503, 504].includes(answer.status)) return answer;
  } catch { /* no network */ }
  // Nobody knows whether the sale has arrived: it goes on under its own id.
  if (copy.method === "POST") {
    const typed = new URLSearchParams(await copy.formData()), [, , , kind, undone] = new URL(copy.url).pathname.split("/");
    if (undone) typed.set("undo", undone);
    else typed.set("tried", kind === "cash-sales" ? "cash" : "account");
    return Response.redirect(`/canteen/till#${typed}`);
  }
  const found = await kept("/canteen/till");
  if (!found) return Response.error();
  const text = (await found.text()).replace("data-away hidden", "data-away");
  return new Response(text, { headers: found.headers });
}
