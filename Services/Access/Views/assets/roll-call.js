// The roll call on a telephone (BY-09): drawn from what roll-call-keeping.js keeps, so that it is the same with and without a network.
"use strict";
{
  const page = document.getElementById("roll-call"), words = page.dataset, { school } = words;
  const part = (name) => document.getElementById(`roll-${name}`);
  const filled = (text, value) => text.replace("%@", () => value);
  const make = (tag, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  };
  const write = (element, text) => { if (element.textContent !== text) element.textContent = text; };
  const folded = (text) => text.toLowerCase().replaceAll("ё", "е").split(/[^\p{L}\p{N}]+/u).filter(Boolean);
  // What the same keys give in the Russian layout.
  const [latinKeys, russianKeys] = ["qwertyuiop[]asdfghjkl;'zxcvbnm,.`{}:\"<>~", "йцукенгшщзхъфывапролджэячсмитьбюёхъжэбюё"];
  const onRussianKeys = (text) => [...text.toLowerCase()].map((key) => russianKeys[latinKeys.indexOf(key)] ?? key).join("");
  const written = (at, options) => new Date(at).toLocaleString(document.documentElement.lang, { timeZone: words.zone, ...options });
  const dayOf = (at) => written(at, { day: "numeric", month: "long" });
  const timeOf = (at) => written(at, { hour: "numeric", minute: "2-digit" });
  // A list that is older than this at the alarm does not know who has come.
  const freshness = 30 * 60000;
  // After a tick the names keep their places for a moment: the next tap is already on its way.
  const calm = 2500;

  // This page says by itself how old its list is.
  offline?.remove();

  let isKept, touchedAt = -Infinity, undo;
  // The group that is open; undefined until somebody chooses, and the reader's own class then.
  let chosen = history.state?.group;

  // The groups with, for each person, whether he is ticked and whether the roll call waits for him.
  // A list from before the alarm withholds where most people are: it waits for all of those.
  function groupsOf(list, call) {
    const out = new Set(call.ticks.map((tick) => tick.person));
    const wasInside = (one) => one.isInside || one.leftAt >= call.beganAt - list.lead;
    // One who comes in after a start with nobody inside says nothing of the others.
    const isSure = !list.call?.expectsEverybody && call.beganAt - list.now < freshness
      && list.groups.some((group) => group.id !== "visitors" && group.people.some(wasInside));
    const groups = list.groups.map((group) => ({
      ...group,
      people: group.people.map((one) => ({
        id: one.id, name: one.name, group: group.name, isOut: out.has(one.id), isWithheld: one.isWithheld,
        isExpected: wasInside(one) || one.isWithheld || (!isSure && group.id !== "visitors"),
        note: one.isInside || one.isWithheld ? "" : wasInside(one) ? filled(words.left, timeOf(one.leftAt)) : isSure ? words.notIn : "",
      })),
    }));
    // A typed name is known by its tick.
    const typed = call.ticks.filter((tick) => tick.name).map(({ id, name }) => ({ id, name, group: words.typed, isOut: true, isTyped: true, note: "" }));
    if (typed.length) groups.push({ id: "typed", name: words.typed, people: typed });
    return { groups, isSure };
  }
  const missingOf = (people) => people.filter((one) => one.isExpected && !one.isOut);
  const summary = (people) => (missingOf(people).length ? filled(words.missing, missingOf(people).length) : words.allOut);

  // Puts these children into a parent, and moves none that is in its place: focus stays where it is.
  function arrange(parent, children) {
    for (const child of [...parent.children]) if (!children.includes(child)) child.remove();
    children.forEach((child, place) => { if (parent.children[place] !== child) parent.insertBefore(child, parent.children[place] ?? null); });
  }

  // MARK: Names

  const rows = new Map();
  function row(one, withGroup) {
    if (!rows.has(one.id)) {
      const box = make("input", { type: "checkbox" }), note = make("small");
      box.addEventListener("change", () => set(one, box.checked));
      const [surname, ...rest] = one.name.split(" "), label = make("label", {}, box, make("b", {}, surname), " ", make("span", {}, rest.join(" ")), " ", note);
      rows.set(one.id, { item: make("li", {}, label), box, note });
    }
    const { item, box, note } = rows.get(one.id);
    box.checked = one.isOut;
    write(note, [withGroup && one.group, one.note].filter(Boolean).join(", "));
    item.toggleAttribute("data-out", one.isOut);
    item.toggleAttribute("data-unexpected", !one.isOut && !one.isExpected);
    return item;
  }

  function set(one, isOut) {
    const isHis = (tick) => (one.isTyped ? tick.name === one.name : tick.person === one.id);
    if (!isOut) rollCall.untick(one.id && one.isTyped ? (tick) => tick.id === one.id : isHis);
    else if (one.isTyped) rollCall.tick(undefined, one.name);
    else rollCall.tick(one.id);
    const sentence = filled(isOut ? words.ticked : words.unticked, one.name);
    undo = () => set(one.isTyped ? { ...one, id: undefined } : one, !isOut);
    write(part("last").firstElementChild, sentence);
    say(sentence);
    touchedAt = performance.now();
    setTimeout(draw, calm + 50);
    changed();
  }

  // Those of whom each word begins a part of the name or, where a grade is typed, is of the class: «утесова 11а», «7 б».
  function search(people, text) {
    const words = folded(text), hasGrade = words.some((word) => /^\d/.test(word));
    const exact = people.filter((one) => hasGrade && folded(one.group).join("") === words.join(""));
    if (exact.length) return exact;
    return people.filter((one) => {
      const parts = folded(one.name), ofClass = hasGrade ? [...folded(one.group), folded(one.group).join("")] : [];
      return words.every((word) => ofClass.includes(word) || parts.some((own) => own.startsWith(word)));
    });
  }

  function drawPeople(groups, list, isAsked) {
    const text = part("name").value, sought = folded(text), group = groups.find((one) => one.id === (chosen ?? list.own));
    const everybody = groups.flatMap((one) => one.people);
    const found = () => [onRussianKeys(text), text].map((spelling) => search(everybody, spelling)).find((some) => some.length) ?? [];
    const people = sought.length ? found().slice(0, 40) : group?.people ?? [];
    part("add").hidden = !sought.length;
    part("people").hidden = !people.length;
    write(part("group"), sought.length ? words.found : group?.name ?? "");
    write(part("group-count"), sought.length ? "" : summary(people));
    const items = new Map(people.map((one) => [one, row(one, sought.length)]));
    if (!isAsked && performance.now() - touchedAt < calm) return;
    const focused = document.activeElement, wasMissing = part("missing").contains(focused);
    const following = wasMissing ? [...part("missing").querySelectorAll("input")].filter((box) => focused.compareDocumentPosition(box) & Node.DOCUMENT_POSITION_FOLLOWING) : [];
    const lists = { missing: missingOf(people), out: people.filter((one) => one.isOut), others: people.filter((one) => !one.isOut && !one.isExpected) };
    for (const [name, some] of Object.entries(lists)) {
      arrange(part(name), some.map((one) => items.get(one)));
      part(name).hidden = !some.length;
      if (name !== "missing") part(name).previousElementSibling.hidden = !some.length;
    }
    // Whoever works by keyboard goes on with the next who is missing.
    if (focused !== document.activeElement && focused.matches("input")) (following.find((box) => !box.checked) ?? focused).focus({ preventScroll: true });
  }

  // MARK: Classes

  const cells = new Map();
  function drawGroups(groups, list) {
    arrange(part("groups"), groups.map((group) => {
      if (!cells.has(group.id)) {
        const cell = make("button", { type: "button", className: /\d/.test(group.id) ? "" : "matrix-word" }, make("b", {}, group.name), " ", make("span"));
        cell.addEventListener("click", () => {
          chosen = group.id;
          history.replaceState({ ...history.state, group: chosen }, "");
          part("name").value = "";
          draw(true);
          part("group").focus();
        });
        cells.set(group.id, cell);
      }
      const cell = cells.get(group.id), missing = missingOf(group.people).length;
      write(cell.lastElementChild, missing ? filled(words.toGo, missing) : group.people.some((one) => one.isOut) ? `✓ ${words.done}` : "—");
      cell.toggleAttribute("data-missing", missing > 0);
      cell.setAttribute("aria-pressed", group.id === (chosen ?? list.own));
      return cell;
    }));
  }

  // MARK: The page

  function drawState(list, call) {
    const waiting = rollCall.marks().length, sentences = [];
    if (!list) sentences.push(words.noList);
    else sentences.push(filled(words.asOf, dayOf(list.now) === dayOf(rollCall.now()) ? timeOf(list.now) : `${dayOf(list.now)}, ${timeOf(list.now)}`));
    if (call && rollCall.trouble) sentences.push(words.alone);
    if (waiting) sentences.push(filled(words.waiting, waiting));
    else if (call && !rollCall.trouble) sentences.push(words.sent);
    if (list && isKept === false) sentences.push(words.notKept);
    else if (list && isKept && !call) sentences.push(words.kept);
    write(part("state"), sentences.join(" "));
    part("sign-in").hidden = rollCall.trouble !== "signed-out";
  }

  function draw(isAsked) {
    const { list } = rollCall, call = rollCall.current();
    page.hidden = false;
    drawState(list, call);
    part("idle").hidden = !list || Boolean(call);
    part("running").hidden = !call;
    write(part("since"), call ? filled(words.since, timeOf(call.beganAt)) : "");
    if (!call) {
      undo = undefined;
      const own = rollCall.marks("end").pop(), endedAt = own?.at ?? list?.ended?.endedAt;
      part("ended").hidden = !endedAt || rollCall.now() - endedAt > list.longest;
      if (endedAt) write(part("ended").firstElementChild, filled(words.ended, timeOf(endedAt)));
      // An end that waits here has no result yet.
      Object.assign(part("ended").lastElementChild, { hidden: Boolean(own) }, list?.ended && { href: list.ended.address });
      return;
    }
    const { groups, isSure } = groupsOf(list, call), whole = summary(groups.flatMap((group) => group.people));
    const shown = groups.find((group) => group.id === (chosen ?? list.own));
    part("unsure").hidden = isSure && !shown?.people.some((one) => one.isWithheld);
    part("end").hidden = !list.mayEnd;
    // With a connection it is the guard who says that an alarm is over.
    part("anew").hidden = list.mayEnd || !rollCall.trouble;
    part("last").hidden = !undo;
    write(part("count"), whole);
    write(part("end-count"), whole);
    drawGroups(groups, list);
    drawPeople(groups, list, isAsked === true);
  }

  // On paper: all classes, who is missing first.
  addEventListener("beforeprint", () => {
    const call = rollCall.current(), groups = call ? groupsOf(rollCall.list, call).groups : [];
    part("paper").replaceChildren(...groups.flatMap(({ name, people }) => {
      const lines = [...missingOf(people), ...people.filter((one) => one.isOut)].map((one) => make("li", {}, `${one.isOut ? "☑" : "☐"} ${one.name} `, make("small", {}, one.note)));
      return lines.length ? [make("h3", {}, `${name}. ${summary(people)}`), make("ul", {}, ...lines)] : [];
    }));
  });

  // MARK: The server

  let timer, isBusy = false, isWanted = false;
  async function sync() {
    clearTimeout(timer);
    if (isBusy) return void (isWanted = true);
    [isBusy, isWanted] = [true, false];
    await rollCall.sync(school);
    isBusy = false;
    draw();
    if (rollCall.list && !isKept && (isKept === undefined || !rollCall.trouble)) keep();
    const isUrgent = rollCall.current() || rollCall.marks().length;
    timer = setTimeout(() => { if (!document.hidden) sync(); }, isWanted ? 0 : isUrgent ? 4000 : 15000);
  }
  let keeping;
  function keep() {
    keeping ??= rollCall.keep(school, { title: words.title, running: words.running }).catch(() => false).then((isDone) => {
      [isKept, keeping] = [isDone, undefined];
      draw();
    });
  }
  function changed() {
    draw();
    sync();
  }
  function decided(name, act) {
    part(`${name}-yes`).addEventListener("click", () => {
      part(name).querySelector("dialog")?.close();
      part(name).open = false;
      undo = undefined;
      act();
      changed();
    });
  }

  part("begin").addEventListener("click", () => {
    if (!rollCall.current()) rollCall.begin();
    changed();
    (part("people").hidden ? part("groups").firstElementChild : part("group"))?.focus();
  });
  decided("end", rollCall.end);
  decided("anew", rollCall.begin);
  part("last").lastElementChild.addEventListener("click", () => undo?.());
  part("name").addEventListener("input", () => draw(true));
  // Enter leads to the first who was found; only the button adds, so that half a surname makes no new person.
  part("find").addEventListener("submit", (event) => {
    event.preventDefault();
    (part("people").hidden ? part("add") : part("people").querySelector("input"))?.focus();
  });
  part("add").addEventListener("click", () => {
    const name = part("name").value.trim();
    part("name").value = "";
    set({ name, isTyped: true }, true);
    draw(true);
    part("name").focus();
  });
  addEventListener("online", sync);
  addEventListener("visibilitychange", () => { if (!document.hidden) sync(); });
  // Another tab has ticked, or has sent what waited.
  addEventListener("storage", () => rollCall.load(school).then(draw));

  // The kept list first: nobody waits for a network that may never answer.
  rollCall.open().then(() => rollCall.load(school)).then(() => {
    if (rollCall.list) draw();
    sync();
  });
}
