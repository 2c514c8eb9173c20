/**
 * Writes a sum in the page's language; whole roubles have no fraction.
 * @param {number} kopecks
 */
export function money(kopecks) {
  const format = new Intl.NumberFormat(document.documentElement.lang, { minimumFractionDigits: kopecks % 100 ? 2 : 0 });
  return `${format.format(kopecks / 100)}\u00a0₽`;
}
