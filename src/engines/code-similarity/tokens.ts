/**
 * Reduces code to what stays the same when a copy is disguised: keywords and symbols. Names, strings, comments and layout don't
 * count.
 */
import { createRequire } from "node:module";
import { TokenHash } from "@dodona/dolos-core";
import type { HLJSApi, LanguageFn } from "highlight.js";
import { Parser } from "htmlparser2";
import type { Source } from "./sources.ts";

const require = createRequire(import.meta.url);
const highlighter: HLJSApi = require("highlight.js/lib/core");
const hasher = new TokenHash();

/** All files of a submission as one row of tokens. The arrays have one entry for each. */
export interface Program {
  /** Equal for tokens of the same kind. */
  readonly kinds: Uint32Array;
  /** The index of its source. */
  readonly files: Uint16Array;
  /** From 1. */
  readonly lines: Uint32Array;
}

interface Token {
  readonly kind: string;
  readonly line: number;
}

/** Skips the sources whose text is among `unchanged`, and stops after `tokensMax`. */
export function programOf(sources: readonly Source[], unchanged: ReadonlySet<string>, tokensMax: number) {
  const all: (Token & { file: number })[] = [];
  for (const [file, source] of sources.entries())
    if (all.length <= tokensMax && !unchanged.has(source.text))
      for (const token of tokensOf(source)) all.push({ ...token, file });
  const kept = all.slice(0, tokensMax);
  const program: Program = {
    kinds: Uint32Array.from(kept, ({ kind }) => hasher.hashToken(kind)),
    files: Uint16Array.from(kept, ({ file }) => file),
    lines: Uint32Array.from(kept, ({ line }) => line),
  };
  return { program, isCut: kept.length < all.length };
}

/** A word or number, a line break, or one sign. Semicolons and braces are often optional, so they are layout. */
const piece = /[\p{L}\p{N}_$]+|\n|[^\s;{}]/gu;
const word = /^[\p{L}\p{N}_$]/u;
const docstringStart = /^\s{0,80}(?:"""|''')/;
/** Whatever is inside these scopes of highlight.js is one token, or none for a comment. */
const wholeScopes = ["comment", "string", "regexp", "number"];

function tokensOf({ language, text }: Source): Token[] {
  if (!highlighter.getLanguage(language))
    highlighter.registerLanguage(language, require(`highlight.js/lib/languages/${language}`) as LanguageFn);
  const tokens: Token[] = [];
  const lines = text.split("\n");
  const scopes: string[] = [];
  let line = 1;
  /** The index of the whole scope that is open. */
  let wholeAt: number | null = null;
  /** Whether a whole scope has begun, and has no token yet. */
  let isOpening = false;
  /** The last token, if it is the name of a built-in function. */
  let builtIn = "";

  function take(part: string): void {
    const [scope = "", called] = [scopes[wholeAt ?? scopes.length - 1], builtIn];
    builtIn = "";
    if (wholeAt !== null) return;
    // Variables are often called `sum` or `list`, so such a name only counts in a call.
    if (part === "(" && called !== "") tokens.splice(-1, 1, { kind: called, line });
    if (scope === "built_in") builtIn = part;
    const isName = word.test(part) && scope !== "keyword" && scope !== "literal";
    tokens.push({ kind: isName ? "name" : part.toLowerCase(), line });
  }

  new Parser({
    onopentag(_name, { class: names = "" }) {
      const scope = names.replace("hljs-", "").split(" ")[0] ?? "";
      if (wholeAt === null && wholeScopes.includes(scope)) [wholeAt, isOpening] = [scopes.length, true];
      scopes.push(scope);
    },
    onclosetag() {
      scopes.pop();
      if (wholeAt === scopes.length) wholeAt = null;
    },
    ontext(part) {
      if (isOpening) {
        const kind = scopes[wholeAt ?? 0] ?? "";
        const isDocstring = tokens.at(-1)?.line !== line && docstringStart.test(lines[line - 1] ?? "");
        if (kind !== "comment" && !isDocstring) tokens.push({ kind, line });
        isOpening = false;
      }
      for (const [found] of part.matchAll(piece))
        if (found === "\n") line++;
        else take(found);
    },
  }).end(highlighter.highlight(text, { language }).value);
  return tokens;
}
