// Keeps the sums under the accountant's choices true to the rows that she has ticked.
// A row's `data-gains` lists, in kopecks, what its family gets by each choice. The form's data has the sentences, with `{}` for a figure.
"use strict";

for (const form of /** @type {NodeListOf<HTMLFormElement>} */ (document.querySelectorAll("[data-ticked-sums]"))) {
  const figures = new Intl.NumberFormat(document.documentElement.lang, { minimumFractionDigits: 2, maximumFractionDigits: 2 });
  const money = (/** @type {number} */ kopecks) => figures.format(kopecks / 100) + "\u00a0₽";
  const sentence = (/** @type {string} */ name, figure = "") => (form.dataset[name] ?? "").replace("{}", figure);
  const update = () => {
    const rows = /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll("[name=row]:checked"));
    form.querySelectorAll("[data-effect]").forEach((effect, choice) => {
      /** @type {Map<string | undefined, {balance: number, gain: number}>} */
      const accounts = new Map();
      for (const { dataset } of rows) {
        const gain = (accounts.get(dataset.account)?.gain ?? 0) + Number(dataset.gains?.split(" ")[choice]);
        accounts.set(dataset.account, { balance: Number(dataset.held), gain });
      }
      let [back, charged, debtors] = [0, 0, 0];
      for (const { balance, gain } of accounts.values()) {
        if (gain > 0) back += gain;
        else charged -= gain;
        if (gain < 0 && balance + gain < 0) debtors += 1;
      }
      effect.textContent = [
        back ? sentence("back", money(back)) : "",
        charged ? sentence("charged", money(charged)) : "",
        back || charged ? "" : sentence("unchanged"),
        debtors ? sentence("debtors", String(debtors)) : "",
      ].filter(Boolean).join(" ");
    });
  };
  form.addEventListener("change", update);
  // A browser restores the ticks of a page to which the reader goes back.
  addEventListener("pageshow", () => {
    if (form.querySelector("[name=row]:not(:checked)")) update();
  });
}
