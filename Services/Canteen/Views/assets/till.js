// The cashier's page. Without a network it knows by itself who may buy what, keeps each sale here under an id of its own, and sends it when the
// network is back. Loaded after app.js, whose `renew`, `remembered` and `say` it uses.
"use strict";
{
  const away = document.querySelector("[data-away]"), shift = document.querySelector("[data-shift]"), online = document.querySelector("[data-till]");
  const words = away?.dataset, part = (name) => away.querySelector(`[data-${name}]`);
  const make = (tag, fields, ...inner) => { const one = Object.assign(document.createElement(tag), fields); one.append(...inner); return one; };
  const money = (kopecks) => new Intl.NumberFormat(document.documentElement.lang, { minimumFractionDigits: kopecks % 100 ? 2 : 0 }).format(kopecks / 100) + "\u00a0₽";
  const supplied = (address) => caches.match(address, { cacheName: "till", ignoreVary: true });
  const now = () => new Date(Date.now() + Number(remembered("till-clock") || 0)), timeZone = document.body.dataset.zone || undefined;
  const clock = (moment) => new Date(moment).toLocaleTimeString(document.documentElement.lang, { hour: "numeric", minute: "2-digit", timeZone });
  const plain = (text) => text.toLowerCase().replaceAll("ё", "е");

  // The line under a bill: one of its texts, and a sum.
  const forecast = (line, text, kopecks, isAlarm) => {
    line.classList.toggle("alarm", isAlarm);
    line.replaceChildren(text, " ", make("b", {}, money(kopecks)));
  };

  // What the budget pays of a bill, as Ledger's budget_parts.sql decides it: one portion of each meal, by a cover that is first, else by the
  // one that can pay most. The examples in deploy/tills.md test it.
  const budgetOf = (portions, covers) => {
    const rests = covers.map((cover) => ({ ...cover }));
    return ["breakfast", "secondBreakfast", "lunch", "snack", "dinner", "secondDinner"].reduce((sum, meal) => {
      const price = Math.max(0, ...portions.filter((one) => one.meal === meal).map((one) => one.price)), part = (cover) => Math.min(price, cover.left);
      const able = rests.filter((cover) => cover.meals.includes(meal) && part(cover) > 0), firsts = able.filter((cover) => cover.first);
      const best = (firsts.length ? firsts : able).reduce((most, cover) => (most && part(most) >= part(cover) ? most : cover), null);
      const paid = best ? part(best) : 0;
      if (best) Object.assign(best, { left: best.left - paid, first: false });
      return sum + paid;
    }, 0);
  };
  const showBudget = (line, kopecks, own) => {
    // A page that was stored before an upgrade has neither line.
    if (!line) return;
    const rest = line.nextElementSibling;
    [line.hidden, rest.hidden] = [!kopecks, !kopecks || !own];
    forecast(line, line.dataset.budgetLine, kopecks, false);
    forecast(rest, rest.dataset.ownLine, own, false);
  };

  // The cash that is typed beside a bill, in kopecks: null for none, NaN for what is no sum.
  const givenIn = (form) => {
    const text = form.querySelector("[data-given]").value.replace(/\s/g, "").replace(",", ".");
    return !text ? null : /^\d{1,5}(\.\d\d?)?$/.test(text) && text <= 50000 ? Math.round(text * 100) : NaN;
  };
  // Shows the change. While cash is typed the account cannot pay, or a habitual press would take the price twice.
  const showCash = (form, total, isGuest) => {
    const given = givenIn(form), line = form.querySelector("[data-change]"), cash = form.querySelector("[data-cash]");
    form.querySelector(".pay").disabled = !total || (!isGuest && given !== null);
    if (cash) cash.disabled = !total;
    line.hidden = !total || !given;
    if (given) forecast(line, given < total ? line.dataset.lacking : line.dataset.change, Math.abs(given - total), given < total);
    if (given !== null) for (const other of form.querySelectorAll(".after:not([data-change])")) other.hidden = true;
  };

  // The page with a network, and the one without. Each says whose bill is unpaid and whether a refusal is shown, takes a card, and goes on.
  let server, local;
  const side = () => (away.hidden ? server : local);

  // «Scan and go»: this browser remembers the meal until its hour is over, and for at least an hour.
  const scanning = document.querySelector("[data-scan]");
  const minuteOfDay = () => now().toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit", timeZone }).split(":").reduce((hours, minutes) => hours * 60 + Number(minutes));
  function scannedMeal() {
    if (!scanning) return undefined;
    const { meal, until } = JSON.parse(remembered("till-scan") || "{}"), choice = scanning.querySelector("select"), button = scanning.querySelector("button"), note = scanning.querySelector("[data-until]");
    const options = [...choice.options], isOn = until > now() && options.some((one) => one.value === meal);
    if (isOn) choice.value = meal;
    else if (button.getAttribute("aria-pressed") !== "false") (options.find((one) => one.dataset.endsAt > minuteOfDay()) || options.pop()).selected = true;
    button.setAttribute("aria-pressed", isOn);
    note.textContent = isOn ? `${note.dataset.until} ${clock(until)}` : "";
    return isOn ? meal : undefined;
  }
  function setScanning(isOn) {
    const { value, dataset } = scanning.querySelector("option:checked");
    remembered("till-scan", JSON.stringify(isOn ? { meal: value, until: Number(now()) + Math.max(60, dataset.endsAt - minuteOfDay()) * 60000 } : {}));
    scannedMeal();
  }

  // Cards are served one after another. None drops an unpaid bill unasked, or a refusal that nobody had the time to see.
  const question = document.querySelector("[data-question]");
  let turn = Promise.resolve(), cardsWaiting = 0, answeredAt = 0, asked, lastRead = {};
  const inTurn = (work) => {
    cardsWaiting += 1;
    turn = turn.then(work).catch(console.error).then(() => { cardsWaiting -= 1; answeredAt = Date.now(); });
  };
  function admit(text) {
    const isBehind = cardsWaiting > 0 || Date.now() - answeredAt < 2000;
    const meal = scannedMeal(), isSame = text === lastRead.text;
    // A card that lingers at the reader is read again.
    if (!text || (meal && isSame && Date.now() - lastRead.at < 3000)) return;
    lastRead = { text, at: Date.now() };
    inTurn(() => {
      const unpaid = side().unpaid();
      if (unpaid && text === side().card()) return;
      if (!unpaid && !(isBehind && meal && side().refusal())) return side().look(text, meal);
      asked = text;
      question.querySelector("[data-whose]").textContent = unpaid || side().refusal();
      if (!question.open) question.showModal ? question.showModal() : question.setAttribute("open", "");
    });
  }
  const closeQuestion = () => (question.close ? question.close() : question.removeAttribute("open"));
  const brief = (...parts) => parts.map((one) => one?.textContent.trim()).filter(Boolean).join(", ");

  function moveOnTiles(event, till) {
    // What is folded away is on nobody's way.
    const seen = [...till.querySelectorAll(".tile:enabled")].filter((tile) => tile.checkVisibility?.() ?? true), at = seen.indexOf(event.target);
    if (at < 0) return;
    if (event.key === "-" || event.key === "Delete" || event.key === "Backspace") return side().less(seen[at]);
    // Up and down: the nearest tile in the next row.
    const here = seen[at].getBoundingClientRect();
    const rows = { ArrowDown: (box) => box.top > here.bottom - 4, ArrowUp: (box) => box.bottom < here.top + 4 }[event.key];
    const distance = (tile) => { const box = tile.getBoundingClientRect(); return Math.abs(box.top - here.top) * 10 + Math.abs(box.left - here.left); };
    const to = rows ? seen.filter((tile) => rows(tile.getBoundingClientRect())).sort((a, b) => distance(a) - distance(b))[0]
      : { ArrowRight: seen[at + 1], ArrowLeft: seen[at - 1] }[event.key];
    if (to) { event.preventDefault(); to.focus(); }
  }

  if (online) {
    // A reader types a card's number and Enter, wherever one happens to be.
    let typed = "", typedAt = 0, before;
    addEventListener("keydown", (event) => {
      const { target } = event, isField = target.matches("input");
      if (target.closest("[data-card], [data-find]") && isField) return;
      // A quick hand may type a long sum too, but no card's number is one.
      const isQuick = event.timeStamp - typedAt < 200, isSum = target.matches("[data-given]") && givenIn(target.form) > 0;
      if (event.key === "Enter" && typed.length > 5 && isQuick && !isSum) {
        event.preventDefault();
        event.stopImmediatePropagation();
        if (isField) {
          target.value = before;
          target.dispatchEvent(new Event("input"));
        }
        admit(typed);
        typed = "";
      } else if (event.key.length === 1 && !event.repeat) {
        // Every sign counts: numbers have dots, commas and colons, and the layout may be Russian.
        if (isQuick && !isField) event.preventDefault();
        if (!isQuick) before = target.value;
        typed = isQuick ? typed + event.key : event.key;
        typedAt = event.timeStamp;
      }
    }, true);
    addEventListener("submit", (event) => {
      if (!event.target.matches("[data-card], [data-find]")) return;
      event.preventDefault();
      const field = event.target.querySelector("input"), text = field.value.trim();
      // Or the next card would be typed behind this one.
      field.value = "";
      admit(text);
    });
    addEventListener("keydown", (event) => {
      if (question.open) return;
      const till = away.hidden ? online : away, bill = till.querySelector(".bill:not([hidden])");
      const press = (button) => { event.preventDefault(); button?.click(); };
      if (event.key === "F2") return bill ? bill.querySelector("[data-given]").focus() : press(till.querySelector("[data-guest]"));
      if (!bill || event.target.closest(".help")) return;
      if (event.key === "Escape") return side().next();
      const cash = bill.querySelector("[data-cash]:not([hidden])"), isInCash = event.target.matches("[data-given]");
      if (event.key === "Enter" && (event.ctrlKey || isInCash)) return press(((isInCash || givenIn(bill) !== null) && cash) || bill.querySelector(".pay"));
      moveOnTiles(event, till);
    });
    question.querySelector("[data-stay]").addEventListener("click", closeQuestion);
    question.querySelector("[data-drop-bill]").addEventListener("click", () => {
      closeQuestion();
      inTurn(() => side().look(asked, scannedMeal()));
    });
    // Whoever was sent back holds his card to the reader again, however soon.
    question.addEventListener("close", () => { lastRead = {}; });
    if (scanning) {
      scanning.hidden = false;
      scannedMeal();
      setInterval(scannedMeal, 15000);
      scanning.querySelector("select").addEventListener("change", () => { if (scanning.querySelector("[aria-pressed=true]")) setScanning(true); });
      scanning.querySelector("button").addEventListener("click", () => {
        setScanning(scanning.querySelector("button").getAttribute("aria-pressed") !== "true");
        (away.hidden ? online : away).querySelector("input").focus();
      });
    }
    server = {
      unpaid: () => online.querySelector("[data-total]")?.textContent && brief(online.querySelector(".buyer h2"), online.querySelector("[data-total]")),
      refusal: () => brief(online.querySelector(".notice--alarm, .wrong")),
      card: () => online.querySelector("[data-bill]").elements.card.value,
      look: (card, meal) => (meal ? scan(card, meal) : visit(card)),
      next: () => inTurn(clear),
    };
    wire(online);
  }
  function visit(card) { location.assign(`/canteen/till?${new URLSearchParams({ card })}`); }

  // The answer is put into the open page: while another one loads, the next card would be lost.
  async function scan(card, meal) {
    const body = new URLSearchParams({ sale: crypto.randomUUID(), card, meal }), patience = new AbortController();
    const send = () => fetch("/canteen/till/scans", { method: "POST", headers: { accept: "text/html" }, body, redirect: "manual", signal: patience.signal });
    online.querySelector("[data-card] input").focus();
    // Until the answer comes, the screen must not say that this card has paid.
    online.querySelector("[data-paid]")?.remove();
    setTimeout(() => patience.abort(), 8000);
    let page;
    try {
      let answer = await send();
      if ((answer.status === 401 || answer.type === "opaqueredirect") && await renew(0)) answer = await send();
      if (answer.status < 500) page = new DOMParser().parseFromString(await answer.text(), "text/html");
    } catch { /* no network */ }
    // Nobody knows whether the sale has arrived: it goes on under its own id, as it does if the network went meanwhile.
    if ((!page || !away.hidden) && local) return local.takeOver(body);
    const fresh = page?.querySelector("[data-till]");
    if (!fresh) return visit(card);
    show(fresh);
  }
  // Drops the bill, in the open page too.
  async function clear() {
    online.querySelector("[data-card] input").focus();
    const asking = fetch("/canteen/till", { headers: { accept: "text/html" }, signal: AbortSignal.timeout(8000) });
    const text = await asking.then((answer) => answer.text()).catch(() => "");
    const fresh = new DOMParser().parseFromString(text, "text/html").querySelector("[data-till]");
    if (!away.hidden) return;
    if (fresh) show(fresh);
    else location.assign("/canteen/till");
  }
  function show(fresh) {
    const begun = online.querySelector("[data-card] input").value;
    online.replaceChildren(...fresh.childNodes);
    online.className = fresh.className;
    Object.assign(online.dataset, fresh.dataset);
    history.replaceState(null, "", "/canteen/till");
    wire(online);
    const field = online.querySelector("[data-card] input");
    if (begun) field.value = begun;
    if (begun) field.focus();
    say(server.refusal() || brief(online.querySelector("[data-paid]")));
    local?.refresh();
  }

  // With a network: tiles fill the bill, which counts; without scripts the bill itself is filled in.
  function wire(till) {
    const card = till.querySelector("[data-card] input"), bill = till.querySelector("[data-bill]");
    if (!bill) {
      // The next card replaces what found nobody, or several.
      card.focus();
      card.select();
      return;
    }
    const tiles = [...till.querySelectorAll("[data-add]")], pay = bill.querySelector(".pay"), after = bill.querySelector(".after[data-short]");
    const covers = [...bill.querySelectorAll("[data-cover]")].map(({ dataset }) => ({ meals: dataset.cover.split(" "), left: Number(dataset.left), first: "firstPayer" in dataset }));
    const lines = [...bill.querySelectorAll("[data-price]")].map((row) => ({ row, input: row.querySelector("input"), sum: row.querySelector("b"), price: Number(row.dataset.price), meal: row.dataset.meal }));
    const count = (spoken) => {
      let total = 0;
      for (const { row, input, sum, price } of lines) {
        const quantity = Math.max(0, Number(input.value) || 0), mark = till.querySelector(`[data-add="${input.id}"] .q`);
        total += quantity * price;
        row.hidden = !quantity;
        sum.textContent = money(quantity * price);
        mark.hidden = !quantity;
        mark.textContent = `×${quantity}`;
        mark.closest(".tile").toggleAttribute("data-picked", quantity > 0);
      }
      bill.querySelector("[data-total]").textContent = total ? money(total) : "";
      const budget = budgetOf(lines.filter(({ input }) => Number(input.value) > 0), covers), own = total - budget;
      showBudget(bill.querySelector("[data-budget-line]"), budget, own);
      const left = Number(till.dataset.balance) - own, over = till.dataset.limit ? own - Number(till.dataset.limit) : 0;
      after.hidden = !own || !till.dataset.balance;
      // Of two obstacles the greater is named: taking that much off the bill clears both.
      if (over > Math.max(0, -left)) forecast(after, after.dataset.over, over, true);
      else forecast(after, left < 0 ? after.dataset.short : after.dataset.left, Math.abs(left), left < 0);
      showCash(bill, total, "guest" in bill.elements);
      if (spoken) say(`${pay.textContent.trim()}. ${after.hidden ? "" : after.textContent}`);
    };
    const change = (input, by) => {
      input.value = Math.min(Number(input.max), Math.max(0, (Number(input.value) || 0) + by)) || "";
      count(true);
    };
    for (const tile of tiles) tile.addEventListener("click", () => change(document.getElementById(tile.dataset.add), 1));
    for (const { row, input } of lines) {
      row.querySelector("[data-less]").addEventListener("click", () => change(input, -1));
      row.querySelector("[data-more]").addEventListener("click", () => change(input, 1));
      input.addEventListener("input", () => count(true));
    }
    bill.querySelector("[data-given]").addEventListener("input", () => count(false));
    server.less = (tile) => change(document.getElementById(tile.dataset.add), -1);
    count(false);
    // Cash that was refused is typed anew: on a tile, the Enter behind the sum would add a portion.
    const given = bill.querySelector("[data-given]");
    (given.value ? given : tiles[0])?.focus();
    if (given.value) given.select();
  }

  // Sales that wait: written through to the disk before the child gets his plate.
  const kept = (mode, work) => new Promise((done, fail) => {
    const opening = indexedDB.open("till", 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore("sales", { keyPath: "saleID" });
    opening.onerror = () => fail(opening.error);
    opening.onsuccess = () => {
      const base = opening.result, change = base.transaction("sales", mode, { durability: "strict" }), asked = work(change.objectStore("sales"));
      change.oncomplete = () => { base.close(); done(asked.result); };
      change.onabort = () => { base.close(); fail(change.error); };
    };
  });
  const all = () => kept("readonly", (sales) => sales.getAll());
  // In the order of the presses. What was queued before an upgrade has only its number.
  const waiting = async () => (await all()).filter((sale) => !sale.wrong).sort((a, b) => (a.place || 0) - (b.place || 0) || a.sequence - b.sequence);
  const enqueue = async (entry) => {
    const place = 1 + Math.max(0, ...(await all()).map((one) => one.place || 0));
    await kept("readwrite", (sales) => sales.put({ ...entry, place }));
  };
  // Sales that the server has and the supply may not know yet. They lie beside the supply and are erased with it.
  const sentPath = "/canteen/till/sent/";
  async function keepSent({ saleID, person, buyer, kopecks, budget, day, meals, soldAt, isCash, text, undoneBecause }) {
    const sale = { saleID, person: person || buyer, kopecks, budget, day, meals, soldAt, isCash, text, undoneBecause };
    await (await caches.open("till")).put(sentPath + saleID, new Response(JSON.stringify(sale)));
  }
  async function sent() {
    const box = await caches.open("till"), requests = (await box.keys()).filter(({ url }) => url.includes(sentPath));
    return (await Promise.all(requests.map(async (request) => (await box.match(request))?.json()))).filter(Boolean);
  }
  // Identifiers are written small, as in the page.
  const read = async (answer) => JSON.parse((await answer.text()).replace(/"[0-9A-F]{8}(-[0-9A-F]{4}){3}-[0-9A-F]{12}"/g, (id) => id.toLowerCase()));

  // Sends what waits; true when nothing does any more. Sent twice, a sale is still one.
  let isSending = false;
  const addressOf = (entry) => `/canteen/till/offline-${entry.undoes ? "undoings" : entry.isCash ? "cash-sales" : "sales"}`;
  const toSend = ({ saleID, sequence, till, person, buyer, items, prices, soldAt, secondPortions, undoneBecause, undoes, reason, undoneAt }) =>
    (undoes ? { saleID: undoes, reason, undoneAt } : { saleID, sequence, till, person, buyer, items, prices, soldAt, secondPortions, undoneBecause });
  async function settle() {
    if (isSending) return false;
    isSending = true;
    try {
      for (let sales = await waiting(); sales.length; sales = await waiting()) {
        // One kind at a time and in order: an undoing follows its sale, and comes before the sale that replaces it.
        const address = addressOf(sales[0]), other = sales.findIndex((one) => addressOf(one) !== address);
        const some = sales.slice(0, other < 0 ? 50 : Math.min(other, 50)), body = JSON.stringify({ sales: some.map(toSend) });
        const send = () => fetch(address, { method: "POST", headers: { "content-type": "application/json", accept: "application/json" }, body });
        let answer = await send();
        if (answer.status === 401 && await renew(0)) answer = await send();
        if (!answer.ok) return false;
        const ended = (await read(answer)).sales.filter((one) => one.isKept || one.wrong);
        for (const { saleID, wrong } of ended) {
          const sale = some.find((one) => (one.undoes || one.saleID) === saleID);
          if (!wrong && !sale.undoes) await keepSent(sale);
          await kept("readwrite", (sales) => (wrong ? sales.put({ ...sale, wrong }) : sales.delete(sale.saleID)));
        }
        // What is left waits for the end of an earlier attempt: a little later it is sent again.
        if (ended.length < some.length) return false;
      }
      return true;
    } catch {
      return false;
    } finally {
      isSending = false;
    }
  }

  // The end of the shift: nothing of anybody stays on this computer, except what is not sent yet.
  async function forget() {
    localStorage.removeItem("till-scan");
    const before = (await waiting()).length;
    // The page's sums were made without what is sent now.
    if (await settle() && before) return location.replace("/canteen/till/shift");
    const left = (await all()).length;
    if (!left) {
      await caches.delete("till");
      localStorage.removeItem("till");
      for (const worker of await navigator.serviceWorker?.getRegistrations() ?? []) if (worker.scope.endsWith("/canteen/till")) await worker.unregister();
    }
    shift.hidden = false;
    shift.textContent = left ? `${shift.dataset.kept} ${left}` : shift.dataset.erased;
  }
  if (shift && window.caches) forget().catch(() => {});

  if (away && window.caches && window.indexedDB) {
    let supply, day, buyer, card, saleID, bill = new Map(), spent = 0, covers = [], had = new Set(), seconds = new Set();
    // How the bill was tried without an answer, and how the cashier last wanted it paid: "account" or "cash".
    let tried, wanted, isSelling = false;
    const guest = { name: words.guestName, className: words.guestPays, accent: "sea", isGuest: true, diets: [], banned: [], meals: [] };

    // While there is a network: the page and all it needs, every ten minutes.
    async function prepare() {
      navigator.serviceWorker?.register("/canteen/till-worker.js", { scope: "/canteen/till" }).catch(() => {});
      if (Date.now() - Number(remembered("till") || 0) < 600000 && await supplied(words.supply)) return;
      const asked = [[words.supply, "application/json"], ["/canteen/till", "text/html"]].map(([address, accept]) => fetch(address, { headers: { accept }, redirect: "error" }));
      const [data, page] = await Promise.all(asked);
      if (!data.ok || !page.ok) return;
      const { at } = await data.clone().json();
      const made = [...document.querySelectorAll("link[rel=stylesheet], link[rel=icon], script[src]")].map((one) => one.href || one.src);
      await caches.delete("till");
      const box = await caches.open("till");
      await Promise.all([box.put(words.supply, data), box.put("/canteen/till", page), box.addAll(made), keepRecent()]);
      remembered("till", Date.now());
      remembered("till-clock", Date.parse(at) - Date.now());
    }

    // A card's number as Kernel's CardNumber reads it: its bits, and which of them are known. Null for what a notation cannot read.
    const hex = (text) => ({ value: BigInt(`0x${text.replaceAll("?", "0")}`), mask: BigInt(`0x${text.replace(/[^?]/g, "F").replaceAll("?", "0")}`) });
    const isBytes = (letters) => /^[^-]{2}(-[^-]{2}){2,}$/.test(letters);
    function hexadecimal(letters) {
      const digits = letters.replaceAll(isBytes(letters) ? "-" : ":", "").replace(/^0X/, "");
      if (![6, 8, 10, 12, 14].includes(digits.length) || !/^[\dA-F?]+$/.test(digits)) return null;
      // The zero bytes before twelve digits only fill up the field.
      return hex(digits.length === 12 ? digits.replace(/^(00){1,3}/, "") : digits);
    }
    const decimal = (letters, bits) => (/^\d+$/.test(letters) && BigInt(letters) < 1n << bits ? { value: BigInt(letters), mask: (1n << bits) - 1n } : null);
    function pair(letters, bits, shift = 16n) {
      const parts = letters.split(/[,./-]/).filter(Boolean), high = parts.length === 2 && decimal(parts[0], bits), low = high && decimal(parts[1], 16n);
      return low ? { value: (high.value << shift) | low.value, mask: (high.mask << shift) | low.mask } : null;
    }
    function frame(letters) {
      const ones = (bits) => bits.replaceAll("0", "").length, half = letters.length / 2;
      if (ones(letters.slice(0, half)) % 2 || ones(letters.slice(half)) % 2 === 0) return null;
      return { value: BigInt(`0b${letters.slice(1, -1)}`), mask: (1n << BigInt(letters.length - 2)) - 1n };
    }
    function packed(letters) {
      const count = /^[\dA-F]+$/.test(letters) && { 8: 26, 10: 34 }[letters.length];
      return count ? frame(BigInt(`0x${letters}`).toString(2).padStart(letters.length * 4, "0").slice(0, count)) : null;
    }
    function number(letters) {
      // Both numbers that are printed on a card, side by side.
      const long = letters.length === 19 && decimal(letters.slice(0, 10), 32n), short = long && pair(letters.slice(10), 8n);
      if (short && isSame(long, short)) return long;
      const separator = isBytes(letters) ? -1 : letters.search(/[,./-]/);
      if (separator >= 0) return pair(letters, separator <= 3 ? 8n : 16n);
      if (/^([01]{26}|[01]{34})$/.test(letters)) return frame(letters);
      const bits = /^\d+$/.test(letters) && { 7: 24n, 8: 24n, 9: 32n, 10: 32n, 12: letters[0] !== "0" && 40n, 13: 40n, 14: 40n }[letters.length];
      return bits && !(letters.length === 10 && letters > "4294967295") ? decimal(letters, bits) : hexadecimal(letters);
    }
    const replaced = (text, from, to) => [...text].map((sign) => to[from.indexOf(sign)] ?? sign).join("");
    // Cyrillic letters are look-alikes, or the keys of a reader in the Russian layout; «А», «В» and «С» alone can be both.
    function spellings(text) {
      const typed = text.toUpperCase().replace(/\s/g, "").replace(/^[№#]+/, "").replace(/[‐‑‒–—−]/g, "-");
      const byLook = replaced(typed, "АВСЕ", "ABCE"), byKey = replaced(typed, "ФИСВУАЧЖБЮ", "ABCDEFX:,.");
      return /[ЕA-Z]/.test(typed) ? [byLook] : /[ФИУЧЖБЮ]/.test(typed) ? [byKey] : [byLook, byKey];
    }
    // The usual readings of a text, and those that are tried when these find nothing.
    function readings(text) {
      const real = (numbers) => numbers.filter((one) => one && one.value), [letters] = spellings(text), usual = real(spellings(text).map(number));
      const bits = { 6: 24n, 8: 32n, 11: 40n, 12: 40n, 13: 40n }[letters.length], [, series, rest] = text.match(/^[\s№#]*(\d{3}|\d{5})\s+(\d{5})\s*$/) || [];
      const spaced = series && pair(`${series},${rest}`, series.length === 3 ? 8n : 16n);
      const bare = [hexadecimal(letters), bits && decimal(letters, bits)];
      // No custom says whether six or twelve digits are decimal.
      if (/^(\d{6}|\d{12})$/.test(letters)) return [real(bare)];
      return [usual, real([...bare, pair(letters, 8n, 32n), pair(letters, 8n, 24n), packed(letters), !usual.length && pair(letters, 16n), spaced])];
    }
    function isSame(one, other) {
      const shared = one.mask & other.mask;
      return (one.value & shared) === (other.value & shared) && shared.toString(2).replaceAll("0", "").length >= 24;
    }
    // Whose card it is, and whether it is blocked; all of them when it fits the cards of several pupils, nothing when it is nobody's.
    function holder(text) {
      for (const numbers of readings(text)) {
        const fits = (cards = []) => numbers.some((one) => cards.some((card) => isSame(hex(card), one)));
        const found = supply.pupils.filter((pupil) => fits(pupil.cards) || fits(pupil.blockedCards));
        if (found.length) return found.length === 1 ? { pupil: found[0], isBlocked: !fits(found[0].cards) } : { several: found };
      }
    }
    // A pupil's code as Kernel's RussianTyping reads it: as typed, by the keys of the Russian layout, and by look-alikes.
    function codes(text) {
      const typed = text.toUpperCase().replace(/\s/g, "").replace(/^[№#]+/, "");
      return [typed, replaced(typed, "ЙЦУКЕНГШЩЗФЫВАПРОЛДЯЧСМИТЬ", "QWERTYUIOPASDFGHJKLZXCVBNM"), replaced(typed, "АВЕКМНОРСТУХ", "ABEKMHOPCTYX")];
    }
    function find(text) {
      const card = holder(text);
      if (card?.several) return card.several;
      if (card?.isBlocked) return [];
      // An account's number, however its digits are grouped. Ten digits may be one pupil's card and another's account.
      const meant = [text.replace(/[\s№#.‐‑‒–—−-]/g, ""), ...codes(text)];
      const owners = supply.pupils.filter((pupil) => pupil.numbers.some((one) => meant.includes(one)));
      if (card) return [...new Set([card.pupil, ...owners])];
      if (owners.length) return owners;
      const parts = plain(text).split(/\s+/).filter(Boolean);
      if ((parts[0] || "").length < 2) return [];
      return supply.pupils.filter((pupil) => pupil.numbers.some((one) => plain(one) === parts[0]) || !pupil.isStaff && parts.every((part) => plain(pupil.name).split(" ").some((name) => name.startsWith(part))));
    }

    const groupOf = (pupil) => (pupil.isStaff ? words.staff : pupil.className), whoIs = (pupil) => (pupil.isGuest ? pupil.name : `${pupil.name}, ${groupOf(pupil)}`);
    const tell = (name, text) => { part(name).hidden = !text; part(name).replaceChildren(make("b", {}, text || "")); };
    async function status() {
      const sales = await all(), count = sales.filter((sale) => !sale.wrong).length;
      part("state").textContent = supply ? `${words.waiting} ${count}` : words.empty;
      // What the server can never take is somebody's business: it stays until he has written it down.
      document.querySelector("[data-wrongs]").replaceChildren(...sales.filter((sale) => sale.wrong).map((sale) => {
        const done = make("button", { type: "button", className: "btn" }, words.read);
        done.addEventListener("click", () => kept("readwrite", (box) => box.delete(sale.saleID)).then(status));
        return make("li", {}, make("b", {}, `${words.wrong}: `), `${new Date(sale.soldAt).toLocaleString(document.documentElement.lang)}, ${sale.who}, ${sale.what}, ${money(sale.kopecks)}. ${sale.wrong}. `, done);
      }));
      const recent = supply ? (await known()).filter((sale) => sale.text && !sale.isUndone && now() - new Date(sale.soldAt) < 3600000) : [];
      part("recent").hidden = !recent.length || Boolean(buyer);
      part("recent").querySelector("ul").replaceChildren(...recent.slice(0, 60).map((sale) => {
        const button = make("button", { type: "button", className: "btn" }, words.undo, make("span", { className: "vh" }, `: ${sale.text}`));
        button.addEventListener("click", () => { button.disabled = true; undo(sale, part("recent").querySelector("select").value); });
        return make("li", {}, make("span", {}, make("time", {}, clock(sale.soldAt)), ` ${sale.text}`), button);
      }));
    }

    // The sales that this browser knows, the newest first; isNew marks those that the supply does not count.
    async function known() {
      const queue = await waiting(), undone = new Set(queue.map((one) => one.undoes));
      // A sale that is being sent may be in both lists.
      const sales = new Map([...await sent(), ...queue.filter((one) => !one.undoes).map((one) => ({ ...one, isWaiting: true }))].map((sale) => [sale.saleID, sale]));
      // A supply that is fetched right after a sale knows it, even within the same second.
      const second = (time) => Math.floor(new Date(time) / 1000);
      // What waits came last, also where this clock is a little behind the server's.
      return [...sales.values()].sort((a, b) => (b.place || 0) - (a.place || 0) || new Date(b.soldAt) - new Date(a.soldAt)).map((sale) => ({
        ...sale, person: sale.person || sale.buyer, isUndone: Boolean(sale.undoneBecause) || undone.has(sale.saleID), isNew: sale.isWaiting || second(sale.soldAt) > second(supply.at),
      }));
    }

    const enqueueUndoing = ({ saleID, text, kopecks }, reason) => {
      const moment = now().toISOString();
      return enqueue({ saleID: `${saleID} undone`, undoes: saleID, reason, undoneAt: moment, soldAt: moment, who: words.undoing, what: text, kopecks });
    };
    async function undo(sale, reason) {
      await enqueueUndoing(sale, reason);
      // A sale that still waits goes as undone, so that nothing is charged for it at all.
      const unsent = (await waiting()).find((one) => one.saleID === sale.saleID);
      if (unsent) await kept("readwrite", (sales) => sales.put({ ...unsent, undoneBecause: reason }));
      else await keepSent({ ...sale, undoneBecause: reason });
      tell("done", `${words.undone} ${sale.text}.${sale.isCash ? ` ${words.giveBack} ${money(sale.kopecks)}` : ""}`);
      part("recent").open = false;
      await next();
    }

    // What he can spend, and what the parents' limit leaves: as last heard, less what was sold to him here since.
    const isFirst = () => day === supply.days[0];
    const free = () => Math.max(buyer.free ?? 0, (isFirst() && buyer.aside) || 0) - spent;
    const limitLeft = () => (buyer.limit == null ? Infinity : (isFirst() ? buyer.limitLeft ?? buyer.limit : buyer.limit) - spent);
    const total = () => [...bill].reduce((sum, [item, quantity]) => sum + quantity * day.items.find((one) => one.item === item).price, 0);

    const budget = () => budgetOf(billed().filter((one) => !had.has(one.meal)), covers), due = () => total() - budget();
    const debt = () => Math.max(0, due() - Math.max(0, free()));
    const billed = () => day.items.filter((one) => bill.get(one.item));

    function change(item, by) {
      // What was tried already is sold as it was, or not at all.
      if (tried) return;
      bill.set(item, Math.min(20, Math.max(0, (bill.get(item) || 0) + by)));
      count();
    }
    function count() {
      for (const tile of part("shelves").querySelectorAll(".tile")) {
        const quantity = bill.get(tile.value) || 0, mark = tile.querySelector(".q");
        mark.hidden = !quantity;
        mark.textContent = `×${quantity}`;
        tile.toggleAttribute("data-picked", quantity > 0);
      }
      part("lines").replaceChildren(...day.items.filter((one) => bill.get(one.item)).map((one) => {
        const step = (label, sign, by) => {
          const button = make("button", { type: "button", ariaLabel: `${label} ${one.title}`, disabled: Boolean(tried) }, sign);
          button.addEventListener("click", () => change(one.item, by));
          return button;
        };
        return make("li", {}, make("span", {}, one.title), make("span", { className: "step" }, step(words.less, "−", -1), make("output", {}, `${bill.get(one.item)}`), step(words.more, "+", 1)), make("b", {}, money(one.price * bill.get(one.item))));
      }));
      part("sum").textContent = total() ? money(total()) : "";
      const after = part("after"), label = part("credit"), over = due() - Math.max(0, limitLeft()), short = due() - Math.max(0, free() + supply.lend);
      showBudget(part("budget-line"), budget(), due());
      after.hidden = !due() || buyer.isGuest;
      if (over > Math.max(0, short)) forecast(after, after.dataset.over, over, true);
      else if (short > 0) forecast(after, after.dataset.short, short, true);
      else if (debt()) forecast(after, after.dataset.debt, debt(), true);
      else forecast(after, after.dataset.rest, free() - due(), false);
      label.textContent = buyer.isGuest ? label.dataset.inCash : debt() && short <= 0 && over <= 0 ? label.dataset.credit : label.dataset.now;
      part("second").hidden = true;
      part("cash").hidden = Boolean(buyer.isGuest);
      showCash(part("sell"), total(), buyer.isGuest);
      // It may be paid already, so it is never paid in the other way too.
      part("given").disabled = tried === "account";
      if (tried && !buyer.isGuest) part("sell").querySelector(tried === "cash" ? ".pay" : "[data-cash]").disabled = true;
    }

    function shelves() {
      const own = buyer.meals[supply.days.indexOf(day)] || [], rows = new Map();
      const put = (title, item) => rows.set(title, [...(rows.get(title) || []), item]);
      for (const id of own) { const item = day.items.find((one) => one.item === id); if (item) put(words.own, item); }
      for (const item of day.items.filter((one) => !one.meal)) put(item.group ? item.group[0].toUpperCase() + item.group.slice(1) : words.buffet, item);
      for (const item of day.items.filter((one) => one.meal && !own.includes(one.item))) put(words.others, item);
      part("shelves").replaceChildren(...[...rows].map(([title, items]) => make("div", {}, make("h2", {}, title), make("div", { className: "tiles" }, ...items.map((item) => {
        const isBanned = buyer.banned.includes(item.item);
        const tile = make("button", { type: "button", className: isBanned ? "tile tile--banned" : "tile", value: item.item, disabled: isBanned }, make("span", {}, title === words.others ? item.name : item.title), make("span", { className: "p" }, money(item.price), make("span", { className: "q", hidden: true })));
        if (isBanned) tile.firstChild.append(make("small", {}, make("span", { className: "tag tag--alarm" }, words.banned)));
        // A supply that was stored before an upgrade has neither list.
        if (buyer.allergic?.includes(item.item)) tile.firstChild.append(make("small", {}, make("span", { className: "tag tag--alarm" }, words.allergic)));
        if (buyer.unchecked?.includes(item.item)) tile.firstChild.append(make("small", {}, make("span", { className: "tag tag--wait" }, words.unchecked)));
        if (had.has(item.meal)) tile.firstChild.append(make("small", {}, make("span", { className: "tag tag--wait" }, words.had)));
        tile.addEventListener("click", () => change(item.item, 1));
        return tile;
      })))));
    }

    async function take(pupil) {
      // The day may have changed since the last child.
      const today = new Intl.DateTimeFormat("sv-SE", { timeZone }).format(now());
      day = supply.days.find((one) => one.day === today) || { ...supply.days[0], items: supply.days[0].items.filter((one) => !one.meal) };
      [buyer, saleID, tried] = [pupil, crypto.randomUUID(), undefined];
      part("given").value = "";
      bill = new Map();
      const his = pupil.isGuest ? [] : (await known()).filter((sale) => sale.person === pupil.person);
      // What the supply does not count yet, and what it still counts although it is taken back.
      const own = his.filter((sale) => sale.isNew && !sale.isUndone), gone = his.filter((sale) => !sale.isNew && sale.isUndone && sale.day === today);
      const isGone = ({ meal }) => gone.some((sale) => sale.meals.includes(meal)) && !his.some((sale) => !sale.isNew && !sale.isUndone && sale.meals.includes(meal));
      const served = ((day.day === today && isFirst() && pupil.served) || []).filter((one) => !isGone(one));
      const charged = (sales) => sales.reduce((sum, sale) => sum + (sale.isCash ? 0 : sale.kopecks - (sale.budget || 0)), 0);
      spent = charged(own) - charged(gone);
      // A supply that was stored before an upgrade has no covers. What this till has sold since comes off those that may have paid it.
      covers = (pupil.covers?.[supply.days.indexOf(day)] || []).map((cover) => ({ ...cover }));
      for (const sale of gone.filter((one) => one.budget)) {
        const cover = covers.find((one) => one.meals.some((meal) => sale.meals.includes(meal)));
        if (cover) cover.left += sale.budget;
      }
      for (const sale of own.filter((one) => one.day === today && one.budget)) {
        const able = covers.filter((one) => one.meals.some((meal) => sale.meals.includes(meal))), cover = able.find((one) => one.left >= sale.budget) || able[0];
        if (cover) Object.assign(cover, { left: Math.max(0, cover.left - sale.budget), first: false });
      }
      // The meals that he has had today: as last heard, and from this till since.
      had = new Set([...served.map((one) => one.meal), ...own.filter((sale) => sale.day === today).flatMap((sale) => sale.meals)]);
      seconds = new Set();
      tell("warnings", [...served.map((one) => `${one.words}.`), ...(limitLeft() <= 0 ? [words.spent] : [])].join(" "));
      part("matches").hidden = part("guest").hidden = part("recent").hidden = true;
      tell("refused");
      tell("diets", pupil.diets.join("; "));
      part("buyer").hidden = part("sell").hidden = false;
      part("buyer").querySelector(".buyer").className = `buyer c-${pupil.accent}`;
      part("buyer").querySelector(".facts").hidden = Boolean(pupil.isGuest);
      part("initials").textContent = pupil.isGuest ? "₽" : pupil.name.split(" ").reverse().map((name) => name[0]).join("");
      part("name").replaceChildren(`${pupil.name} `, make("small", {}, groupOf(pupil)));
      part("free").textContent = pupil.free == null && !pupil.aside ? words.unknown : money(free());
      part("heard").textContent = clock(supply.at);
      part("limited").hidden = pupil.limit == null;
      part("left").textContent = pupil.limit == null ? "" : money(Math.max(0, limitLeft()));
      shelves();
      count();
      part("shelves").querySelector(".tile:enabled")?.focus();
    }
    const billText = () => billed().map((one) => (bill.get(one.item) > 1 ? `${one.title} × ${bill.get(one.item)}` : one.title)).join(", ");
    // A bill that was tried without an answer may have been paid: dropped, it is taken back.
    async function drop() {
      const unknown = buyer && tried && { saleID, text: `${whoIs(buyer)}: ${billText()}`, kopecks: total() };
      buyer = tried = undefined;
      if (unknown) await enqueueUndoing(unknown, words.dropped);
    }
    async function next() {
      const dropping = drop();
      part("buyer").hidden = part("sell").hidden = true;
      part("guest").hidden = !supply;
      part("shelves").replaceChildren();
      part("find").querySelector("input").focus();
      await dropping;
      await status();
    }

    // «Scan and go», by the rules of ScannedMeal.swift. unanswered: the id under which the server may have sold it.
    async function sellMeal(meal, unanswered) {
      const item = day.items.find((one) => one.meal === meal && buyer.meals[supply.days.indexOf(day)]?.includes(one.item));
      if (had.has(meal)) return tell("refused", words.hadMeal);
      if (!item) return tell("refused", words.noMeal);
      bill.set(item.item, 1);
      if (unanswered && !buyer.diets.length) [saleID, tried] = [unanswered, "account"];
      count();
      if (buyer.diets.length) tell("refused", words.diet);
      else await sell("account");
    }

    async function look(text, meal, unanswered) {
      if (!supply || !text.trim()) return;
      const found = find(text), owner = holder(text);
      tell("done");
      card = text;
      if (found.length === 1) {
        await drop();
        await take(found[0]);
        return meal && owner?.pupil === found[0] && sellMeal(meal, unanswered);
      }
      await next();
      tell("refused", found.length ? "" : owner?.isBlocked ? `${words.blocked} ${whoIs(owner.pupil)}` : words.nobody);
      part("matches").hidden = found.length < 2;
      part("matches").replaceChildren(...found.slice(0, 12).map((pupil) => {
        const button = make("button", { type: "button", className: "btn" }, whoIs(pupil));
        button.addEventListener("click", () => take(pupil));
        return make("li", {}, button);
      }));
    }

    // way: "account" or "cash". isSecond: the cashier has pressed «a second portion».
    async function sell(way, isSecond) {
      if (!buyer || isSelling || !total() || (tried && tried !== way)) return;
      const sum = total(), items = [...bill].filter(([, quantity]) => quantity).map(([item, quantity]) => ({ item, quantity })).sort((a, b) => (a.item < b.item ? -1 : 1));
      const isCash = way === "cash", given = givenIn(part("sell")) ?? sum;
      wanted = way;
      if (isCash && !(given >= sum)) {
        part("given").focus();
        part("given").select();
        return tell("refused", Number.isNaN(given) ? words.noSum : `${words.tooLittle} ${money(sum)}.`);
      }
      if (!isCash && due() > Math.max(0, free() + supply.lend)) return tell("refused", `${words.money} ${money(Math.max(0, free()))}.`);
      if (!isCash && due() > Math.max(0, limitLeft())) return tell("refused", `${words.limit} ${money(Math.max(0, limitLeft()))}.`);
      const meals = billed().map((one) => one.meal).filter(Boolean), repeated = meals.filter((meal) => had.has(meal) && !seconds.has(meal));
      part("second").hidden = isSecond || !repeated.length;
      if (!part("second").hidden) return tell("refused", words.repeated);
      const who = whoIs(buyer), what = billText(), text = `${who}: ${what}, ${money(sum)}${isCash ? ` ${words.inCash}` : ""}`;
      const more = isCash ? given > sum && `. ${part("change").dataset.change} ${money(given - sum)}` : debt() && `, ${words.owed} ${money(debt())}`;
      const sale = { saleID, till: supply.till?.till, items, prices: day.prices, soldAt: now().toISOString(), day: day.day, meals, kopecks: sum, who, what, text };
      // A cash sale has no `person`, so the script of an earlier version cannot charge it to an account.
      if (isCash) Object.assign(sale, { isCash, buyer: buyer.person });
      else Object.assign(sale, { sequence: Number(remembered("till-number") || 0) + 1, person: buyer.person, secondPortions: [...seconds, ...repeated], budget: budget() });
      isSelling = true;
      try {
        await enqueue(sale);
      } finally {
        isSelling = false;
      }
      if (!isCash) remembered("till-number", sale.sequence);
      tried = undefined;
      tell("refused");
      tell("done", `${words.sold} ${text}${more || ""}`);
      await next();
      // The usual page would replace the change before it is handed over.
      if (!isCash) back();
    }

    // From the page with a network to the one without, with whoever stands at the till.
    function open(typed) {
      document.getElementById("offline")?.remove();
      online.hidden = document.querySelector("[data-ready]").hidden = true;
      away.hidden = false;
      // The reader may be in the middle of a number, and goes on while the supply is read.
      const field = part("find").querySelector("input"), begun = online.querySelector("[data-card] input");
      if (begun && begun.value !== begun.defaultValue) field.value = begun.value;
      if (begun) begun.value = begun.defaultValue;
      field.focus();
      // What is left to do, in its turn among the cards.
      return () => resume(typed);
    }
    async function resume(typed) {
      const answer = await supplied(words.supply);
      supply = answer && await read(answer);
      part("guest").hidden = !supply;
      await status();
      if (!supply) return;
      if (typed.has("undo")) return undo((await known()).find((sale) => sale.saleID === typed.get("undo")) || { saleID: typed.get("undo"), text: "", kopecks: 0 }, typed.get("reason"));
      card = typed.get("card") || "";
      if (typed.has("meal")) return look(card, typed.get("meal"), typed.get("sale"));
      const person = typed.get("person"), found = card ? find(card) : [];
      const pupil = typed.has("guest") ? guest : supply.pupils.find((one) => one.person === person) || (found.length === 1 ? found[0] : undefined);
      if (!pupil) return look(card);
      await take(pupil);
      saleID = typed.get("sale") || saleID;
      for (const [name, value] of typed) {
        const item = name.startsWith("item-") && day.items.find((one) => one.item === name.slice(5));
        if (item && Number(value) > 0) bill.set(item.item, Number(value));
      }
      seconds = new Set(typed.getAll("second").join(" ").split(" ").filter(Boolean));
      part("given").value = typed.get("given") || "";
      if (typed.has("tried") && bill.size) tried = typed.get("tried") === "cash" ? "cash" : "account";
      count();
    }

    // The network is back: everything is sent, and as soon as nobody stands at the till its usual page comes.
    async function back() {
      const isSent = await settle();
      if (away.hidden) return;
      // An open list of sales is not drawn anew under the cashier's hand.
      if (!part("recent").open) await status();
      const isServing = () => buyer || cardsWaiting || part("recent").open || part("find").querySelector("input").value;
      if (!isSent || isServing() || (await waiting()).length) return;
      // Nothing waited, so nothing was asked: whether there is a network is not known yet.
      const answer = await fetch("/canteen/till", { method: "GET", headers: { accept: "application/json" } }).catch(() => null);
      if ((answer?.ok || answer?.status === 401) && !isServing()) {
        // The accounts have changed: they are asked for anew.
        remembered("till", "0");
        location.replace("/canteen/till?sent=1");
      }
    }

    // The sales that the page lists count, and can be taken back, if the network goes before the next supply comes.
    async function keepRecent() {
      const there = new Set((await sent()).map((sale) => sale.saleID));
      await Promise.all([...online.querySelectorAll("[data-sale]")].filter((row) => !there.has(row.dataset.sale)).map((row) => {
        const { sale, person, kopecks, budget, day, meals, soldAt } = row.dataset, text = row.querySelector("[data-text]").textContent;
        return keepSent({ saleID: sale, person, kopecks: Number(kopecks), budget: Number(budget), day, meals: meals.split(" ").filter(Boolean), soldAt: Number(soldAt), isCash: "inCash" in row.dataset, text });
      }));
    }
    let refreshing = Promise.resolve();
    function refresh() {
      refreshing = refreshing.then(keepRecent).then(settle).then(status).then(prepare).then(() => {
        const ready = document.querySelector("[data-ready]");
        ready.hidden = !away.hidden || !Number(remembered("till"));
        ready.querySelector("time").textContent = clock(Number(remembered("till")) + Number(remembered("till-clock")));
      }).catch(() => {});
    }

    local = {
      unpaid: () => buyer && total() > 0 && `${whoIs(buyer)}, ${money(total())}`,
      refusal: () => !part("refused").hidden && part("refused").textContent,
      card: () => card,
      less: (tile) => change(tile.value, -1),
      next: () => { tell("refused"); next(); },
      takeOver: (typed) => open(typed)(),
      look, refresh,
    };
    part("sell").addEventListener("submit", (event) => { event.preventDefault(); sell(buyer?.isGuest ? "cash" : "account"); });
    part("cash").addEventListener("click", () => sell("cash"));
    part("second").addEventListener("click", () => sell(wanted, true));
    part("given").addEventListener("input", count);
    part("guest").addEventListener("click", () => { card = ""; tell("done"); take(guest); });
    // A sale that is taken back counts no more: the next page asks for a new supply.
    online.addEventListener("submit", ({ target }) => { if (target.closest("[data-recent]")) remembered("till", "0"); });
    addEventListener("offline", () => {
      const bought = online.querySelector("[data-bill]");
      if (away.hidden) inTurn(open(new URLSearchParams(bought && !cardsWaiting ? new FormData(bought) : "")));
    });
    addEventListener("online", back);
    setInterval(back, 15000);

    // What the worker could not send comes behind the address; a card or a buyer that was asked for without a network, in it.
    const typed = new URLSearchParams(location.hash.slice(1)), query = new URLSearchParams(location.search), isUnsent = typed.has("sale") || typed.has("undo");
    for (const name of ["card", "person"]) if (!typed.has(name)) typed.set(name, query.get(name) || "");
    if (query.has("cash")) typed.set("guest", "1");
    if (isUnsent) history.replaceState(history.state, "", location.pathname);
    if (!away.hidden || !navigator.onLine || isUnsent) inTurn(open(typed));
    else {
      if (query.has("sent")) {
        online.before(make("p", { className: "notice", role: "status" }, words.sent));
        history.replaceState(history.state, "", location.pathname);
      }
      refresh();
    }
  }
}
