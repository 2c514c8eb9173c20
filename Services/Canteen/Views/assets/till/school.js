// The school that the till sells for.

/** The school of this page, for a cashier who works at several. */
export const pageSchool = () => globalThis.document?.body.dataset.school;

/**
 * Returns an address with the school that it is about.
 * @param {string} address
 * @param {string} [school]
 */
export function atSchool(address, school = pageSchool()) {
  return school ? `${address}${address.includes("?") ? "&" : "?"}school=${school}` : address;
}
