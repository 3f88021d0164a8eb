/** Turns Markdown into XHTML that every version of QTI allows. */
import { Marked, Renderer } from "marked";
import { escaped, tag } from "#engines/xml/tags.ts";
import { markdownRules } from "#shared/text/markdown-rules.ts";
import { mathJaxOf, ownTexPattern, type Tex, texOf } from "./markdown.ts";

const formula = new RegExp(`^(?:${ownTexPattern.source})`);

/** Creates a converter. By default, formulas are written for MathJax. */
export function htmlWriter(
  addressOf: (imageId: string) => string,
  formulaOf: (formula: Tex) => string = (found) => escaped(mathJaxOf(found)),
): (markdown: string) => string {
  const marked = new Marked(markdownRules, {
    renderer: {
      br: () => "<br/>",
      hr: () => "<hr/>",
      checkbox: ({ raw }) => raw,
      text: (token) => ("tokens" in token && token.tokens ? false : escaped(token.text)),
      table(token) {
        const html = Renderer.prototype.table.call(this, token);
        // QTI requires a body.
        return token.rows.length > 0 ? html : html.replaceAll("thead>", "tbody>");
      },
      list(token) {
        // QTI has no `start`.
        return Renderer.prototype.list
          .call(this, token)
          .replace(/^<ol start="(\d+)"/, '<ol class="start-$1"');
      },
      del({ tokens }) {
        return tag("span", { class: "struck" }, this.parser.parseInline(tokens));
      },
      image: ({ href, text }) =>
        href.startsWith("image:")
          ? `<img src="${escaped(addressOf(href.slice(6)))}" alt="${escaped(text)}"/>`
          : escaped(text),
      link: ({ href, raw }) => (/^(https?|mailto):/i.test(href) ? false : escaped(raw)),
    },
    extensions: [
      {
        name: "formula",
        level: "inline",
        start: (source) => source.indexOf("$"),
        tokenizer(source) {
          const raw = formula.exec(source)?.[0];
          return raw === undefined ? undefined : { type: "formula", raw };
        },
        renderer: ({ raw }) => formulaOf(texOf(raw)),
      },
    ],
  });
  return (markdown) => marked.parse(markdown, { async: false }).trim();
}
