/** Recognizes keys that can only be read in one way, so that no one is asked to check them. */

const number = String.raw`(?:0|[1-9]\d{0,8})(?:\.\d{1,6})?`;
/** Without the letters that can also be a constant or a differential. */
const letter = "[abcf-hj-z]";
const term = String.raw`(?:${number}(?:/[1-9]\d{0,8})?|(?:${number}\*?)?${letter}(?:\^[1-9])?)`;
const sum = new RegExp(`^(?:${letter} ?= ?)?-?${term}(?: ?[+-] ?${term})*$`);

/** Whether it's a number, a fraction, or a sum of simple terms such as `y = 2x^2 - 1`. */
export const isPlainKey = (key: string): boolean => sum.test(key.trim());
