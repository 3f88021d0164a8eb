/** Where users read English: the texts of the app, of the server and of the documents. Comments are left to reviewers. */
import { globSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Phrase, phrases } from "./phrases.ts";

const root = resolve(import.meta.dirname, "../..");

export interface Text {
  /** The file, with the message's key or the line. */
  readonly place: string;
  readonly text: string;
}

/** What the web app says. */
export function appTexts(): Text[] {
  return filesOf("web/src/**/en/*.json").flatMap(({ file, source }) =>
    Object.entries(JSON.parse(source) as Record<string, string>).map(([key, text]) => ({
      place: `${file} ${key}`,
      text: text.replaceAll(/\{\{\w+\}\}/g, "…"),
    })),
  );
}

/** What the server and the command line say: strings of several words. */
export function serverTexts(): Text[] {
  return filesOf("src/{kernel,contributions,slices,api,app}/**/*.ts")
    .filter(({ file }) => !/\.test\.ts$|\/testing|\/testdata|(fixtures|migrations)\.ts$/.test(file))
    .flatMap(({ file, source }) =>
      [...withoutComments(source).matchAll(/"((?:[^"\\\n]|\\.)*)"|`((?:[^`\\]|\\.)*)`/g)].flatMap(
        ({ index, 1: quoted, 2: template }) => {
          const text = (quoted ?? template ?? "").replaceAll(/\$\{[^}]*\}/g, "…");
          return /\w \w+/.test(text) ? [{ place: `${file}:${lineOf(source, index)}`, text }] : [];
        },
      ),
    );
}

/** The paragraphs of the documents for users, without code. */
export function documentTexts(): Text[] {
  const files = [...filesOf("{README,CHANGELOG,SECURITY}.md"), ...filesOf("docs/{*,*/*}.md")];
  return (
    files
      .filter(({ file }) => !["docs/style.md", "docs/glossary.md"].includes(file))
      // These list the terms of other languages.
      .filter(({ file }) => !/^docs\/translating\/[a-z]{2}\.md$/.test(file))
      .flatMap(({ file, source }) => {
        const prose = source.replaceAll(/```[\s\S]*?```|`[^`\n]*`/g, (code) =>
          code.replaceAll(/[^\n]/g, " "),
        );
        return prose.split("\n").map((text, at) => ({ place: `${file}:${at + 1}`, text }));
      })
  );
}

/** The phrases that are in `texts`, each as a line that says what to write instead. */
export function phrasesIn(texts: readonly Text[], isApp: boolean): string[] {
  const wanted = phrases.filter((phrase: Phrase) => isApp || phrase.only !== "app");
  return texts.flatMap((text) => matches(wanted, text));
}

function matches(wanted: readonly Phrase[], { place, text }: Text): string[] {
  return wanted.flatMap(({ find, write }) => {
    const found = find.exec(text);
    return found === null ? [] : [`${place}: "${found[0]}" → ${write}`];
  });
}

function filesOf(pattern: string): { readonly file: string; readonly source: string }[] {
  return globSync(pattern, { cwd: root, exclude: ["**/node_modules/**"] })
    .sort()
    .map((file) => ({ file: file.replaceAll("\\", "/"), source: readFileSync(join(root, file), "utf8") }));
}

function withoutComments(source: string): string {
  return source.replaceAll(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, (comment) => comment.replaceAll(/[^\n]/g, " "));
}

function lineOf(source: string, index: number): number {
  return source.slice(0, index).split("\n").length;
}
