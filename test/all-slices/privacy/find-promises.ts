/** Finds the sentences that promise who sees something, in the app's texts, the API's descriptions and the guides. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The repository's folder. */
export const root = join(import.meta.dirname, "../../..");

const forms = [
  /\bonly (?!sees?\b|reads?\b|be\b|if\b|counts\b|what\b)[^.,:;]{1,60}\b(sees?|reads?)\b/,
  /\b(visible|shown) only to\b|\bonly (visible|shown) to\b|\bonly for (you|staff|instructors)\b/,
  /\b(no one|nobody)( else)?( can)? (sees?|reads?|learns?|knows?)\b/,
  /\bnever (sees?|learns?)\b|\bsees? no names\b|\bhidden from\b|^names are hidden\b/,
  /\b(instructors|graders|classmates|admins|observers|staff) (can't|don't) (see|read)\b|\bdon't see why\b/,
  /\b(is|are|stays?) (anonymous|private)\b|\b(share|post|ask|answer)\b[^.]{0,30}\banonymously\b/,
  /\b(everything|all (the|your) data)\b[^.]{0,30}\b(keeps|stores|has) about\b/,
];

const read = (...patterns: string[]) =>
  globSync(patterns, { cwd: root })
    .filter((path) => !path.endsWith(".test.ts"))
    .sort()
    .map((path) => ({ path, text: readFileSync(join(root, path), "utf8") }));

const promisesIn = (text: string) =>
  text
    .split(/(?<=\.)\s+|\n\n|\n- |\|/)
    .map((sentence) => sentence.replaceAll(/\s+/g, " ").trim())
    .filter((sentence) => forms.some((form) => form.test(sentence.toLowerCase())));

/** Each as `place: sentence`. A text of the app counts once for each page that uses it, because it's about other data there. */
export function findPromises(): string[] {
  const pages = read("web/src/**/*.tsx");
  const inApp = read("web/src/**/en/*.json", "web/src/**/en.json").flatMap(({ path, text }) =>
    Object.entries<string>(JSON.parse(text)).flatMap(([key, value]) =>
      promisesIn(value).flatMap((sentence) => {
        const users = pages.filter((page) => page.text.includes(`"${key}"`));
        return (users.length > 0 ? users : [{ path }]).map((user) => `${user.path}: ${sentence}`);
      }),
    ),
  );
  const inApi = read("src/slices/**/*.ts").flatMap(({ path, text }) =>
    [...text.matchAll(/(?:description|summary):\s*["`](.*)["`]/g)].map((match) => ({
      path,
      text: match[1] ?? "",
    })),
  );
  const guides = read("docs/{learn,teach}/*.md", "docs/operate/{ferpa,people,privacy,tutor-rules}.md");
  const others = [...inApi, ...guides].flatMap(({ path, text }) =>
    promisesIn(text).map((sentence) => `${path}: ${sentence}`),
  );
  return [...new Set([...inApp, ...others])];
}
