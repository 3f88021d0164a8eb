/** Raised text and symbol fonts as Unicode characters. The readers of PDF and Office files use them too. */

const lookup = (from: string, to: string) => new Map([...from].map((each, at) => [each, [...to][at]]));
const forms = {
  sup: lookup("0123456789+-−–=()abcdefghijklmnoprstuvwxyz", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁼⁽⁾ᵃᵇᶜᵈᵉᶠᵍʰⁱʲᵏˡᵐⁿᵒᵖʳˢᵗᵘᵛʷˣʸᶻ"),
  sub: lookup("0123456789+-−–=()aehijklmnoprstuvx", "₀₁₂₃₄₅₆₇₈₉₊₋₋₋₌₍₎ₐₑₕᵢⱼₖₗₘₙₒₚᵣₛₜᵤᵥₓ"),
};

export type Script = keyof typeof forms;
export const scriptSigns = { sup: "^", sub: "_" };

/** A text in raised or lowered characters, with the spaces around it. Null if Unicode lacks one of them. */
export function inScript(script: Script, text: string): string | null {
  const inner = text.trim();
  // These characters already look raised, so they stay as they are.
  if (/^(?:[®™©°′″'’†‡∗]|\\?\*)*$/.test(inner)) return text;
  const characters = [...inner.replaceAll(/ ?([+−=]) ?/g, "$1")].map((each) => forms[script].get(each));
  return characters.includes(undefined) ? null : text.replace(inner, characters.join(""));
}

/**
 * Returns a function that says what a text shows in a font such as Symbol or Wingdings, where `m` is drawn as `μ`. Office
 * moves those characters to U+F020 to U+F0FF. `codePoint` is that of the library dingbat-to-unicode.
 */
export function symbolReader(codePoint: (typeface: string, code: number) => { string: string } | undefined) {
  return (font: string, text: string): string => {
    const name = /^(?:symbol(?=mt$|$)|webdings|wingdings(?: ?[23])?)/i.exec(font)?.[0];
    if (name === undefined) return text;
    const typeface = name.replace(/ ?(\d)/, " $1");
    return text.replace(/[!-\xff\uf020-\uf0ff]/g, (character) => {
      const shown = codePoint(typeface, character.charCodeAt(0) & 0xff)?.string;
      return shown ?? character;
    });
  };
}

/** Whether the name of a font says that it's for code. */
export function isMonospaceFont(name: string): boolean {
  return /mono(?!type)|courier|consolas|menlo|monaco|lucida console|source code|cmtt|sftt/i.test(name);
}
