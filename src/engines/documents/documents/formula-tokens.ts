/** Splits the text of a formula into identifiers, numbers and operators of MathML. */
import { escaped } from "#shared/html/tree.ts";
import { attributeOf, childOf, type Xml } from "./xml.ts";

const plain = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
/** Browsers can only show these as special characters. */
const alphabets = new Map([
  ["double-struck", [..."𝔸𝔹ℂ𝔻𝔼𝔽𝔾ℍ𝕀𝕁𝕂𝕃𝕄ℕ𝕆ℙℚℝ𝕊𝕋𝕌𝕍𝕎𝕏𝕐ℤ𝕒𝕓𝕔𝕕𝕖𝕗𝕘𝕙𝕚𝕛𝕜𝕝𝕞𝕟𝕠𝕡𝕢𝕣𝕤𝕥𝕦𝕧𝕨𝕩𝕪𝕫"]],
  ["script", [..."𝒜ℬ𝒞𝒟ℰℱ𝒢ℋℐ𝒥𝒦ℒℳ𝒩𝒪𝒫𝒬ℛ𝒮𝒯𝒰𝒱𝒲𝒳𝒴𝒵𝒶𝒷𝒸𝒹ℯ𝒻ℊ𝒽𝒾𝒿𝓀𝓁𝓂𝓃ℴ𝓅𝓆𝓇𝓈𝓉𝓊𝓋𝓌𝓍𝓎𝓏"]],
  ["fraktur", [..."𝔄𝔅ℭ𝔇𝔈𝔉𝔊ℌℑ𝔍𝔎𝔏𝔐𝔑𝔒𝔓𝔔ℜ𝔖𝔗𝔘𝔙𝔚𝔛𝔜ℨ𝔞𝔟𝔠𝔡𝔢𝔣𝔤𝔥𝔦𝔧𝔨𝔩𝔪𝔫𝔬𝔭𝔮𝔯𝔰𝔱𝔲𝔳𝔴𝔵𝔶𝔷"]],
  ["b", [..."𝐀𝐁𝐂𝐃𝐄𝐅𝐆𝐇𝐈𝐉𝐊𝐋𝐌𝐍𝐎𝐏𝐐𝐑𝐒𝐓𝐔𝐕𝐖𝐗𝐘𝐙𝐚𝐛𝐜𝐝𝐞𝐟𝐠𝐡𝐢𝐣𝐤𝐥𝐦𝐧𝐨𝐩𝐪𝐫𝐬𝐭𝐮𝐯𝐰𝐱𝐲𝐳"]],
  ["bi", [..."𝑨𝑩𝑪𝑫𝑬𝑭𝑮𝑯𝑰𝑱𝑲𝑳𝑴𝑵𝑶𝑷𝑸𝑹𝑺𝑻𝑼𝑽𝑾𝑿𝒀𝒁𝒂𝒃𝒄𝒅𝒆𝒇𝒈𝒉𝒊𝒋𝒌𝒍𝒎𝒏𝒐𝒑𝒒𝒓𝒔𝒕𝒖𝒗𝒘𝒙𝒚𝒛"]],
]);
const token =
  /(?<number>\d+(?:[.,]\d+)*)|(?<letters>[\p{L}\p{M}]+)|(?<gap>\s+)|(?<operator>[^\s\p{L}\p{M}\d])/gu;

/** Replaces letters of mathematical alphabets with normal ones: PowerPoint writes 𝑥 for x. */
export function typedLetters(text: string): string {
  return text.replaceAll(/[\u{1d400}-\u{1d7ff}\u2102-\u2134]/gu, (letter) => letter.normalize("NFKC"));
}

/** The run's text as MathML. `properties` are its `m:rPr`. */
export function tokensOf(text: string, properties: Xml | undefined): string {
  const given = (name: string) => {
    const property = properties === undefined ? undefined : childOf(properties, name);
    return property === undefined ? null : attributeOf(property, "val");
  };
  const isWords = !["0", "off", "false", null].includes(given("nor"));
  // Spaces at the ends of an element would be dropped.
  if (isWords) return `<mtext>${escaped(text.replaceAll(/\s/g, "\u00a0"))}</mtext>`;
  const style = given("sty");
  const alphabet = alphabets.get(given("scr") ?? "") ?? alphabets.get(style ?? "");
  let mathml = "";
  for (const { 0: found, index, groups } of text.matchAll(token)) {
    if (groups?.number !== undefined) mathml += `<mn>${found}</mn>`;
    else if (groups?.letters !== undefined) mathml += identifiers(found, style === "p", alphabet);
    else if (groups?.operator !== undefined) mathml += `<mo>${found === "-" ? "−" : escaped(found)}</mo>`;
    // Operators have their own space. Between words, keep the author's.
    else if (
      /[\p{L}\p{N}]$/u.test(text.slice(0, index).slice(-2)) &&
      /^\s+[\p{L}\p{N}]/u.test(text.slice(index))
    )
      mathml += "<mtext>\u00a0</mtext>";
  }
  return mathml;
}

function identifiers(letters: string, isUpright: boolean, alphabet: readonly string[] | undefined): string {
  // Several letters in one element are a name, such as sin, and upright.
  if (isUpright && alphabet === undefined)
    return /^\p{L}$/u.test(letters) ? `<mi mathvariant="normal">${letters}</mi>` : `<mi>${letters}</mi>`;
  return (letters.match(/\p{L}\p{M}*|\p{M}+/gu) ?? [])
    .map((letter) => `<mi>${alphabet?.[plain.indexOf(letter)] ?? letter}</mi>`)
    .join("");
}
