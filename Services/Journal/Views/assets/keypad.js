// A lesson's keypad: each press is kept on this device, then sent in its turn until the school has answered. The school knows a press that
// comes twice by its token. The teacher's first page sends what still waits. Loaded after app.js, whose `renew` and `remembered` it uses.
"use strict";
{
  const place = document.querySelector("[data-presses]"), prefix = `presses ${place.dataset.presses} `;
  const [patience, pause] = [10000, 3000];

  // The presses of one lesson, the oldest first. `heard` gets each answer; `stopped` says why the first press is still here.
  function queue(address, title, heard, changed) {
    const key = prefix + address;
    let own = [], isKept = true, isSending = false, timer;
    const read = () => {
      try { if (isKept) own = JSON.parse(localStorage.getItem(key))?.presses || []; } catch { isKept = false; }
      return own;
    };
    const edit = (change) => {
      own = change(read());
      try { if (own.length) localStorage.setItem(key, JSON.stringify({ title, presses: own })); else localStorage.removeItem(key); } catch { isKept = false; }
    };
    const lesson = {
      read, edit, send, stopped: null, isKept: () => isKept,
      drop: (press) => edit((all) => all.filter((one) => one.token !== press.token)),
      amend: (press, more) => edit((all) => all.map((one) => (one.token === press.token ? { ...one, ...more } : one))),
    };

    async function post(press) {
      const stop = new AbortController(), late = setTimeout(() => stop.abort(), patience);
      try {
        const answer = await fetch(address, { method: "POST", body: new URLSearchParams(press.body), headers: { accept: "application/json" }, signal: stop.signal });
        return { status: answer.status, page: await answer.json() };
      } catch { return { status: 0 }; } finally { clearTimeout(late); }
    }

    async function send() {
      if (isSending || lesson.stopped?.press) return;
      isSending = true;
      clearTimeout(timer);
      for (let press; (press = read()[0]);) {
        let answer = { status: 0 };
        if (navigator.onLine) {
          lesson.amend(press, { mayHaveArrived: true });
          answer = await post(press);
          if (answer.status === 401 && await Promise.race([renew(0), new Promise((done) => setTimeout(done, patience))])) answer = await post(press);
        }
        const { status, page } = answer;
        if (status === 200 && page?.pupils) {
          lesson.drop(press);
          lesson.stopped = null;
        } else if (status >= 400 && status < 500 && ![401, 408, 429].includes(status)) {
          lesson.stopped = { press, question: page?.question, problem: page?.title };
        } else {
          lesson.stopped = { isSignedOut: status === 401 && isSignedOut };
          timer = setTimeout(send, lesson.stopped.isSignedOut ? 20 * pause : pause);
        }
        if (page?.pupils) heard(page);
        if (lesson.stopped) break;
        changed();
      }
      if (!read().length) lesson.stopped = null;
      isSending = false;
      changed();
    }
    addEventListener("online", send);
    document.addEventListener("visibilitychange", () => document.hidden || send());
    return lesson;
  }

  const make = (tag, values, ...children) => {
    const element = Object.assign(document.createElement(tag), values);
    element.append(...children);
    return element;
  };

  // What waits for other lessons. The first page names those that cannot be sent.
  let kept = [];
  try { kept = Object.keys(localStorage).filter((key) => key.startsWith(prefix) && key !== prefix + place.dataset.address); } catch { /* Nothing can be kept here. */ }
  for (const key of kept) {
    const address = key.slice(prefix.length), { title } = JSON.parse(remembered(key)), line = make("li", {}, make("a", { href: address }, title), " ");
    // A lesson that was cancelled meanwhile no longer opens.
    const discard = line.appendChild(make("button", { className: "btn" }, place.dataset.discard ?? ""));
    discard.addEventListener("click", () => {
      other.drop(other.stopped.press);
      other.stopped = null;
      other.send();
    });
    const other = queue(address, title, () => {}, () => {
      if (place.dataset.address) return;
      discard.hidden = !other.stopped?.press || Boolean(other.stopped.question);
      if (other.stopped) place.querySelector("ul").append(line); else line.remove();
      place.hidden = !place.querySelector("li");
    });
    other.send();
  }

  if (place.dataset.address) {
    const form = document.getElementById("press"), fields = form.elements, words = place.dataset;
    const [question, strip, last, whom] = ["question", "strip", "last", "whom"].map((name) => place.querySelector(`.keypad-${name}`));
    const undo = last?.querySelector("button"), reason = question.elements.reason;
    // JSON has identifiers in capitals, the page in small letters.
    const seat = (pupil) => form.querySelector(`[name=pupil][value="${pupil}" i]`)?.closest("label");
    const nameOf = (label) => [...label.querySelector(".keypad-pupil").children].slice(0, 2).map((one) => one.textContent).join(" ");
    const chosen = () => form.querySelector("[name=pupil]:checked");
    // One step is undone, also by a finger that bounces.
    let hasUndone = false;
    let recorded = last?.firstElementChild.textContent;
    const lesson = queue(words.address, words.title, showRecorded, showWaiting);

    function showWhom() {
      const label = chosen()?.closest("label");
      if (!label || !whom) return;
      whom.querySelector("b").textContent = nameOf(label);
      whom.querySelector("small").textContent = label.dataset.standing;
      if (!fields.comment.closest("[open]")) fields.comment.value = label.dataset.comment;
    }

    // The lesson as the school has it now, with what other teachers have written.
    function showRecorded(page) {
      for (const pupil of page.pupils) {
        const label = seat(pupil.id);
        if (!label) continue;
        Object.assign(label.dataset, { standing: pupil.standing, comment: pupil.comment ?? "" });
        label.querySelector(".keypad-pupil").classList.toggle("keypad-pupil--away", pupil.isAway);
        const signs = pupil.signs.map((sign) => {
          const className = [sign.isBad && "alarm", sign.isWord && "keypad-word", sign.hasComment && "mark--note"].filter(Boolean).join(" ");
          return make("b", { className }, sign.text, sign.meaning ? make("span", { className: "vh" }, ` ${sign.meaning}`) : "");
        });
        const hidden = [...pupil.seen, ...(pupil.isAway ? [{ name: "away", value: pupil.id }] : [])].map((one) => make("input", { type: "hidden", ...one }));
        label.querySelector(".keypad-signs").replaceChildren(...signs, ...hidden);
      }
      strip.classList.toggle("keypad-strip--asks", Boolean(page.strip.key));
      strip.querySelector("span span").textContent = page.strip.text;
      strip.querySelector("b").textContent = page.strip.names ?? "";
      Object.assign(strip.querySelector("button"), { value: page.strip.key ?? "", textContent: page.strip.button ?? "", hidden: !page.strip.key });
      fields.undone.value = page.last?.token ?? "";
      recorded = page.last?.text ?? recorded;
      const roll = place.querySelector(".keypad-sheet [value=present]");
      if (roll) roll.hidden = !page.offersRoll;
      showWhom();
    }

    // What is on its way, and why it is not getting there.
    function showWaiting() {
      const presses = lesson.read(), { press, question: asked, problem, isSignedOut: isOut } = lesson.stopped || {};
      for (const old of form.querySelectorAll(".keypad-unsent")) old.remove();
      const unsent = new Map(presses.flatMap((one) => one.pupils.map((pupil) => [pupil, one.sign])));
      for (const [pupil, sign] of unsent) seat(pupil)?.querySelector(".keypad-signs").append(make("b", { className: "keypad-unsent" }, sign));
      if (last) {
        const newest = presses[presses.length - 1];
        last.classList.toggle("keypad-last--waits", Boolean(newest && lesson.stopped));
        const text = !newest ? recorded : press ? words.failed : lesson.stopped ? `${isOut ? words.signedOut : words.waiting} ${presses.length}` : words.sending;
        if (last.firstElementChild.textContent !== text) last.firstElementChild.textContent = text;
        undo.hidden = hasUndone || (newest ? Boolean(press) || newest.isFinal : !fields.undone.value);
      }
      if (!press) return;
      question.hidden = false;
      const who = press.pupils.length === 1 && seat(press.pupils[0]);
      question.querySelector("p").textContent = `${who ? `${nameOf(who)}, ${press.sign}. ` : ""}${asked?.text ?? problem ?? words.failed}`;
      Object.assign(question.querySelector("button"), { textContent: asked ? asked.button ?? "" : words.again, hidden: Boolean(asked && !asked.button) });
      reason.hidden = reason.disabled = !asked?.asksReason;
    }

    function goOn() {
      question.hidden = true;
      lesson.stopped = null;
      showWaiting();
      lesson.send();
    }
    question.addEventListener("submit", (event) => {
      const { press, question: asked } = lesson.stopped || {};
      if (!press) return;
      event.preventDefault();
      const body = new URLSearchParams(asked ? asked.fields.map(({ name, value }) => [name, value]) : press.body);
      if (asked?.asksReason) body.set("reason", reason.value);
      lesson.amend(press, { body: String(body) });
      // He is asked once whether the marks are meant for a lesson that has not begun.
      if (body.get("ahead")) {
        fields.ahead.value = "1";
        lesson.edit((all) => all.map((one) => ({ ...one, body: one.body.replace(/(^|&)ahead=(?=&|$)/, "$1ahead=1") })));
      }
      goOn();
    });
    question.querySelector("a").addEventListener("click", (event) => {
      event.preventDefault();
      if (lesson.stopped?.press) lesson.drop(lesson.stopped.press);
      goOn();
    });

    function pressKey(key) {
      const newest = lesson.read().slice(-1)[0], pupil = chosen()?.value, isForClass = ["absent", "present", "undo"].includes(key);
      if (!isForClass && !pupil) return form.querySelector("[name=pupil]")?.focus();
      if (key === "remark") return seat(pupil).dataset.remarks && location.assign(seat(pupil).dataset.remarks);
      hasUndone = key === "undo";
      // What has never left the telephone leaves no trace in the gradebook.
      if (key === "undo" && newest && !newest.mayHaveArrived) return lesson.drop(newest);
      const token = crypto.randomUUID(), body = new URLSearchParams({ key, press: token });
      for (const [name, value] of new FormData(form)) {
        const isOwn = name.startsWith("was-") ? !isForClass && name.endsWith(pupil) : { comment: key === "comment", away: key === "absent", pupil: !isForClass, press: false }[name];
        if (isOwn ?? true) body.append(name, name === "undone" && newest ? newest.token : value);
      }
      const same = [key, body.get("pupil"), body.get("work"), body.get("comment")].join();
      // A finger that bounced.
      if (newest?.same === same) return;
      const pupils = key === "absent" ? body.getAll("away") : key === "undo" ? newest?.pupils ?? [] : isForClass ? [] : [pupil];
      const sign = { absent: "н", erase: "×", undo: "↶", comment: "…" }[key] ?? key;
      lesson.edit((all) => [...all, { token, body: String(body), same, pupils, sign, isFinal: ["undo", "present"].includes(key) }]);
    }
    place.addEventListener("click", (event) => {
      const button = event.target.closest("button[name=key]"), summary = event.target.closest(".keypad-more summary");
      for (const open of button || summary ? place.querySelectorAll(".keypad-more [open]") : []) if (open !== summary?.parentElement) open.open = false;
      if (!button) return;
      event.preventDefault();
      pressKey(button.value);
      showWaiting();
      lesson.send();
    });
    form.addEventListener("change", showWhom);
    fields.comment?.closest("details").addEventListener("toggle", ({ target }) => (target.open ? fields.comment.focus() : showWhom()));
    fields.comment?.addEventListener("keydown", (event) => {
      if (event.key !== "Enter") return;
      event.preventDefault();
      place.querySelector("[value=comment]").click();
    });
    // A browser that keeps nothing would lose what waits.
    addEventListener("beforeunload", (event) => { if (lesson.read().length && !lesson.isKept()) event.preventDefault(); });
    showWhom();
    showWaiting();
    lesson.send();
  }
}
