/** Writes the HTML of a document with everything escaped, and cleans it with a list of allowed elements. */
import sanitizeHtml from "sanitize-html";
import { escaped } from "#shared/html/tree.ts";

/** Maximum size of all images of a document. After that, their descriptions appear instead. */
export const imageBytesMax = 16 * 1024 ** 2;
/** Maximum size of the HTML. Readers download larger documents instead. */
export const htmlBytesMax = 32 * 1024 ** 2;
const imageTypes = ["image/png", "image/jpeg", "image/gif", "image/webp"];
/** Elements of web pages that start a new line. */
const paragraphLike = [
  "div",
  "section",
  "article",
  "header",
  "footer",
  "dt",
  "dd",
  "figcaption",
  "summary",
  "caption",
  "aside",
];

export function element(name: string, inner: string): string {
  return inner === "" ? "" : `<${name}>${inner}</${name}>`;
}

/** Wraps text in the elements that are true, the first one innermost. */
export function withLooks(html: string, looks: Readonly<Record<string, boolean>>): string {
  return Object.entries(looks).reduce((inner, [name, isOn]) => (isOn ? element(name, inner) : inner), html);
}

/** A cell that may reach over several rows or columns. */
export function tableCell(
  inner: string,
  { rows, columns }: Readonly<Record<"rows" | "columns", number>>,
): string {
  return `<td${rows > 1 ? ` rowspan="${rows}"` : ""}${columns > 1 ? ` colspan="${columns}"` : ""}>${inner}</td>`;
}

/** Writes the images of one document into its HTML, as long as they fit. */
export function imageWriter(): (
  image: { readonly mediaType: string; readonly bytes: Buffer } | null,
  alt: string,
) => string {
  let left = imageBytesMax;
  return (image, alt) => {
    if (image === null || !imageTypes.includes(image.mediaType) || image.bytes.length > left)
      return alt === "" ? "" : `<em>${escaped(alt)}</em>`;
    left -= image.bytes.length;
    return `<img src="data:${image.mediaType};base64,${image.bytes.toString("base64")}" alt="${escaped(alt)}" />`;
  };
}

/** The media type of an image, by the extension of its part. */
export function imageTypeOf(partName: string): string {
  const ending = /\.(\w+)$/.exec(partName)?.[1]?.toLowerCase() ?? "";
  return `image/${ending === "jpg" ? "jpeg" : ending}`;
}

/** Whether browsers can show the image in this part. */
export function isShownImage(partName: string): boolean {
  return imageTypes.includes(imageTypeOf(partName));
}

/** Elements of formulas: those of MathML Core that draw text. None that link or contain other languages. */
export const mathElements: readonly string[] = [
  ...["math", "mrow", "mi", "mn", "mo", "mtext", "mfrac", "msqrt", "mroot"],
  ...["msub", "msup", "msubsup", "munder", "mover", "munderover", "mmultiscripts", "mprescripts"],
  ...["mtable", "mtr", "mtd"],
];

/** Removes everything that could run, load or look like a part of Lyceum. */
export function cleaned(html: string): string {
  return sanitizeHtml(html, {
    allowedTags: [
      ...["h1", "h2", "h3", "h4", "h5", "h6", "p", "br", "hr", "blockquote", "pre", "code"],
      ...["strong", "em", "u", "s", "sub", "sup", "a", "ul", "ol", "li", "img"],
      ...["table", "thead", "tbody", "tr", "th", "td"],
      ...mathElements,
    ],
    allowedAttributes: {
      math: [{ name: "display", values: ["block"] }, "alttext", "data-tex"],
      mi: [{ name: "mathvariant", values: ["normal"] }],
      mo: ["stretchy", "movablelimits"].map((name) => ({ name, values: ["true", "false"] })),
      mfrac: [{ name: "linethickness", values: ["0"] }],
      mover: [{ name: "accent", values: ["true"] }],
      a: ["href", "id"],
      li: ["id", "data-label"],
      pre: ["data-language"],
      ol: ["start"],
      sup: ["id"],
      img: ["src", "alt"],
      td: ["colspan", "rowspan"],
      th: ["colspan", "rowspan"],
    },
    allowedSchemes: ["http", "https", "mailto"],
    allowedSchemesByTag: { img: ["data"] },
    allowProtocolRelative: false,
    // Other images, and those from elsewhere, don't belong to the document.
    exclusiveFilter: ({ tag, attribs }) =>
      tag === "img" && !imageTypes.some((type) => attribs.src?.startsWith(`data:${type};base64,`)),
    nonTextTags: [
      "script",
      "style",
      "textarea",
      "option",
      "xmp",
      "title",
      "nav",
      "template",
      "svg",
      "annotation",
      "rt",
      "rp",
    ],
    transformTags: {
      ...Object.fromEntries(paragraphLike.map((name) => [name, "p"])),
      b: "strong",
      i: "em",
      del: "s",
      strike: "s",
      // Ids inside the document get a prefix, so that they can't match ids of the page.
      "*": (tagName, attribs) => {
        const { id, ...rest } = attribs;
        return { tagName, attribs: id?.startsWith(idPrefix) ? attribs : rest };
      },
    },
  });
}

/** The prefix of ids inside a document. */
export const idPrefix = "document-";
