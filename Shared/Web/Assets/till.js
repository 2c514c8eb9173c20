// The till without a network: it knows by itself who may buy what, keeps each sale here under an id of its own, and sends it when the network
// is back. Loaded after app.js, whose `renew` and `remembered` it uses.
"use strict";
{
  const away = document.querySelector("[data-away]"), shift = document.querySelector("[data-shift]"), online = document.querySelector("[data-till]");
  const words = away?.dataset, part = (name) => away.querySelector(`[data-${name}]`);
  const make = (tag, fields, ...inner) => { const one = Object.assign(document.createElement(tag), fields); one.append(...inner); return one; };
  const money = (kopecks) => new Intl.NumberFormat(document.documentElement.lang, { minimumFractionDigits: kopecks % 100 ? 2 : 0 }).format(kopecks / 100) + "\u00a0₽";
  const supplied = (address) => caches.match(address, { cacheName: "till", ignoreVary: true });
  const plain = (text) => text.toLowerCase().replaceAll("ё", "е");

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
  // Identifiers are written small, as in the page.
  const read = async (answer) => JSON.parse((await answer.text()).replace(/"[0-9A-F]{8}(-[0-9A-F]{4}){3}-[0-9A-F]{12}"/g, (id) => id.toLowerCase()));

  // Sends what waits; true when nothing does any more. Sent twice, a sale is still one.
  let isSending = false;
  async function settle(address) {
    if (isSending) return false;
    isSending = true;
    try {
      for (let sales = await waiting(); sales.length; sales = await waiting()) {
        const some = sales.slice(0, 50), body = JSON.stringify({ sales: some.map(({ saleID, sequence, till, person, items, prices, soldAt }) => ({ saleID, sequence, till, person, items, prices, soldAt })) });
        const send = () => fetch(address, { method: "POST", headers: { "content-type": "application/json", accept: "application/json" }, body });
        let answer = await send();
        if (answer.status === 401 && await renew(0)) answer = await send();
        if (!answer.ok) return false;
        const ended = (await read(answer)).sales.filter((one) => one.isKept || one.wrong);
        for (const { saleID, wrong } of ended) {
          const sale = some.find((one) => one.saleID === saleID);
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
    let opened, supply, day, buyer, saleID, bill = new Map(), isTried = false, spent = 0;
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

    // A card's number as the server reads it: its bits, and which of them are known.
    const hex = (text) => ({ value: BigInt(`0x${text.replaceAll("?", "0")}`), mask: BigInt(`0x${text.replace(/[^?]/g, "F").replaceAll("?", "0")}`) });
    function number(text) {
      const letters = text.toUpperCase().replace(/\s/g, "").replace(/[АВСЕ]/g, (one) => ({ А: "A", В: "B", С: "C", Е: "E" })[one]);
      const pair = letters.match(/^(\d+)[,./-](\d+)$/);
      if (pair) return { value: (BigInt(pair[1]) << 16n) | BigInt(pair[2]), mask: pair[1].length <= 3 ? 0xffffffn : 0xffffffffn };
      if (/^([01]{26}|[01]{34})$/.test(letters)) return { value: BigInt(`0b${letters.slice(1, -1)}`), mask: (1n << BigInt(letters.length - 2)) - 1n };
      const known = /^\d+$/.test(letters) && { 7: 24n, 8: 24n, 9: 32n, 10: 32n, 14: 40n }[letters.length];
      if (known && !(letters.length === 10 && letters > "4294967295")) return { value: BigInt(letters), mask: (1n << known) - 1n };
      const digits = letters.replaceAll(":", "").replace(/^0X/, "");
      return [6, 8, 10, 14].includes(digits.length) && /^[\dA-F?]+$/.test(digits) ? hex(digits) : null;
    }
    function isSame(one, other) {
      const shared = one.mask & other.mask;
      return (one.value & shared) === (other.value & shared) && shared.toString(2).replaceAll("0", "").length >= 24;
    }
    function find(text) {
      const card = number(text), holders = card ? supply.pupils.filter((pupil) => pupil.cards.some((one) => isSame(hex(one), card))) : [];
      if (holders.length === 1) return holders;
      // An account's number, however its digits are grouped.
      const digits = text.replace(/[\s№#.‐‑‒–—−-]/g, ""), owners = supply.pupils.filter((pupil) => pupil.numbers.includes(digits));
      if (owners.length) return owners;
      const parts = plain(text).split(/\s+/).filter(Boolean);
      if ((parts[0] || "").length < 2) return [];
      return supply.pupils.filter((pupil) => pupil.numbers.some((one) => plain(one) === parts[0]) || parts.every((part) => plain(pupil.name).split(" ").some((name) => name.startsWith(part))));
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
    }

    function shelves() {
      const own = buyer.meals[supply.days.indexOf(day)] || [], rows = new Map();
      const put = (title, item) => rows.set(title, [...(rows.get(title) || []), item]);
      for (const id of own) { const item = day.items.find((one) => one.item === id); if (item) put(words.own, item); }
      for (const item of day.items.filter((one) => !one.meal)) put(item.group ? item.group[0].toUpperCase() + item.group.slice(1) : words.buffet, item);
      for (const item of day.items.filter((one) => one.meal && !own.includes(one.item))) put(words.others, item);
      part("shelves").replaceChildren(...[...rows].flatMap(([title, items]) => [make("h2", {}, title), make("div", { className: "tiles" }, ...items.map((item) => {
        const isBanned = buyer.banned.includes(item.item);
        const tile = make("button", { type: "button", className: "tile", value: item.item, disabled: isBanned }, make("span", {}, title === words.others ? item.name : item.title), make("span", { className: "p" }, money(item.price), make("span", { className: "q", hidden: true })));
        if (isBanned) tile.firstChild.append(make("small", {}, make("span", { className: "tag tag--alarm" }, words.banned)));
        tile.addEventListener("click", () => change(item.item, 1));
        return tile;
      }))]));
    }

    async function take(pupil) {
      // The day may have changed since the last child.
      const today = new Intl.DateTimeFormat("sv-SE", { timeZone: document.body.dataset.zone || undefined }).format(now());
      day = supply.days.find((one) => one.day === today) || { ...supply.days[0], items: supply.days[0].items.filter((one) => !one.meal) };
      [buyer, saleID, isTried] = [pupil, crypto.randomUUID(), false];
      bill = new Map();
      spent = (await waiting()).filter((sale) => sale.person === pupil.person).reduce((sum, sale) => sum + sale.kopecks, 0);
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
      const found = find(text);
      tell("done");
      if (found.length === 1) return take(found[0]);
      next();
      tell("refused", found.length ? "" : words.nobody);
      part("matches").hidden = found.length < 2;
      part("matches").replaceChildren(...found.slice(0, 12).map((pupil) => {
        const button = make("button", { type: "button", className: "btn" }, `${pupil.name}, ${pupil.className}`);
        button.addEventListener("click", () => take(pupil));
        return make("li", {}, button);
      }));
    }

    async function sell() {
      const sum = total(), items = [...bill].filter(([, quantity]) => quantity).map(([item, quantity]) => ({ item, quantity })).sort((a, b) => (a.item < b.item ? -1 : 1));
      if (!sum || !buyer) return;
      if (sum > free() + supply.lend) return tell("refused", `${words.money} ${money(Math.max(0, free()))}.`);
      if (sum > limitLeft()) return tell("refused", `${words.limit} ${money(Math.max(0, limitLeft()))}.`);
      const sequence = Number(remembered("till-number") || 0) + 1, what = day.items.filter((one) => bill.get(one.item)).map((one) => one.title).join(", ");
      part("sell").querySelector(".pay").disabled = true;
      remembered("till-number", sequence);
      await kept("readwrite", (sales) => sales.put({ saleID, sequence, till: supply.till?.till, person: buyer.person, items, prices: day.prices, soldAt: now().toISOString(), kopecks: sum, who: `${buyer.name}, ${buyer.className}`, what }));
      tell("refused");
      tell("done", `${words.sold} ${buyer.name}, ${what}, ${money(sum)}`);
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
      isTried = typed.has("tried") && bill.size > 0;
      count();
    }

    // The network is back: everything is sent, and as soon as nobody stands at the till its usual page comes.
    async function back() {
      const isSent = await settle(words.settle);
      if (away.hidden) return;
      await status();
      if (!isSent || buyer || part("find").querySelector("input").value || (await waiting()).length) return;
      // Nothing waited, so nothing was asked: whether there is a network is not known yet.
      const answer = await fetch("/canteen/till", { method: "GET", headers: { accept: "application/json" } }).catch(() => null);
      if (answer?.ok || answer?.status === 401) {
        // The accounts have changed: they are asked for anew.
        remembered("till", "0");
        location.replace("/canteen/till?sent=1");
      }
    }

    function ask(event) {
      event.preventDefault();
      const text = event.target.querySelector("input").value;
      opened.then(() => look(text));
    }
    part("find").addEventListener("submit", ask);
    part("sell").addEventListener("submit", (event) => { event.preventDefault(); sell(); });
    away.addEventListener("keydown", (event) => { if (event.key === "Escape") next(); });
    // The reader types into the form of the usual page.
    addEventListener("submit", (event) => { if (!away.hidden && event.target.matches("[data-card]")) ask(event); }, true);
    const typed = new URLSearchParams(location.hash.slice(1)), bought = online.querySelector("[data-bill]");
    // The card was read before anybody knew that there is no network.
    if (!typed.has("card")) typed.set("card", new URLSearchParams(location.search).get("card") || "");
    addEventListener("offline", () => { if (away.hidden) opened = open(bought && new URLSearchParams(new FormData(bought))); });
    addEventListener("online", back);
    setInterval(() => { if (!away.hidden) back(); }, 15000);

    if (typed.has("sale")) history.replaceState(history.state, "", location.pathname);
    if (!away.hidden || !navigator.onLine || typed.has("sale")) opened = open(typed);
    else {
      if (new URLSearchParams(location.search).has("sent")) {
        online.before(make("p", { className: "notice", role: "status" }, words.sent));
        history.replaceState(history.state, "", location.pathname);
      }
      settle(words.settle).then(status).then(prepare).then(() => {
        const ready = document.querySelector("[data-ready]");
        ready.hidden = !Number(remembered("till"));
        ready.querySelector("time").textContent = clock(Number(remembered("till")) + Number(remembered("till-clock")));
      }).catch(() => {});
    }
  }
}
