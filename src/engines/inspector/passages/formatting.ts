/** Formatting that changes what a text says, written as characters, so that it survives in plain text. */
import { codePoint } from "dingbat-to-unicode";
import { between } from "./blocks.ts";

const lookup = (from: string, to: string) => new Map([...from].map((each, at) => [each, [...to][at]]));
const scripts = {
  sup: {
    sign: "^",
    forms: lookup("0123456789+-−–=()abcdefghijklmnoprstuvwxyz", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁼⁽⁾ᵃᵇᶜᵈᵉᶠᵍʰⁱʲᵏˡᵐⁿᵒᵖʳˢᵗᵘᵛʷˣʸᶻ"),
  },
  sub: {
    sign: "\\_",
    forms: lookup("0123456789+-−–=()aehijklmnoprstuvx", "₀₁₂₃₄₅₆₇₈₉₊₋₋₋₌₍₎ₐₑₕᵢⱼₖₗₘₙₒₚᵣₛₜᵤᵥₓ"),
  },
};

export type Script = keyof typeof scripts;

/** A superscript or subscript in Markdown: `10⁶` and `H₂O`, or `e^(iπ)` if Unicode has no such characters. */
export function asScript(script: Script, markdown: string): string {
  const inner = markdown.trim();
  // These are raised in any case.
  if (/^(?:[®™©°′″'’†‡∗]|\\\*)*$/.test(inner)) return markdown;
  const { sign, forms } = scripts[script];
  const characters = [...inner.replaceAll(/ ?([+−=]) ?/g, "$1")].map((each) => forms.get(each));
  const written = characters.includes(undefined) ? `${sign}(${inner})` : characters.join("");
  return markdown.replace(inner, () => written);
}

/** Marks each sentence, because a quotation may take only one of them. */
export function asStruck(markdown: string): string {
  return markdown
    .split(/(?<=[.!?]\s|[。！？])/)
    .map((sentence) => between("~~", sentence))
    .join("");
}

/**
 * What a text shows in a font such as Symbol or Wingdings, where `m` is drawn as `μ`. Office moves those characters to
 * U+F020 to U+F0FF. Text in other fonts stays as it is.
 */
export function inFont(font: string, text: string): string {
  const name = /^(?:symbol(?=mt$|$)|webdings|wingdings(?: ?[23])?)/i.exec(font)?.[0];
  if (name === undefined) return text;
  const typeface = name.replace(/ ?(\d)/, " $1");
  return text.replace(/[!-\xff\uf020-\uf0ff]/g, (character) => {
    const shown = codePoint(typeface, character.charCodeAt(0) & 0xff)?.string;
    return shown ?? character;
  });
}

/** Whether the name of a font says that it's for code. */
export function isMonospaceFont(name: string): boolean {
  return /mono(?!type)|courier|consolas|menlo|monaco|lucida console|source code|cmtt|sftt/i.test(name);
}
