/** `$$…$$`, or `$…$` by Pandoc's rule, which leaves "$5 and $10" alone. */
export const formulaPattern = /\$\$[^$`]+\$\$|\$(?![\s$])[^$`\n]+(?<![\s\\])\$(?![\w$])/;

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

/**
 * Markdown as people read it, without formatting, link addresses and code fences: for cards, lists and search. Each
 * expression stops at the next mark of its kind, so that a text full of marks takes no longer than others.
 */
export function plainText(markdown: string): string {
  return markdown
    .replace(literal, (formula, _fence, code?: string, escaped?: string, _ticks?: string, span?: string) =>
      (code ?? escaped ?? span ?? formula).replace(/[*_[\]#>]/g, (mark) =>
        String.fromCharCode(firstStandIn + marks.indexOf(mark)),
      ),
    )
    .replace(/!?\[([^[\]]*)\]\((?:[^()\s]|\([^()\s]*\))*\)/g, "$1")
    .replace(/^[ \t]{0,3}(#{1,6}\s+|>\s?)/gm, "")
    .replace(/\*\*([^*]+(?:\*[^*]+)*)\*\*/g, "$1")
    .replace(/__([^_]+(?:_[^_]+)*)__/g, "$1")
    .replace(/(?<![\p{L}\p{N}])[*_]([^*_\s][^*_]*)[*_](?![\p{L}\p{N}])/gu, "$1")
    .replace(/[\ufdd0-\ufdd5]/g, (standIn) => marks.charAt(standIn.charCodeAt(0) - firstStandIn));
}
