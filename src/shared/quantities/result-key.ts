/** Decides what the one-line key of a problem in Study is. Only the key decides, so that its editor can show the result. */
import { readMath } from "../math/read.ts";
import type { Tree } from "../math/tree.ts";
import { constants, functions, greekLetters, phrases } from "../math/vocabulary.ts";
import { type Quantity, readQuantity } from "./read.ts";

export type ResultKey =
  | { readonly kind: "words" }
  | { readonly kind: "unreadable" }
  | { readonly kind: "quantity"; readonly quantity: Quantity; readonly isUnitFixed: boolean }
  /** A formula. `quantity` is set if the key could also be read as a number with a unit: `2m` may mean two meters. */
  | { readonly kind: "math"; readonly tree: Tree; readonly quantity: Quantity | null };

const mathNames = [...functions.keys(), ...constants.keys(), ...greekLetters.values()].filter((name) =>
  /^[a-z]{2,}$/i.test(name),
);
const mathWord = new RegExp(`^(?:(?:${mathNames.join("|")})[xr]?|[a-zA-Zα-ω])$`);

function isInWords(text: string): boolean {
  if (!/^[\p{L}\p{M} ]{2,}$/u.test(text.replaceAll(/(?<=\p{L}{3})['’,.-]/gu, " "))) return false;
  return (
    !phrases.has(text.toLowerCase()) &&
    !text.split(/[ ,-]/).every((word) => word === "" || mathWord.test(word))
  );
}

/** Combinations of letters that no one uses as units, so `2 g h`, `5 t^2` and `2m/L` are formulas. */
const formulaLike = /^[gtduhLM][·²³]|^.[²³]?·[gtduLM](?![a-z])|^[mLhd]\/[mgLMT]$/;

/** Letters that could be variables are a unit only after a space: `2 m`, but also `9mm` and `3m/s`. */
function isQuantity(key: string, { unit, unitName }: Quantity): boolean {
  const hasSpace = /[\p{N})}](?:\s|\\)/u.test(key);
  if (unit === null) return hasSpace && /^\p{L}{4}/u.test(unitName) && isInWords(unitName);
  if (formulaLike.test(unit.text)) return false;
  if (/^\/[a-z(](?![a-z])/i.test(unitName)) return / 1?\/\S/.test(key);
  return hasSpace || !/^(?:[a-zA-Z]|mg[A-Z]?)(?:\^?\d)?$/.test(unitName);
}

/** An exclamation mark after a unit, as in `5000 m!`, means that no other unit counts. Keys have a decimal point if in doubt. */
export function readResultKey(typed: string): ResultKey {
  const key = typed.trim();
  if (isInWords(key)) return { kind: "words" };
  const quantity = readQuantity(key.replace(/(?<!\d)!$|(?<=\^-?\d)!$/, ""), { language: "en" });
  if (quantity !== null && isQuantity(key, quantity))
    return { kind: "quantity", quantity, isUnitFixed: key.endsWith("!") };
  const { tree } = readMath(key, { variables: [], isKey: true });
  return tree === null ? { kind: "unreadable" } : { kind: "math", tree, quantity };
}
