/** For tests and proofs of the editor's Markdown. */
import type { Token } from "marked";
import { type MarkdownToken, tokensOf } from "../../markdown/markdown-tokens.ts";
import { openMarkdown } from "./document.ts";
import { wordJoiner } from "./schema.ts";

/** The text as if every block had been edited. */
export function writtenAnew(markdown: string): string {
  return openMarkdown("").save(openMarkdown(markdown).doc);
}

/** What `Markdown` shows for a text, in a form to compare. It doesn't use the editor's own reading. */
export function rendered(markdown: string): string {
  return show(tokensOf(markdown))
    .replaceAll(wordJoiner, "")
    .replaceAll(/[ \u00a0](?=<\/(?:list_item|paragraph)>)/g, "")
    .replaceAll(/<(strong|em|del)><\/\1>|<\/(strong|em|del)>( ?)<\2>/g, "$3");
}

function show(tokens: readonly Token[] = []): string {
  return (tokens as MarkdownToken[]).map(showToken).join("");
}

function showToken(token: MarkdownToken): string {
  const tag = (name: string, inner: string, about = "") => `<${name}${about}>${inner}</${name}>`;
  switch (token.type) {
    case "space":
      return "";
    case "br":
      return "\n";
    case "section":
    case "heading":
      return tag(`h${token.depth}`, show(token.tokens));
    case "list":
      return tag("list", show(token.items), ` ${token.start}`);
    case "code":
      return tag("pre", token.text, ` ${token.lang ?? ""}`);
    case "codespan":
      return tag("code", token.text);
    case "table": {
      const rows = [token.header, ...token.rows].map((row) =>
        row.map((cell) => tag("td", show(cell.tokens))),
      );
      return tag("table", rows.join("\n"), token.align.join());
    }
    case "link":
    case "image":
      return tag(token.type, token.type === "link" ? show(token.tokens) : token.text, ` ${token.href}`);
    case "formula":
      return tag("math", token.tex.trim(), ` ${token.isBlock}`);
    case "text":
    case "escape":
      return "tokens" in token ? show(token.tokens) : token.text.replaceAll(/\n[ \t]+/g, "\n");
    case "hr":
      return "<hr>";
    default:
      return "tokens" in token ? tag(token.type, show(token.tokens)) : token.raw.trimEnd();
  }
}
