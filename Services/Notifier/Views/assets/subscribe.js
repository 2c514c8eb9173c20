// «Уведомления»: <form data-push="KEY"> lets this browser be told.
// The browser is asked, and what its push service gives goes into the form.
"use strict";

for (const form of /** @type {NodeListOf<HTMLFormElement>} */ (document.querySelectorAll("form[data-push]"))) {
  const button = /** @type {HTMLButtonElement} */ (form.querySelector("button"));
  const said = /** @type {HTMLElement} */ (form.querySelector("[role=status]"));
  /** @param {string} name */
  const field = (name) => /** @type {HTMLInputElement} */ (form.elements.namedItem(name));
  /** @param {string} name */
  const explain = (name) => {
    said.textContent = form.dataset[name] ?? "";
  };
  /** @param {string} text */
  const bytes = (text) => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
  /** @param {ArrayBuffer | null} buffer */
  function text(buffer) {
    const base64 = buffer ? btoa(String.fromCharCode(...new Uint8Array(buffer))) : "";
    return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  }
  /** @param {string} address */
  const markOf = async (address) => text((await crypto.subtle.digest("SHA-256", new TextEncoder().encode(address))).slice(0, 12));
  const known = async () => (await navigator.serviceWorker.getRegistration("/"))?.pushManager.getSubscription();

  async function subscribe() {
    if ((await Notification.requestPermission()) !== "granted") return explain("denied");
    await navigator.serviceWorker.register("/notifier/assets/worker.js", { scope: "/" });
    const manager = (await navigator.serviceWorker.ready).pushManager;
    // One that was made for another school, or before this one began anew, would take nothing from it.
    await (await manager.getSubscription())?.unsubscribe();
    const given = await manager.subscribe({ userVisibleOnly: true, applicationServerKey: bytes(form.dataset.push ?? "") });
    field("address").value = given.endpoint;
    field("key").value = text(given.getKey("p256dh"));
    field("secret").value = text(given.getKey("auth"));
    form.submit();
  }

  form.hidden = false;
  if (!("serviceWorker" in navigator && "PushManager" in window && "Notification" in window)) {
    button.hidden = true;
    // An iPhone lets only what stands on its home screen ask.
    explain("standalone" in navigator && navigator.standalone === false ? "install" : "unable");
    continue;
  }
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    button.disabled = true;
    said.textContent = "";
    await subscribe().catch(() => explain("failed"));
    button.disabled = false;
  });

  // Whether this browser is among those that tell: then it can only be switched off, here and in itself.
  known().then(async (own) => {
    const row = own && document.querySelector(`[data-device="${await markOf(own.endpoint)}"]`);
    if (!row) return;
    form.hidden = true;
    row.querySelector(".tag")?.removeAttribute("hidden");
    const switchOff = row.querySelector("form");
    switchOff?.addEventListener("submit", (event) => {
      event.preventDefault();
      own.unsubscribe().catch(() => {}).then(() => switchOff.submit());
    });
  }).catch(() => {});
}
