// An open thread: begins at the message that was asked for, and marks an arriving message as read once it is on the screen.
const log = /** @type {HTMLElement} */ (document.getElementById("thread"));
const arrived = /** @type {HTMLElement} */ (document.getElementById("arrived"));
const reply = /** @type {HTMLFormElement | null} */ (document.getElementById("reply"));

const unread = () => [...log.querySelectorAll("[data-new]")];
// Opening the page has marked its own messages.
const reported = new Set(log.querySelectorAll("li[id]"));

async function reportSeen() {
  const waiting = unread().filter((message) => !reported.has(message));
  const seen = waiting.filter((message) => message.getBoundingClientRect().top < log.getBoundingClientRect().bottom);
  arrived.hidden = seen.length === waiting.length;
  if (document.hidden || !document.hasFocus() || !seen.length) return;
  const body = new URLSearchParams({ act: "read" });
  for (const message of seen) {
    reported.add(message);
    body.append("message", message.getAttribute("data-new") ?? "");
  }
  const request = { method: "POST", body, headers: { accept: "application/json" } };
  const answer = await fetch("/notifier/messages/marked", { ...request, redirect: "manual" }).catch(() => null);
  if (!answer || answer.status >= 400) seen.forEach((message) => reported.delete(message));
}

// Whoever reloads is looking for the newest messages.
const isReloaded = performance.getEntriesByType("navigation").some((entry) => "type" in entry && entry.type === "reload");
const opened = unread()[0] ?? (isReloaded ? null : document.getElementById(log.dataset.opened ?? ""));
if (log.matches(".thread-log") && opened) log.scrollTop += opened.getBoundingClientRect().top - log.getBoundingClientRect().top;
else opened?.scrollIntoView({ block: "nearest" });

new MutationObserver(reportSeen).observe(log, { childList: true, subtree: true });
log.addEventListener("scroll", reportSeen);
addEventListener("focus", reportSeen);
document.addEventListener("visibilitychange", reportSeen);
arrived.addEventListener("click", () => {
  log.scrollTop = log.scrollHeight;
  log.focus({ preventScroll: true });
});
reply?.addEventListener("keydown", (event) => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) reply.querySelector("button")?.click();
});

// Without a network the browser would replace the page, and the reply with it, by its own error.
reply?.querySelector("button")?.addEventListener("click", (event) => {
  const unsent = /** @type {HTMLElement} */ (document.getElementById("reply-unsent"));
  unsent.textContent = navigator.onLine ? "" : unsent.dataset.text ?? "";
  if (navigator.onLine) return;
  event.preventDefault();
  unsent.scrollIntoView({ block: "center" });
});

// After a reply the writer can type on. On a phone the keyboard would cover the thread.
const isFromThread = /\/messages\/[\da-f]{8}-/.test(document.referrer);
const hasReplied = isFromThread && opened?.matches(":last-child") && opened.querySelector(".bubble--own");
if (hasReplied && matchMedia("(pointer: fine)").matches && !reply?.querySelector("[aria-invalid=true]")) {
  reply?.querySelector("textarea")?.focus({ preventScroll: true });
}
