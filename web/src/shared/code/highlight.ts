/** Colors code with highlight.js. Import it with `import()`, so that only pages with code load the library. */
import core from "highlight.js/lib/core";
import bash from "highlight.js/lib/languages/bash";
import c from "highlight.js/lib/languages/c";
import cpp from "highlight.js/lib/languages/cpp";
import csharp from "highlight.js/lib/languages/csharp";
import css from "highlight.js/lib/languages/css";
import go from "highlight.js/lib/languages/go";
import java from "highlight.js/lib/languages/java";
import javascript from "highlight.js/lib/languages/javascript";
import json from "highlight.js/lib/languages/json";
import matlab from "highlight.js/lib/languages/matlab";
import python from "highlight.js/lib/languages/python";
import r from "highlight.js/lib/languages/r";
import rust from "highlight.js/lib/languages/rust";
import sql from "highlight.js/lib/languages/sql";
import typescript from "highlight.js/lib/languages/typescript";
import xml from "highlight.js/lib/languages/xml";
import "./code-colors.css";

const grammars = {
  bash,
  c,
  cpp,
  csharp,
  css,
  go,
  java,
  javascript,
  json,
  matlab,
  python,
  r,
  rust,
  sql,
  typescript,
  xml,
};
for (const [name, grammar] of Object.entries(grammars)) core.registerLanguage(name, grammar);

export const languageNames: Readonly<Record<keyof typeof grammars, string>> = {
  c: "C",
  csharp: "C#",
  cpp: "C++",
  css: "CSS",
  go: "Go",
  xml: "HTML, XML",
  java: "Java",
  javascript: "JavaScript",
  json: "JSON",
  matlab: "MATLAB",
  python: "Python",
  r: "R",
  rust: "Rust",
  bash: "Shell",
  sql: "SQL",
  typescript: "TypeScript",
};

export interface CodeSpan {
  readonly text: string;
  /** A scope of highlight.js, such as "keyword". Put it in the attribute `data-color`. */
  readonly color: string | null;
}

/** The only languages that are guessed, because a short example would match too many of the rarer ones. */
const guessed = ["python", "javascript", "java", "cpp", "sql"];
/** Some grammars are slow on long code, and anyone can post some. */
const charactersMax = 10_000;
const lineCharactersMax = 400;

const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', "#x27": "'" };

/** The whole code as spans. An empty language is guessed, and an unknown one has no colors. */
export function highlight(code: string, language: string): CodeSpan[] {
  const isLong =
    code.length > charactersMax || code.split("\n").some(({ length }) => length > lineCharactersMax);
  if (isLong || (language !== "" && !core.getLanguage(language))) return [{ text: code, color: null }];
  const { value: html } =
    language === "" ? core.highlightAuto(code, guessed) : core.highlight(code, { language });
  const spans: CodeSpan[] = [];
  const scopes: string[] = [];
  for (const [part, scope] of html.matchAll(
    /<span class="(?:hljs-)?([\w-]{1,40})[^<>]{0,80}>|<\/span>|[^<]+/g,
  )) {
    if (scope !== undefined) scopes.push(scope);
    else if (part === "</span>") scopes.pop();
    else {
      const text = part.replaceAll(/&(\w+|#x27);/g, (entity, name: string) => entities[name] ?? entity);
      spans.push({ text, color: scopes.at(-1) ?? null });
    }
  }
  return spans;
}
