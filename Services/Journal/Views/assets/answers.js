// A test that a pupil takes: each answer is sent as soon as it is given, and what the school does not have yet stays on this device, so that
// neither a reload nor a lost connection takes anything. Loaded after app.js, whose `renew`, `remembered` and `say` it uses.
"use strict";
{
  // The work is handed in, or its time is over: nothing waits any more.
  for (const over of document.querySelectorAll("[data-answered]")) window.localStorage?.removeItem(`answers ${over.dataset.answered}`);

  for (const form of document.querySelectorAll("form[data-answers]")) {
    const address = form.dataset.answers, key = `answers ${address}`, state = form.querySelector("[data-kept]"), clock = form.querySelector("[data-left]");
    const device = remembered("device") || crypto.randomUUID();
    remembered("device", device);
    const questions = [...form.querySelectorAll("[data-question]")];
    const fields = (question) => [...question.querySelectorAll("input:not([type=hidden]), textarea, select")];
    const isTicked = (field) => field.type === "radio" || field.type === "checkbox";
    const values = (question) => fields(question).filter((field) => !isTicked(field) || field.checked).map((field) => field.value);

    // By question what was answered here and has not come to the school.
    let waiting = {};
    try { waiting = JSON.parse(remembered(key)) || {}; } catch { /* Nothing that can be read. */ }
    const keep = () => remembered(key, JSON.stringify(waiting));
    for (const question of questions) {
      const mine = waiting[question.dataset.question];
      if (!mine) continue;
      for (const field of fields(question)) {
        if (isTicked(field)) field.checked = mine.includes(field.value);
        else if (field.options) field.value = mine.find((value) => value && [...field.options].some((option) => option.value === value)) ?? "";
        else field.value = mine[0] ?? "";
      }
    }

    const tell = (word) => {
      if (!state || state.textContent === state.dataset[word]) return;
      state.textContent = state.dataset[word];
      state.classList.toggle("alarm", word === "away");
    };
    let isSending = false, isOver = false, soon;
    async function send() {
      const sent = { ...waiting };
      if (isSending || isOver || !Object.keys(sent).length) return;
      isSending = true;
      const body = new URLSearchParams({ device, step: Date.now() });
      for (const [id, answer] of Object.entries(sent)) {
        body.append("shown", id);
        for (const value of answer) body.append(`answer-${id}`, value);
      }
      const ask = () => fetch(address, { method: "POST", body, headers: { accept: "application/json" } });
      try {
        let answer = await ask();
        if (answer.status === 401 && await renew(0)) answer = await ask();
        if (answer.ok) {
          for (const id of Object.keys(sent)) if (waiting[id] === sent[id]) delete waiting[id];
          keep();
          // What the school has is no reason to ask before one leaves.
          for (const question of questions) if (!waiting[question.dataset.question]) for (const field of fields(question)) if (!isTicked(field)) field.defaultValue = field.value;
          tell(Object.keys(waiting).length ? "saving" : "kept");
        } else if (answer.status === 409 || answer.status === 404) {
          isOver = true;
          location.reload();
        } else tell("away");
      } catch { tell("away"); }
      isSending = false;
      if (Object.keys(waiting).length && !isOver) { clearTimeout(soon); soon = setTimeout(send, 3000); }
    }
    form.addEventListener("input", (event) => {
      const question = event.target.closest("[data-question]");
      if (!question) return;
      waiting[question.dataset.question] = values(question);
      keep();
      tell("saving");
      clearTimeout(soon);
      // Whoever types is not sent letter by letter.
      soon = setTimeout(send, isTicked(event.target) || event.target.options ? 0 : 600);
    });
    addEventListener("online", send);
    send();

    // Without a connection the work stays where it is: the page would be gone, and the answers are here.
    form.addEventListener("submit", (event) => {
      if (navigator.onLine) return;
      event.preventDefault();
      tell("away");
      say(state?.textContent);
    });

    // How much time is left, by the school's clock. The teacher may change it, so the school is asked again now and then, and at the end.
    let end = null, shown;
    const tick = () => {
      if (end === null) return;
      const seconds = Math.max(0, Math.ceil((end - performance.now()) / 1000));
      if (seconds === shown) return;
      shown = seconds;
      clock.textContent = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
      if (seconds === 10) send();
      if (!seconds) askTime();
    };
    const setLeft = (seconds) => {
      end = seconds ? performance.now() + 1000 * seconds : null;
      clock.parentElement.hidden = !seconds;
      tick();
    };
    async function askTime() {
      if (isOver || !navigator.onLine) return;
      const ask = () => fetch(form.getAttribute("action"), { headers: { accept: "application/json" }, cache: "no-store" });
      try {
        let answer = await ask();
        if (answer.status === 401 && await renew(0)) answer = await ask();
        if (!answer.ok) return;
        const attempt = await answer.json();
        if (attempt.isOpen) {
          document.querySelector("[data-until]").textContent = attempt.until;
          setLeft(attempt.left);
        } else {
          // The page then shows what counts.
          isOver = true;
          location.reload();
        }
      } catch { /* It is asked again. */ }
    }
    setLeft(Number(clock.dataset.left));
    setInterval(tick, 1000);
    setInterval(askTime, 20000);
    addEventListener("online", askTime);
    document.addEventListener("visibilitychange", () => document.hidden || askTime());
  }
}
