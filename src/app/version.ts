/** Which Lyceum this is: the number of the release, and a fingerprint that tells builds with one number apart. */
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../..");
const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  readonly version: string;
  /** Only a release stores its fingerprint, because it comes without the sources to compute it from. */
  readonly fingerprint?: string;
};
const programFiles = ["package.json", "package-lock.json"];
const programFolders = ["bin", "deploy/systemd", "proto", "release", "src", "web"];
const notProgram = /^(\..*|dist|node_modules|test|testdata|testing|README\.md|.*\.test\.tsx?)$/;
let fingerprint = manifest.fingerprint;

/** The number of the release, such as `1.2.0`. It names packages and the API. */
export const version = manifest.version;

/** What admins see and nodes compare, such as `1.2.0+3f9c2a7b41d0`. In a clone, the first call reads all sources. */
export function buildVersion(): string {
  fingerprint ??= fingerprintOf(root);
  return `${version}+${fingerprint}`;
}

/** Hashes the program in a clone. The commit wouldn't do: it misses local changes, and an image is built without git. */
export function fingerprintOf(clone: string): string {
  const exists = (path: string) => existsSync(join(clone, path));
  const filesIn = (folder: string): string[] =>
    readdirSync(join(clone, folder), { withFileTypes: true })
      .filter(({ name }) => !notProgram.test(name))
      .flatMap((entry) => {
        const path = `${folder}/${entry.name}`;
        return entry.isDirectory() ? filesIn(path) : [path];
      });
  const files = [...programFiles.filter(exists), ...programFolders.filter(exists).flatMap(filesIn)];
  const hash = createHash("sha256");
  // Code is read as text, which saves thousands of buffers at each start.
  for (const file of files.sort()) {
    const path = `${clone}/${file}`;
    hash
      .update(`\0${file}\0`)
      .update(/\.(tsx?|json)$/.test(file) ? readFileSync(path, "utf8") : readFileSync(path));
  }
  return hash.digest("hex").slice(0, 12);
}
