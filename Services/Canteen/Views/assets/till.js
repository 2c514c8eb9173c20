// The cashier's page. Without a network it knows by itself who may buy what, keeps each sale here under an id of its own, and sends it when the
// network is back. Loaded after app.js, whose `renew`, `remembered` and `say` it uses.
"use strict";
{
  const away = document.querySelector("[data-away]"), shift = document.querySelector("[data-shift]"), online = document.querySelector("[data-till]");
  const words = away?.dataset, part = (name) => away.querySelector(`[data-${name}]`);
  const make = (tag, fields, ...inner) => { const one = Object.assign(document.createElement(tag), fields); one.append(...inner); return one; };
  const money = (kopecks) => new Intl.NumberFormat(document.documentElement.lang, { minimumFractionDigits: kopecks % 100 ? 2 : 0 }).format(kopecks / 100) + "\u00a0₽";
  const supplied = (address) => caches.match(address, { cacheName: "till", ignoreVary: true });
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

  // With a network: tiles fill the bill, which counts; without scripts the bill itself is filled in.
  for (const till of document.querySelectorAll("[data-till]")) {
    const card = till.querySelector("[data-card] input"), bill = till.querySelector("[data-bill]");
    const next = () => location.assign(card.form.action);
    // A reader types a card's number and Enter, wherever one happens to be.
    let typed = "", typedAt = 0;
    addEventListener("keydown", (event) => {
      if (event.target.matches("input, select")) return;
      if (event.key === "Enter" && typed.length > 5 && event.timeStamp - typedAt < 200) {
        event.preventDefault();
        event.stopImmediatePropagation();
        card.value = typed;
        // Offline the page stays, and the next card may follow at once.
        typed = "";
        card.form.requestSubmit();
      } else if (event.key.length === 1 && !event.repeat) {
        // Every sign counts: numbers have dots, commas and colons, and the layout may be Russian.
        if (event.timeStamp - typedAt < 200) event.preventDefault();
        typed = event.timeStamp - typedAt < 200 ? typed + event.key : event.key;
        typedAt = event.timeStamp;
      }
    }, true);
    if (!bill) {
      // The next card replaces what found nobody, or several.
      card.select();
      continue;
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
      pay.disabled = !total;
      const budget = budgetOf(lines.filter(({ input }) => Number(input.value) > 0), covers), own = total - budget;
      showBudget(bill.querySelector("[data-budget-line]"), budget, own);
      const left = Number(till.dataset.balance) - own, over = till.dataset.limit ? own - Number(till.dataset.limit) : 0;
      after.hidden = !own || !till.dataset.balance;
      // Of two obstacles the greater is named: taking that much off the bill clears both.
      if (over > Math.max(0, -left)) forecast(after, after.dataset.over, over, true);
      else forecast(after, left < 0 ? after.dataset.short : after.dataset.left, Math.abs(left), left < 0);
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
    till.addEventListener("keydown", (event) => {
      if (event.key === "Escape") return next();
      if (event.key === "Enter" && event.ctrlKey) return bill.requestSubmit(pay);
      // What is folded away is on nobody's way.
      const seen = tiles.filter((tile) => tile.checkVisibility?.() ?? true), at = seen.indexOf(event.target);
      if (at < 0) return;
      if (event.key === "-" || event.key === "Delete" || event.key === "Backspace") return change(document.getElementById(seen[at].dataset.add), -1);
      // Up and down: the nearest tile in the next row.
      const here = seen[at].getBoundingClientRect();
      const rows = { ArrowDown: (box) => box.top > here.bottom - 4, ArrowUp: (box) => box.bottom < here.top + 4 }[event.key];
      const away = (tile) => { const box = tile.getBoundingClientRect(); return Math.abs(box.top - here.top) * 10 + Math.abs(box.left - here.left); };
      const to = rows ? seen.filter((tile) => rows(tile.getBoundingClientRect())).sort((a, b) => away(a) - away(b))[0]
        : { ArrowRight: seen[at + 1], ArrowLeft: seen[at - 1] }[event.key];
      if (to) { event.preventDefault(); to.focus(); }
    });
    count(false);
    tiles[0]?.focus();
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
  const waiting = async () => (await all()).filter((sale) => !sale.wrong).sort((a, b) => a.sequence - b.sequence);
  // Sales that the server has and the supply may not know yet. They lie beside the supply and are erased with it.
  const sentPath = "/canteen/till/sent/";
  async function keepSent({ saleID, person, kopecks, budget, day, meals, soldAt }) {
    await (await caches.open("till")).put(sentPath + saleID, new Response(JSON.stringify({ saleID, person, kopecks, budget, day, meals, soldAt })));
  }
  async function sentAfter(moment) {
    const box = await caches.open("till"), requests = (await box.keys()).filter(({ url }) => url.includes(sentPath));
    const sales = await Promise.all(requests.map(async (request) => (await box.match(request)).json()));
    // A supply that is fetched right after a sale knows it, even within the same second.
    const second = (time) => Math.floor(new Date(time) / 1000);
    return sales.filter((sale) => second(sale.soldAt) > second(moment));
  }
  // Identifiers are written small, as in the page.
  const read = async (answer) => JSON.parse((await answer.text()).replace(/"[0-9A-F]{8}(-[0-9A-F]{4}){3}-[0-9A-F]{12}"/g, (id) => id.toLowerCase()));

  // Sends what waits; true when nothing does any more. Sent twice, a sale is still one.
  let isSending = false;
  async function settle(address) {
    if (isSending) return false;
    isSending = true;
    try {
      for (let sales = await waiting(); sales.length; sales = await waiting()) {
        const some = sales.slice(0, 50), body = JSON.stringify({ sales: some.map(({ saleID, sequence, till, person, items, prices, soldAt, secondPortions }) => ({ saleID, sequence, till, person, items, prices, soldAt, secondPortions })) });
        const send = () => fetch(address, { method: "POST", headers: { "content-type": "application/json", accept: "application/json" }, body });
        let answer = await send();
        if (answer.status === 401 && await renew(0)) answer = await send();
        if (!answer.ok) return false;
        const ended = (await read(answer)).sales.filter((one) => one.isKept || one.wrong);
        for (const { saleID, wrong } of ended) {
          const sale = some.find((one) => one.saleID === saleID);
          if (!wrong) await keepSent(sale);
          await kept("readwrite", (sales) => (wrong ? sales.put({ ...sale, wrong }) : sales.delete(saleID)));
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
    await settle("/canteen/till/offline-sales");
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
    let opened, supply, day, buyer, saleID, bill = new Map(), isTried = false, spent = 0, covers = [], had = new Set(), seconds = new Set();
    const now = () => new Date(Date.now() + Number(remembered("till-clock") || 0));

    const clock = (moment) => new Date(moment).toLocaleTimeString(document.documentElement.lang, { hour: "numeric", minute: "2-digit", timeZone: document.body.dataset.zone || undefined });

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
      await Promise.all([box.put(words.supply, data), box.put("/canteen/till", page), box.addAll(made)]);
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
      if (isTried) return;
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
          const button = make("button", { type: "button", ariaLabel: `${label} ${one.title}`, disabled: isTried }, sign);
          button.addEventListener("click", () => change(one.item, by));
          return button;
        };
        return make("li", {}, make("span", {}, one.title), make("span", { className: "step" }, step(words.less, "−", -1), make("output", {}, `${bill.get(one.item)}`), step(words.more, "+", 1)), make("b", {}, money(one.price * bill.get(one.item))));
      }));
      part("sum").textContent = total() ? money(total()) : "";
      part("sell").querySelector(".pay").disabled = !total();
      const after = part("after"), label = part("credit"), over = due() - Math.max(0, limitLeft()), short = due() - Math.max(0, free() + supply.lend);
      showBudget(part("budget-line"), budget(), due());
      after.hidden = !due();
      if (over > Math.max(0, short)) forecast(after, after.dataset.over, over, true);
      else if (short > 0) forecast(after, after.dataset.short, short, true);
      else if (debt()) forecast(after, after.dataset.debt, debt(), true);
      else forecast(after, after.dataset.rest, free() - due(), false);
      label.textContent = debt() && short <= 0 && over <= 0 ? label.dataset.credit : label.dataset.now;
      part("second").hidden = true;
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
      const today = new Intl.DateTimeFormat("sv-SE", { timeZone: document.body.dataset.zone || undefined }).format(now());
      day = supply.days.find((one) => one.day === today) || { ...supply.days[0], items: supply.days[0].items.filter((one) => !one.meal) };
      [buyer, saleID, isTried] = [pupil, crypto.randomUUID(), false];
      bill = new Map();
      // A sale that is being sent may be in both lists.
      const since = new Map([...await waiting(), ...await sentAfter(supply.at)].map((sale) => [sale.saleID, sale]));
      const own = [...since.values()].filter((sale) => sale.person === pupil.person);
      const served = (day.day === today && isFirst() && pupil.served) || [];
      spent = own.reduce((sum, sale) => sum + sale.kopecks - (sale.budget || 0), 0);
      // A supply that was stored before an upgrade has no covers. What this till has sold since comes off those that may have paid it.
      covers = (pupil.covers?.[supply.days.indexOf(day)] || []).map((cover) => ({ ...cover }));
      for (const sale of own.filter((one) => one.day === today && one.budget)) {
        const able = covers.filter((one) => one.meals.some((meal) => sale.meals.includes(meal))), cover = able.find((one) => one.left >= sale.budget) || able[0];
        if (cover) Object.assign(cover, { left: Math.max(0, cover.left - sale.budget), first: false });
      }
      // The meals that he has had today: as last heard, and from this till since.
      had = new Set([...served.map((one) => one.meal), ...own.filter((sale) => sale.day === today).flatMap((sale) => sale.meals)]);
      seconds = new Set();
      tell("warnings", [...served.map((one) => `${one.words}.`), ...(limitLeft() <= 0 ? [words.spent] : [])].join(" "));
      part("matches").hidden = true;
      tell("refused");
      tell("diets", pupil.diets.join("; "));
      part("buyer").hidden = part("sell").hidden = false;
      part("buyer").querySelector(".buyer").className = `buyer c-${pupil.accent}`;
      part("initials").textContent = pupil.name.split(" ").reverse().map((name) => name[0]).join("");
      part("name").replaceChildren(`${pupil.name} `, make("small", {}, pupil.className));
      part("free").textContent = pupil.free == null && !pupil.aside ? words.unknown : money(free());
      part("heard").textContent = clock(supply.at);
      part("limited").hidden = pupil.limit == null;
      part("left").textContent = pupil.limit == null ? "" : money(Math.max(0, limitLeft()));
      shelves();
      count();
      part("shelves").querySelector(".tile:enabled")?.focus();
    }
    function next() {
      buyer = undefined;
      part("buyer").hidden = part("sell").hidden = true;
      part("shelves").replaceChildren();
      part("find").reset();
      part("find").querySelector("input").focus();
    }

    function look(text) {
      if (!supply || !text.trim()) return;
      const found = find(text), card = holder(text);
      tell("done");
      if (found.length === 1) return take(found[0]);
      next();
      tell("refused", found.length ? "" : card?.isBlocked ? `${words.blocked} ${card.pupil.name}, ${card.pupil.className}` : words.nobody);
      part("matches").hidden = found.length < 2;
      part("matches").replaceChildren(...found.slice(0, 12).map((pupil) => {
        const button = make("button", { type: "button", className: "btn" }, `${pupil.name}, ${pupil.className}`);
        button.addEventListener("click", () => take(pupil));
        return make("li", {}, button);
      }));
    }

    // isSecond: the cashier has pressed «a second portion».
    async function sell(isSecond) {
      const sum = total(), items = [...bill].filter(([, quantity]) => quantity).map(([item, quantity]) => ({ item, quantity })).sort((a, b) => (a.item < b.item ? -1 : 1));
      if (!sum || !buyer) return;
      if (due() > Math.max(0, free() + supply.lend)) return tell("refused", `${words.money} ${money(Math.max(0, free()))}.`);
      if (due() > Math.max(0, limitLeft())) return tell("refused", `${words.limit} ${money(Math.max(0, limitLeft()))}.`);
      const meals = billed().map((one) => one.meal).filter(Boolean), repeated = meals.filter((meal) => had.has(meal) && !seconds.has(meal));
      part("second").hidden = isSecond || !repeated.length;
      if (!part("second").hidden) return tell("refused", words.repeated);
      const secondPortions = [...seconds, ...repeated], owed = debt() ? `, ${words.owed} ${money(debt())}` : "";
      const sequence = Number(remembered("till-number") || 0) + 1, what = billed().map((one) => one.title).join(", ");
      part("sell").querySelector(".pay").disabled = true;
      remembered("till-number", sequence);
      await kept("readwrite", (sales) => sales.put({ saleID, sequence, till: supply.till?.till, person: buyer.person, items, prices: day.prices, soldAt: now().toISOString(), secondPortions, day: day.day, meals, kopecks: sum, budget: budget(), who: `${buyer.name}, ${buyer.className}`, what }));
      tell("refused");
      tell("done", `${words.sold} ${buyer.name}, ${what}, ${money(sum)}${owed}`);
      next();
      await status();
      back();
    }

    // From the page with a network to the one without, with whoever stands at the till.
    async function open(typed) {
      document.getElementById("offline")?.remove();
      online.hidden = document.querySelector("[data-ready]").hidden = true;
      away.hidden = false;
      // The reader may be in the middle of a number, and goes on while the supply is read.
      const field = part("find").querySelector("input"), begun = online.querySelector("[data-card] input");
      if (begun && begun.value !== begun.defaultValue) field.value = begun.value;
      field.focus();
      const answer = await supplied(words.supply);
      supply = answer && await read(answer);
      await status();
      if (!supply) return;
      const person = typed?.get("person"), card = typed?.get("card") || "", found = card ? find(card) : [];
      const pupil = supply.pupils.find((one) => one.person === person) || (found.length === 1 ? found[0] : undefined);
      if (!pupil) return look(card);
      await take(pupil);
      saleID = typed.get("sale") || saleID;
      for (const [name, value] of typed) {
        const item = name.startsWith("item-") && day.items.find((one) => one.item === name.slice(5));
        if (item && Number(value) > 0) bill.set(item.item, Number(value));
      }
      seconds = new Set(typed.getAll("second").join(" ").split(" ").filter(Boolean));
      isTried = typed.has("tried") && bill.size > 0;
      count();
    }

    // The network is back: everything is sent, and as soon as nobody stands at the till its usual page comes.
    async function back() {
      const isSent = await settle(words.settle);
      if (away.hidden) return;
      await status();
      const isServing = () => buyer || part("find").querySelector("input").value;
      if (!isSent || isServing() || (await waiting()).length) return;
      // Nothing waited, so nothing was asked: whether there is a network is not known yet.
      const answer = await fetch("/canteen/till", { method: "GET", headers: { accept: "application/json" } }).catch(() => null);
      if ((answer?.ok || answer?.status === 401) && !isServing()) {
        // The accounts have changed: they are asked for anew.
        remembered("till", "0");
        location.replace("/canteen/till?sent=1");
      }
    }

    function ask(event) {
      event.preventDefault();
      const field = event.target.querySelector("input"), text = field.value;
      // Or the next card would be typed behind this one.
      field.value = "";
      opened.then(() => look(text));
    }
    part("find").addEventListener("submit", ask);
    part("sell").addEventListener("submit", (event) => { event.preventDefault(); sell(false); });
    part("second").addEventListener("click", () => sell(true));
    away.addEventListener("keydown", (event) => { if (event.key === "Escape") next(); });
    // The reader types into the form of the usual page.
    addEventListener("submit", (event) => { if (!away.hidden && event.target.matches("[data-card]")) ask(event); }, true);
    const typed = new URLSearchParams(location.hash.slice(1)), bought = online.querySelector("[data-bill]");
    // The card was read before anybody knew that there is no network.
    if (!typed.has("card")) typed.set("card", new URLSearchParams(location.search).get("card") || "");
    addEventListener("offline", () => { if (away.hidden) opened = open(bought && new URLSearchParams(new FormData(bought))); });
    addEventListener("online", back);
    setInterval(() => { if (!away.hidden) back(); }, 15000);

    // The sale that has just been paid counts if the network goes before the next supply comes.
    const last = online.querySelector("[data-last]");
    async function keepLast() {
      if (!last) return;
      const { sale, person, kopecks, day, meals, soldAt } = last.dataset;
      await keepSent({ saleID: sale, person, kopecks: Number(kopecks), budget: Number(last.dataset.budget), day, meals: meals.split(" ").filter(Boolean), soldAt: Number(soldAt) });
    }
    // A sale that is taken back counts no more: the next page asks for a new supply.
    last?.addEventListener("submit", () => remembered("till", "0"));

    if (typed.has("sale")) history.replaceState(history.state, "", location.pathname);
    if (!away.hidden || !navigator.onLine || typed.has("sale")) opened = open(typed);
    else {
      if (new URLSearchParams(location.search).has("sent")) {
        online.before(make("p", { className: "notice", role: "status" }, words.sent));
        history.replaceState(history.state, "", location.pathname);
      }
      keepLast().then(() => settle(words.settle)).then(status).then(prepare).then(() => {
        const ready = document.querySelector("[data-ready]");
        ready.hidden = !Number(remembered("till"));
        ready.querySelector("time").textContent = clock(Number(remembered("till")) + Number(remembered("till-clock")));
      }).catch(() => {});
    }
  }
}
