/** Large files of libraries that Lyceum never loads. They are more than a quarter of `node_modules`. */
import { readdir, rm } from "node:fs/promises";
import { join, sep } from "node:path";

const neverLoaded = [
  /\.([cm]?js|d\.[cm]?ts)\.map$/,
  // The source of llama.cpp, for building it.
  /\/node-llama-cpp\/llama\/gitRelease\.bundle$/,
  // Its sources, and its builds for browsers.
  /\/@cantoo\/pdf-lib\/(dist|src|ts3\.4)$/,
  // The same programs in one file each, for browsers.
  /\/tesseract\.js-core\/.*\.wasm\.js$/,
  /\/@tesseract\.js-data\/\w+\/4\.0\.0$/,
];
/** The server loads the build of pdf.js in `legacy`. */
const onlyForBuilding = [/\.d\.[cm]?ts$/, /\/pdfjs-dist\/(build|web)$/];

const isAmong = (patterns: readonly RegExp[], path: string) =>
  patterns.some((pattern) => pattern.test(path.replaceAll(sep, "/")));

export const isForRelease = (path: string) => !isAmong(neverLoaded, path) && !isAmong(onlyForBuilding, path);

/** The tests then also notice if one of these files is needed after all, before a release lacks it. */
export async function deleteUnusedFiles(folder: string): Promise<void> {
  const deletions = (await readdir(folder, { withFileTypes: true })).map(async (entry) => {
    const path = join(folder, entry.name);
    if (isAmong(neverLoaded, path)) await rm(path, { recursive: true });
    else if (entry.isDirectory()) await deleteUnusedFiles(path);
  });
  await Promise.all(deletions);
}
