/** What signing in and playing a game load: small enough for a slow phone. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { builtWeb } from "../../src/app/web-build.ts";
import { appIcons } from "../src/ui/app-icons.ts";

/** The gzipped size of the files of these kinds that a page names, and of what they import before anything runs. */
async function loadedBytes(page: string, extensions: readonly string[]): Promise<number> {
  const root = await builtWeb(() => {});
  const html = await readFile(join(root, page), "utf8");
  const loaded = new Set<string>();
  const toLoad = [...html.matchAll(/(?:src|href)="\/(assets\/[^"]+)"/g)]
    .map((match) => match[1] ?? "")
    .filter((path) => extensions.some((extension) => path.endsWith(extension)));
  let bytes = 0;
  for (let path = toLoad.pop(); path !== undefined; path = toLoad.pop()) {
    if (loaded.has(path)) continue;
    loaded.add(path);
    const code = await readFile(join(root, path), "utf8");
    bytes += gzipSync(code).length;
    for (const [, name] of code.matchAll(/(?:import|from)\s*["']\.\/([^"']+\.js)["']/g))
      toLoad.push(`assets/${name}`);
  }
  return bytes;
}

test("signing in loads at most 112 kB of JavaScript, gzipped, all in all", async () => {
  const bytes = await loadedBytes("sign-in.html", [".js"]);
  assert(bytes > 60_000, "React is in there, so the count is of the real files");
  assert(bytes <= 112_000, `signing in loads ${bytes} bytes of JavaScript`);
});

test("the sign-in page and what it loads later use none of the app's icons", async () => {
  const files = new Set([join(import.meta.dirname, "../src/features/identity/sessions/sign-in-entry.tsx")]);
  const used = new Set<string>();
  for (const file of files) {
    const source = (await readFile(file, "utf8")).replaceAll(/^import type [^;]+;/gm, "");
    for (const [, path = ""] of source.matchAll(/(?:from |import\(?) ?"(\.[^"]+\.tsx?)"/g))
      files.add(join(dirname(file), path));
    for (const [, name = ""] of source.matchAll(/(?:icon|<Icon name)="(\w+)"/g)) used.add(name);
  }
  assert(used.has("copy"), "the search reaches the parts that load later");
  assert.deepEqual([...used.intersection(new Set(Object.keys(appIcons)))], []);
});

test("joining a game loads at most 50 kB of JavaScript and styles, gzipped", async (t) => {
  const bytes = await loadedBytes("play.html", [".js", ".css"]);
  t.diagnostic(`${bytes} bytes`);
  assert(bytes > 20_000, "the count is of the real files");
  assert(bytes <= 50_000, `joining a game loads ${bytes} bytes`);
});
