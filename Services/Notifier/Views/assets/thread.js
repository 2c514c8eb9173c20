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

const opened = unread()[0] ?? document.getElementById(log.dataset.opened ?? "");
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
