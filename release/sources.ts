/**
 * Turns the server's TypeScript into JavaScript, because Node doesn't strip types under `node_modules`. Each file keeps
 * its path and its line numbers, so a stack trace from a school points at the right line of the source.
 */
import { existsSync, globSync, statSync } from "node:fs";
import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { stripTypeScriptTypes } from "node:module";
import { dirname, join, posix } from "node:path";

/** A path to a TypeScript file: in an import, or of a thread or process that is started. */
const sourcePath = /"((?:\.{1,2}\/|#)[\w./-]+)\.ts"/g;
/** What only tests and contributors read. */
const notAssets = ["**/*.ts", "**/README.md", "**/testdata/**", "**/testing/**"];

/** Writes `entry` and every file that it leads to into `out`, so tests stay behind. Returns their paths. */
export async function compileSources(root: string, entry: string, out: string): Promise<string[]> {
  // A set's iterator also visits what is added on the way.
  const files = new Set([entry]);
  for (const file of files) {
    const source = await readFile(join(root, file), "utf8");
    const code = (file.endsWith(".ts") ? stripTypeScriptTypes(source) : source).replaceAll(
      sourcePath,
      (whole, stem: string) => {
        const target = stem.startsWith("#")
          ? `src/${stem.slice(1)}.ts`
          : posix.join(file, "..", `${stem}.ts`);
        if (!existsSync(join(root, target))) return whole;
        files.add(target);
        return `"${stem}.js"`;
      },
    );
    const written = join(out, file.replace(/\.ts$/, ".js"));
    await mkdir(dirname(written), { recursive: true });
    await writeFile(written, code.replaceAll(/^ +$/gm, ""), { mode: statSync(join(root, file)).mode });
  }
  return [...files];
}

/** Copies the files next to the server's code that aren't code: prompts, examples, the demo school's content. */
export async function copyAssets(root: string, out: string): Promise<void> {
  for (const file of globSync("src/**/*.*", { cwd: root, exclude: notAssets }))
    if (statSync(join(root, file)).isFile()) await cp(join(root, file), join(out, file));
}
