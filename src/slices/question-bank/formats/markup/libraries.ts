/**
 * Large libraries, loaded when they're first used. The server's own process writes the text formats, which need none of
 * them, and loading them would hold it up for a quarter of a second.
 */
import { createRequire } from "node:module";
import type Temml from "temml";
import type Turndown from "turndown";
import { escapeMarkdown } from "./markdown.ts";

const require = createRequire(import.meta.url);

export const temml = (): typeof Temml => require("temml");

let converter: Turndown | undefined;

/** Set up for our Markdown. */
export function turndown(): Turndown {
  if (converter !== undefined) return converter;
  const Converter: typeof Turndown = require("turndown");
  converter = new Converter({
    headingStyle: "atx",
    codeBlockStyle: "fenced",
    bulletListMarker: "-",
    emDelimiter: "*",
  });
  converter.escape = escapeMarkdown;
  return converter.addRule("struck", {
    filter: (node) => node.nodeName === "S",
    replacement: (text) => `~~${text}~~`,
  });
}
