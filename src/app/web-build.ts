/**
 * Builds the web app at the end of `npm ci`, and when its sources have changed for `npm start` and the tests. A school
 * in production serves the existing build, because its user can't write to the program's folder. The build is created
 * in another folder, compressed, and then moved into place.
 */
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { createReadStream, createWriteStream, existsSync, globSync, readFileSync } from "node:fs";
import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join, relative, resolve } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { constants, createBrotliCompress, createGzip } from "node:zlib";

const root = resolve(import.meta.dirname, "../..");
const web = join(root, "web");
const dist = join(web, "dist");
const stampName = ".built-from";
/** The files outside `web` that pages may import: all of `src/shared`, and the parts of `src/base` that they need. */
export const sharedWithWeb = globSync(["src/shared/**/*.ts", "src/base/{batches,folding,time-units}.ts"], {
  cwd: root,
  exclude: ["**/*.test.ts", "**/schema.ts"],
}).map((file) => file.replaceAll("\\", "/"));
/** What the build uses in addition to `web`. */
const alsoInputs = ["package-lock.json", ...sharedWithWeb];
const compressible = /\.(js|mjs|css|html|svg|json|webmanifest|wasm|txt|map)$/;
/** Files below this size aren't compressed, because that would save nothing on the network. */
const compressBytesMin = 1_024;

/** The build failed. The bundler has already printed the error. */
export class WebBuildFailed extends Error {
  override readonly name = "WebBuildFailed";
}

/** The web app isn't built. */
export class WebNotBuilt extends Error {
  override readonly name = "WebNotBuilt";
}

/** Returns the folder of the app from the installation. Writes nothing. */
export async function installedWeb(warn: (line: string) => void): Promise<string> {
  const remedy = `Run "npm run build" in ${root} as the user who installed it.`;
  if (!existsSync(join(dist, "index.html"))) throw new WebNotBuilt(`The web app is not built. ${remedy}`);
  if (!(await isCurrent())) warn(`The web app is older than its source code. ${remedy}`);
  return dist;
}

/** Returns the folder of the built app. Builds it first if its sources have changed. */
export async function builtWeb(progress: (line: string) => void): Promise<string> {
  if (await isCurrent()) return dist;
  progress("Building the web app (once after each change)…");
  const { stamp, calls } = await readInputs();
  const aside = join(root, ".cache", `web-${process.pid}`);
  const callsFile = `${aside}.json`;
  try {
    await mkdir(join(root, ".cache"), { recursive: true });
    await writeFile(callsFile, calls);
    await runVite(aside, callsFile);
    await compressAll(aside);
    await writeFile(join(aside, stampName), stamp);
    await rm(dist, { recursive: true, force: true });
    await rename(aside, dist);
  } finally {
    await rm(callsFile, { force: true });
    await rm(aside, { recursive: true, force: true });
  }
  return dist;
}

/** A release can come without the sources. Then the existing build is used. */
async function isCurrent(): Promise<boolean> {
  if (!existsSync(join(web, "index.html"))) return existsSync(join(dist, "index.html"));
  const builtFrom = await readFile(join(dist, stampName), "utf8").catch(() => null);
  return builtFrom === (await readInputs()).stamp;
}

/**
 * Returns a hash of the build's inputs (the stamp). It covers the rules that pages take from schemas, so other changes to the
 * server need no new build.
 */
async function readInputs(): Promise<{ readonly stamp: string; readonly calls: string }> {
  // It loads all slices, which not every user of this file needs.
  const { filledCalls } = await import("./input-rules.ts");
  const filled = [];
  const hash = createHash("sha256");
  const files = (await filesUnder(web)).filter(
    (file) => !/^(dist|test|node_modules)\//.test(relative(web, file)),
  );
  for (const file of [...files, ...alsoInputs.map((name) => join(root, name))].sort()) {
    // Thousands of small files, before each start: waiting for each in turn takes several times as long.
    const content = readFileSync(file);
    hash.update(relative(root, file)).update("\0").update(content).update("\0");
    if (file.endsWith(".test.ts") || !content.includes("/form-for.ts")) continue;
    filled.push(...filledCalls(content.toString()));
  }
  const calls = JSON.stringify(filled);
  return { stamp: hash.update(calls).digest("hex"), calls };
}

async function filesUnder(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
}

/** A separate process, so that the server doesn't keep the bundler's memory. */
function runVite(outDir: string, callsFile: string): Promise<void> {
  const vite = join(root, "node_modules", "vite", "bin", "vite.js");
  const words = [vite, "build", web, "--outDir", outDir, "--emptyOutDir", "--logLevel", "warn"];
  return new Promise((done, fail) => {
    const env = { ...process.env, FILLED_CALLS_FILE: callsFile };
    const child = spawn(process.execPath, words, { cwd: root, env, stdio: ["ignore", "inherit", "inherit"] });
    child.on("error", fail);
    child.on("exit", (code) =>
      code === 0
        ? done()
        : fail(
            new WebBuildFailed(`Couldn't build the web app (vite ended with ${code}). See the output above.`),
          ),
    );
  });
}

async function compressAll(folder: string): Promise<void> {
  const files = (await filesUnder(folder)).filter((file) => compressible.test(file));
  await Readable.from(files).forEach(compress, { concurrency: availableParallelism() });
}

async function compress(file: string): Promise<void> {
  const { size } = await stat(file);
  if (size < compressBytesMin) return;
  // Quality 9 takes seven times as long, for files that are less than 1% smaller.
  const brotli = createBrotliCompress({
    params: { [constants.BROTLI_PARAM_QUALITY]: 7, [constants.BROTLI_PARAM_SIZE_HINT]: size },
  });
  await pipeline(createReadStream(file), brotli, createWriteStream(`${file}.br`));
  await pipeline(createReadStream(file), createGzip({ level: 9 }), createWriteStream(`${file}.gz`));
}

if (import.meta.main) await builtWeb((line) => void process.stdout.write(`${line}\n`));
