// «Подписка»: <form data-push="KEY"> lets this browser be told. The browser is asked, and what its push service gives goes into the form.
"use strict";

for (const form of document.querySelectorAll("form[data-push]")) {
  const button = form.querySelector("button"), said = form.querySelector("[role=status]");
  const explain = (name) => { said.textContent = form.dataset[name]; };
  const bytes = (text) => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
  const text = (buffer) => btoa(String.fromCharCode(...new Uint8Array(buffer))).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  const markOf = async (address) => text((await crypto.subtle.digest("SHA-256", new TextEncoder().encode(address))).slice(0, 12));
  const known = async () => (await navigator.serviceWorker.getRegistration("/"))?.pushManager.getSubscription();

  async function subscribe() {
    if ((await Notification.requestPermission()) !== "granted") return explain("denied");
    await navigator.serviceWorker.register("/notifier/assets/worker.js", { scope: "/" });
    const manager = (await navigator.serviceWorker.ready).pushManager;
    // One that was made for another school, or before this one began anew, would take nothing from it.
    await (await manager.getSubscription())?.unsubscribe();
    const given = await manager.subscribe({ userVisibleOnly: true, applicationServerKey: bytes(form.dataset.push) });
    form.elements.address.value = given.endpoint;
    form.elements.key.value = text(given.getKey("p256dh"));
    form.elements.secret.value = text(given.getKey("auth"));
    form.submit();
  }

  form.hidden = false;
  if (!("serviceWorker" in navigator && "PushManager" in window && "Notification" in window)) {
    button.hidden = true;
    // An iPhone lets only what stands on its home screen ask.
    explain(navigator.standalone === false ? "install" : "unable");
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
    row.querySelector(".tag").hidden = false;
    row.querySelector("form").addEventListener("submit", (event) => {
      event.preventDefault();
      own.unsubscribe().catch(() => {}).then(() => event.target.submit());
    });
  }).catch(() => {});
}
