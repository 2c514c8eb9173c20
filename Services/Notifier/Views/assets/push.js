// Taken in by the service worker: what the school tells while no page is open. The words are made by Notifier, for whoever holds the telephone.
"use strict";

// A block, because names in here would be names in the worker.
{
  // Only pages of ours open.
  const place = (path) => {
    const address = new URL(path || "/", location.origin);
    return address.origin === location.origin ? address.href : `${location.origin}/`;
  };

  addEventListener("push", (event) => {
    let told = {};
    try { told = event.data.json(); } catch { /* Something has to be shown all the same: browsers end who tells nothing. */ }
    // The same again takes the place of the first, and does not ring.
    event.waitUntil(registration.showNotification(told.title || "Звонок", {
      body: told.text || "", tag: told.id || "zvonok", icon: told.icon, badge: told.badge, data: { path: told.path },
    }));
  });

  // The browser has ended its subscription, and may have made another: the school gets the new one in its place.
  async function resubscribe({ oldSubscription, newSubscription }) {
    const bytes = (text) => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
    const json = { accept: "application/json" };
    // No page may have been open for days, and a token lives five minutes. Pages renew under the same lock (app.js).
    const renew = () => fetch("/identity/session/renewal", { method: "POST", headers: json });
    if (!(await (navigator.locks ? navigator.locks.request("renewal", renew) : renew())).ok) return;
    let given = newSubscription || (await registration.pushManager.getSubscription());
    if (!given || given.endpoint === oldSubscription?.endpoint) {
      const { devices } = await (await fetch("/notifier/subscription", { headers: json })).json();
      given = await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: bytes(devices.key) });
    }
    const { endpoint, keys } = given.toJSON();
    const body = new URLSearchParams({ address: endpoint, key: keys.p256dh, secret: keys.auth, previous: oldSubscription?.endpoint || "" });
    await fetch("/notifier/devices/renewal", { method: "POST", headers: json, body, redirect: "manual" });
  }

  // Where it fails, the next push finds the old address gone, and Notifier tells the reader.
  addEventListener("pushsubscriptionchange", (event) => event.waitUntil(resubscribe(event).catch(() => {})));

  addEventListener("notificationclick", (event) => {
    event.notification.close();
    const address = place(event.notification.data?.path);
    event.waitUntil((async () => {
      const open = await clients.matchAll({ type: "window", includeUncontrolled: true });
      // A page in which something may be typed is left alone.
      const same = open.find((one) => one.url === address);
      return same ? same.focus() : clients.openWindow(address);
    })());
  });
}
