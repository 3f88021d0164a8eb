/** Turns Markdown into the editor's nodes. It uses the tokens that our pages render, so both always agree. */
import type { Token, Tokens } from "marked";
import type { Mark, Node } from "prosemirror-model";
import { type MarkdownToken, safeAddress, tokensOf } from "../../markdown/markdown-tokens.ts";
import { schema, wordJoiner } from "./schema.ts";

const { nodes, marks } = schema;

/** The blocks of a text, or null if the editor has no nodes for a part of it. */
export function readBlocks(markdown: string): Node[] | null {
  try {
    return blocks(tokensOf(markdown));
  } catch (error) {
    // ProseMirror's error for content that doesn't fit the schema.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

function blocks(tokens: readonly Token[]): Node[] {
  return (tokens as MarkdownToken[]).flatMap((token, at) => {
    const before = tokens[at - 1];
    switch (token.type) {
      case "space":
      case "def":
      case "checkbox":
        return [];
      case "section":
      case "heading":
        return nodes.heading.createChecked({ level: token.depth }, inline(token.tokens));
      case "paragraph":
      case "text":
        return paragraph([...(before?.type === "checkbox" ? [before] : []), ...(token.tokens ?? [token])]);
      case "blockquote":
        return nodes.quote.createChecked(null, blocks(token.tokens));
      case "list":
        return list(token);
      case "code":
        return nodes.codeBlock.create(
          { language: /^[\w+#-]*/.exec(token.lang ?? "")?.[0] },
          token.text === "" ? null : schema.text(token.text),
        );
      case "table":
        return table(token);
      case "hr":
        return nodes.rule.create();
      default:
        throw new RangeError(`The editor has no block for ${token.type}.`);
    }
  });
}

function paragraph(tokens: readonly Token[]): Node {
  return nodes.paragraph.create(null, inline(tokens));
}

function list({ ordered, start, loose, items }: Tokens.List): Node {
  return (ordered ? nodes.numberedList : nodes.bulletList).createChecked(
    { start, isLoose: loose },
    items.map(({ text, tokens }) =>
      nodes.listItem.createChecked(null, text.trim() === "" ? paragraph([]) : blocks(tokens)),
    ),
  );
}

function table({ header, rows }: Tokens.Table): Node {
  const cell = ({ header, align, tokens }: Tokens.TableCell) =>
    (header ? nodes.table_header : nodes.table_cell).create({ align }, paragraph(tokens));
  return nodes.table.create(
    null,
    [header, ...rows].map((row) => nodes.table_row.create(null, row.map(cell))),
  );
}

function inline(tokens: readonly Token[], around: readonly Mark[] = []): Node[] {
  return (tokens as MarkdownToken[]).flatMap((token) => {
    switch (token.type) {
      case "strong":
      case "em":
      case "del":
        return inline(token.tokens, marks[token.type].create().addToSet(around));
      case "codespan":
        return textNodes(token.text, marks.code.create().addToSet(around));
      case "link": {
        // A bare address becomes a link again whenever it's shown.
        if (!safeAddress.test(token.href) || !/^[[<]/.test(token.raw)) return textNodes(token.raw, around);
        const link = marks.link.create({ href: token.href, title: token.title ?? null });
        return inline(token.tokens, link.addToSet(around));
      }
      case "image":
        return nodes.image.create({ address: token.href, alt: token.text }, null, around);
      case "formula":
        return nodes.formula.create({ tex: token.tex, isBlock: token.isBlock }, null, around);
      case "br":
        return nodes.lineBreak.create();
      case "text":
      case "escape":
        return textNodes(token.text.replaceAll(/\n[ \t]+/g, "\n"), around);
      default:
        return textNodes(token.raw, around);
    }
  });
}

/** Plain text, with its line breaks. */
export function textNodes(text: string, around: readonly Mark[] = []): Node[] {
  return text
    .replaceAll(wordJoiner, "")
    .split(/(\n)/)
    .filter((part) => part !== "")
    .map((part) => (part === "\n" ? nodes.lineBreak.create() : schema.text(part, around)));
}
