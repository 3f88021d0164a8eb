/** Markdown as people read it on our pages, without a full parser. `markdown-tokens.test.ts` compares the two. */

/** `$$…$$`, or `$…$` by Pandoc's rule, which leaves "$5 and $10" alone. */
export const formulaPattern = /\$\$[^$`]+\$\$|\$(?![\s$])[^$`\n]+(?<![\s\\])\$(?![\w$])/;

/** A formula as our pages find it. Language models and people who know Moodle also write `\(…\)` and `\[…\]`. */
export const anyFormulaPattern = new RegExp(
  `${formulaPattern.source}|${/\\\(.{1,500}?\\\)|\\\[\s[\s\S]{1,2000}?\s\\\]/.source}`,
);

const operand = String.raw`\p{sc=Latin}\p{sc=Greek}\p{N}`;

/** Stars and underscores that start no emphasis here, unlike in CommonMark: `2*3*4`, `COUNT(*)`, `__init__` and `____`. */
export const literalMarksPattern = new RegExp(
  [
    String.raw`(?<=[${operand})\]])(?!\*\*\p{L}{2,40}\*\*)\*{1,2}(?=[${operand}(])`,
    String.raw`\*(?=\))`,
    String.raw`__[^\W_]\w{0,80}?__(?!\w)`,
    String.raw`_{3,200}(?![\p{L}\p{N}_])`,
  ].join("|"),
  "u",
);

/** What follows the `>` of a quotation. `>=`, `>5` and `>>>` aren't quotations. */
export const quotedPattern = /[ \t]{1,8}\S|\p{L}/u;

/** Where marks mean nothing: fenced code, after a backslash, in a code span, in a formula. */
const literal = new RegExp(
  [
    /^[ \t]{0,3}(`{3,40}(?!.*`)|~{3,40}).*([\s\S]*?)(?:^[ \t]{0,3}\1.*|(?![\s\S]))/,
    /\\([!-/:-@[-`{-~])/,
    /(?<!`)(?<ticks>`+)([^`]+)\k<ticks>(?!`)/,
    formulaPattern,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gm",
);
const marks = "*_[]#>";
/** Unicode keeps the code points from here for a program's own use. They replace literal marks. */
const firstStandIn = 0xfdd0;

/** `a[0](x)` is a call, not a link. */
const link = /(?:!|(?<![\w\])]))\[([^[\]]*)\]\((?:[^()\s]|\([^()\s]*\))*\)|\[([^[\]]*)\]\(https?:[^()\s]*\)/g;
const quoteMark = new RegExp(String.raw`^[ \t]{0,3}(?:>(?=${quotedPattern.source}) ?){1,12}`, "u");
const opens = String.raw`(?!${literalMarksPattern.source})(?!(?<=[\p{L}\p{N}])\*+[^\p{L}\p{N}*])`;
const stars = (count: number, inside: string) =>
  new RegExp(String.raw`(?=\*)(?<!\*)${opens}\*{${count}}(?![\s*])(${inside})(?<!\s)\*{${count}}`, "gu");
const italic = stars(1, "[^*]+");
/** Italics come twice, because they can be inside or around bold text. */
const emphases = [italic, stars(3, "[^*]+"), stars(2, String.raw`[^*]+(?:\*[^*]+)*`), italic];
const underscores = new RegExp(
  String.raw`(?=_)(?<![\p{L}\p{N}_])${opens}(_{1,3})(?![\s_])([^_]+(?:(?<=[\p{L}\p{N}])_(?=[\p{L}\p{N}])[^_]+)*)(?<!\s)\1(?![\p{L}\p{N}_])`,
  "gu",
);

/**
 * Markdown without formatting, link addresses and code fences: for cards, lists and search. Each expression stops at
 * the next mark of its kind, so that a text full of marks takes no longer than others.
 */
export function plainText(markdown: string): string {
  return outsideLiterals(markdown, (text) => withoutInlineMarks(withoutBlockMarks(text)));
}

/** The same for a part of a line, such as a title, a table cell or a term. There, `> 5` and `# of legs` are just text. */
export function plainInlineText(markdown: string): string {
  return outsideLiterals(markdown, withoutInlineMarks);
}

/** A Markdown file without its `<!-- comments -->`, which its author's editor hides. Those in code stay. */
export function withoutComments(markdown: string): string {
  const parts = new RegExp(String.raw`${literal.source}|^(?: {4}|\t).*|<!--[\s\S]*?(?:-->|(?![\s\S]))`, "gm");
  return markdown.replace(parts, (part) => (part.startsWith("<!--") && part.endsWith("-->") ? "" : part));
}

function outsideLiterals(markdown: string, change: (text: string) => string): string {
  const masked = markdown.replace(
    literal,
    (formula, _fence, code?: string, escaped?: string, _ticks?: string, span?: string) =>
      (code ?? escaped ?? span ?? formula).replace(/[*_[\]#>]/g, (mark) =>
        String.fromCharCode(firstStandIn + marks.indexOf(mark)),
      ),
  );
  return change(masked).replace(/[\ufdd0-\ufdd5]/g, (standIn) =>
    marks.charAt(standIn.charCodeAt(0) - firstStandIn),
  );
}

function withoutBlockMarks(text: string): string {
  let isInQuote = false;
  const lines = text.split("\n").map((line) => {
    const unquoted = isInQuote && line.trim() === ">" ? "" : line.replace(quoteMark, "");
    isInQuote = unquoted !== line;
    return unquoted.replace(/^[ \t]{0,3}#{1,6}[ \t]+(?=\S)/, "");
  });
  return lines.join("\n");
}

function withoutInlineMarks(text: string): string {
  const paragraphs = text.replace(link, "$1$2").split("\n\n");
  return paragraphs
    .map((paragraph) =>
      emphases.reduce((rest, emphasis) => rest.replace(emphasis, "$1"), paragraph).replace(underscores, "$2"),
    )
    .join("\n\n");
}
