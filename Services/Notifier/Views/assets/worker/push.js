// Shows what the school tells while no page is open. The words are made by Notifier, for whoever holds the telephone.
"use strict";

const push = {
  /** @param {PushMessageData | null} data */
  show(data) {
    /** @type {{ id?: string, title?: string, text?: string, icon?: string, badge?: string, path?: string }} */
    let told = {};
    try {
      told = data?.json() ?? {};
    } catch {
      // Something has to be shown all the same: browsers end a subscription that shows nothing.
    }
    return registration.showNotification(told.title || "Звонок", {
      body: told.text || "",
      // The same message again takes the place of the first, and does not ring.
      tag: told.id || "zvonok",
      icon: told.icon,
      badge: told.badge,
      data: { path: told.path },
    });
  },

  /** @param {Notification} notification */
  async open(notification) {
    notification.close();
    const address = addresses.ofNotification(notification.data?.path);
    const windows = await clients.matchAll({ type: "window", includeUncontrolled: true });
    // A page in which something may be typed is left alone.
    const same = windows.find((one) => one.url === address);
    return same ? same.focus() : clients.openWindow(address);
  },

  /**
   * The browser has ended its subscription, and may have made another: the school gets the new one in its place.
   * @param {PushSubscriptionChangeEvent} event
   */
  async resubscribe({ oldSubscription, newSubscription }) {
    const headers = { accept: "application/json" };
    // No page may have been open for days, and a token lives five minutes. Pages renew under the same lock (app.js).
    const renew = () => fetch("/identity/session/renewal", { method: "POST", headers });
    if (!(await (navigator.locks ? navigator.locks.request("renewal", renew) : renew())).ok) return;
    let given = newSubscription || (await registration.pushManager.getSubscription());
    if (!given || given.endpoint === oldSubscription?.endpoint) {
      /** @type {{ devices: { key: string } }} */
      const { devices } = await (await fetch("/notifier/subscription", { headers })).json();
      const key = Uint8Array.from(atob(devices.key.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
      given = await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
    }
    const { endpoint, keys } = given.toJSON();
    if (!endpoint || !keys) return;
    const body = new URLSearchParams({ address: endpoint, key: keys.p256dh, secret: keys.auth, previous: oldSubscription?.endpoint || "" });
    await fetch("/notifier/devices/renewal", { method: "POST", headers, body, redirect: "manual" });
  },
};

addEventListener("push", (event) => event.waitUntil(push.show(event.data)));
addEventListener("notificationclick", (event) => event.waitUntil(push.open(event.notification)));
// Where the renewal fails, the next push finds the old address gone, and Notifier tells the reader.
addEventListener("pushsubscriptionchange", (event) => event.waitUntil(push.resubscribe(event).catch(ignore)));
