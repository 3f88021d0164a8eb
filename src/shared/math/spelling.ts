/** Spells TeX's commands and Unicode's signs as plain text, so that one grammar reads them all. */
import { plainDigits, raisedComma } from "../text/typed-number.ts";
import { Unclear } from "./unclear.ts";
import { functions, greekLetters, greekVariants, phrases, texCommands } from "./vocabulary.ts";

const greekByName = new Map([...greekLetters].map(([letter, name]) => [name, letter]));

function plainCommand(command: string, name: string): string {
  const plain = texCommands.get(name) ?? greekByName.get(name.replace(/^var/, ""));
  if (plain !== undefined) return plain;
  if (functions.has(name)) return ` ${name} `;
  throw new Unclear("unknown_name", command.trim());
}

function plainMatrix(_whole: string, body: string): string {
  const rows = body.split("\\\\").filter((row) => row.trim() !== "");
  if (!body.includes("&")) return `⟨${rows.join("; ")}⟩`;
  return `[${rows.map((row) => `[${row.replaceAll("&", "; ")}]`).join("; ")}]`;
}

function withoutTex(typed: string): string {
  return (
    typed
      .replaceAll(/\\begin\{[pb]?matrix\}([\s\S]{0,500}?)\\end\{[pb]?matrix\}/g, plainMatrix)
      .replaceAll(/^\\[([]|\\[)\]]$/g, "")
      .replaceAll(/\\mathbb ?(?:\{R\}|R)/g, "ℝ")
      // In R\{0}, the backslash is a sign of its own.
      .replaceAll(/(?<=[Rℝ)[\]] ?)\\(?= ?[([]| ?\{(?![^}]{0,200}\\\}))/g, "∖")
      .replaceAll(/\\(?:mathrm|mathit)\{([^{}]{0,40})\}/g, "$1")
      .replaceAll(/\\(?:text|operatorname)\{([^{}]{0,40})\}/g, " $1 ")
      .replaceAll("\\left|", "\\lvert ")
      .replaceAll("\\right|", "\\rvert ")
      // Without braces, an argument of TeX is one character.
      .replaceAll(/\\[dt]?frac ?(\w) ?(\w?)/g, (_, one, two) => `\\frac{${one}}${two && `{${two}}`}`)
      .replaceAll(/\\([a-zA-Z]{1,20}) ?/g, plainCommand)
      .replaceAll(/\^(?:\{([°']{1,3})\}|([°']))/g, "$1$2")
      .replaceAll(/\\([{}%$])/g, "$1")
      .replaceAll(/\\[,;:! ]/g, " ")
      .replaceAll("{,}", ",")
  );
}

function withoutUnicode(text: string): string {
  const marked = text
    .replaceAll(/(?<![\p{L}\d)])³√/gu, "∛")
    .replaceAll(/[⁽⁾⁺⁻⁰¹²³⁴-⁹ⁿⁱˣʸᵃ-ᵛ]{1,20}/g, (raised) => `^(${raised.normalize("NFKC")})`)
    .replaceAll(/[₀-₉ₐ-ₜᵢ-ᵥ]{1,20}/g, "_{$&}")
    .replaceAll(/[¼-¾⅐-⅞]/g, (fraction) => ` frac{${fraction.normalize("NFKC").replace("⁄", "}{")}}`)
    .replaceAll(/[º˚]/g, "°")
    .replaceAll("′", "'")
    .replaceAll("∆", "Δ")
    .replaceAll("√", " sqrt ")
    .replaceAll("∛", " cbrt ");
  // Unicode's normal form would make it the letter R.
  return marked.split("ℝ").map(plainDigits).join("ℝ").replaceAll(raisedComma, ".");
}

/** `[1 2; 3 4]`, as in MATLAB. */
function matrixWithSpaces(whole: string, inner: string): string {
  const rows = inner.split(";").map((row) => row.trim().split(" "));
  const hasEntries = (row: string[]) =>
    row.length > 1 && row.every((entry) => /^(?!0\d)-?[\d.,/]*\d$/.test(entry));
  return rows.length > 1 && rows.every(hasEntries)
    ? `[${rows.map((row) => `[${row.join("; ")}]`).join("; ")}]`
    : whole;
}

/** Throws `Unclear` for a command that we don't know. */
export function plainSpelling(typed: string): string {
  const text = withoutUnicode(withoutTex(typed.trim()))
    // Removes currency signs, TeX's dollar signs, a leading equals sign and a final period.
    .replaceAll(/(?<=^-?|= ?)\p{Sc}{1,2}|\p{Sc}{1,2}$|^=|(?<!\.)\.$/gu, "")
    .replaceAll(
      /(?<=∈ ?|\bin )I?R\b|\bI?R(?= ?(?:∖|- ?\{[^{]|- ?[([][-\d. ]{1,9}[,;][-\d. ]{1,9}[)\]]$))/g,
      "ℝ",
    )
    .replace(/ℝ ?-/, "ℝ∖")
    // German schools write a point as P(1|2).
    .replace(
      /^[A-Z]?[ =]{0,3}\(((?:[-\d.,/ ]{0,20}\d ?\|){1,2}[-\d.,/ ]{1,20})\)$/,
      (_, inner: string) => `⟨${inner.replaceAll("|", "; ")}⟩`,
    )
    // The set of all x with a condition says the same as that condition.
    .replace(/\{ ?[a-z] ?(?:(?:∈|in) ?ℝ ?)?[|:](?=[^|]{0,99}[<>≤≥≠=])/, "{")
    .replaceAll(/\b(?:square root of|wurzel aus|ra[ií]z (?:cuadrada )?de|racine de)\b/gi, "sqrt")
    .replaceAll(/(?<=[\p{L}\d)])\.(?=[\p{L}(])(?!e-?\d)/gu, "*")
    .replaceAll(/[a-z]{3,9}/g, (typed) => greekVariants.get(typed) ?? typed)
    // The name of a plane or a curve: "E: x + y = 1".
    .replace(/^\p{L}{1,3}\d?: (?=[^=]{1,200}=)/u, "")
    .replaceAll(/\barc (?=sin|sen|cos|tan|tg)/g, "arc")
    // Only a space between two results: x=1 y=2.
    .replaceAll(/(?<==[^=]{0,40}[\d)%]) (?:e )?(?=\p{L}_?\d?\*? ?=)/gu, "; ")
    .replace(/[([]([-\d.,/ ;]{7,200})[)\]]$/, matrixWithSpaces)
    .trim();
  return phrases.get(text.toLowerCase()) ?? text;
}
