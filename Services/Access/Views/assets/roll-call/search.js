// Finds people by what a teacher types in a hurry.

const latinKeys = "qwertyuiop[]asdfghjkl;'zxcvbnm,.`{}:\"<>~";
const russianKeys = "йцукенгшщзхъфывапролджэячсмитьбюёхъжэбюё";

/**
 * Returns the words of a text as they are compared: in small letters, and with «е» for «ё».
 * @param {string} text
 */
export const terms = (text) => text.toLowerCase().replaceAll("ё", "е").split(/[^\p{L}\p{N}]+/u).filter(Boolean);

/**
 * Returns what the same keys give in the Russian layout.
 * @param {string} text
 */
const onRussianKeys = (text) => [...text.toLowerCase()].map((key) => russianKeys[latinKeys.indexOf(key)] ?? key).join("");

/**
 * Returns those of whom each word begins a part of the name or, where a grade is typed, is of the class: «утесова 11а», «7 б».
 * @template {{ name: string, group: string }} Person
 * @param {Person[]} people
 * @param {string} text
 */
function matching(people, text) {
  const typed = terms(text);
  const hasGrade = typed.some((word) => /^\d/.test(word));
  const wholeClass = people.filter((one) => hasGrade && terms(one.group).join("") === typed.join(""));
  if (wholeClass.length) return wholeClass;
  return people.filter((one) => {
    const ofName = terms(one.name);
    const ofClass = hasGrade ? [...terms(one.group), terms(one.group).join("")] : [];
    return typed.every((word) => ofClass.includes(word) || ofName.some((own) => own.startsWith(word)));
  });
}

/**
 * Returns the people who match a text, in whichever layout it was typed.
 * @type {typeof matching}
 */
export function search(people, text) {
  const found = matching(people, onRussianKeys(text));
  return found.length ? found : matching(people, text);
}
