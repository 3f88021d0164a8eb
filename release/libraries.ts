/**
 * The libraries of a release. They are bundled, so a school runs exactly the versions that were tested. It also keeps out
 * what we replace with the packages in `tools/empty`: npm would fetch a gigabyte for GPUs.
 * Only native code is left for npm to install, because it differs by system.
 */
import { cpSync, existsSync } from "node:fs";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isForRelease } from "./unused-files.ts";

type Versions = Readonly<Record<string, string>>;

/** The part of an entry in `package-lock.json` that we read. */
export interface LockEntry {
  readonly version?: string;
  readonly license?: string;
  readonly link?: boolean;
  readonly os?: string | readonly string[];
  readonly cpu?: string | readonly string[];
  readonly dependencies?: Versions;
  readonly optionalDependencies?: Versions;
  readonly peerDependencies?: Versions;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
}

export interface Library {
  /** Such as `node_modules/a/node_modules/b`. */
  readonly path: string;
  readonly name: string;
  readonly version: string;
  readonly license: string;
  readonly isNative: boolean;
}

/** Builds for processors that Lyceum doesn't support. */
const otherProcessors = ["@node-llama-cpp/linux-riscv64"];
/** Licenses that let us distribute a library with Lyceum, as SPDX identifiers. */
const allowedLicenses =
  /^(0BSD|Apache-2\.0|BlueOak-1\.0\.0|BSD(-[23]-Clause)?|ISC|PSF-2\.0|MIT(-0)?|MPL-2\.0|OFL-1\.1|Unlicense|Zlib)$/;
/** The LGPL lets us use libvips and libheif, because they stay unchanged packages that a school can replace. */
const replaceable = /^(@img\/sharp-|libheif-js$)/;
/** Packages that only name their license in their README. */
const undeclaredLicenses: Versions = { "combine-errors": "MIT" };

/** Everything that the project's `dependencies` need at run time, from the packages of a lock file. */
export function productionLibraries(packages: Readonly<Record<string, LockEntry>>): Library[] {
  const found = new Map<string, Library>();
  const visit = (from: string, entry: LockEntry): void => {
    const peers = Object.keys(entry.peerDependencies ?? {}).filter(
      (name) => entry.peerDependenciesMeta?.[name]?.optional !== true,
    );
    for (const name of [...Object.keys({ ...entry.dependencies, ...entry.optionalDependencies }), ...peers]) {
      const path = resolveInLock(packages, from, name);
      const used = path === null ? undefined : packages[path];
      if (path === null || used === undefined || found.has(path)) continue;
      if (used.link === true || otherProcessors.includes(name)) continue;
      // A fallback for systems without native code, which npm never installs.
      if (used.cpu?.includes("wasm32") || name.endsWith("-wasm32")) continue;
      const { version = "", license = undeclaredLicenses[name] ?? "no license" } = used;
      found.set(path, { path, name, version, license, isNative: used.os !== undefined });
      visit(path, used);
    }
  };
  visit("", packages[""] ?? {});
  return [...found.values()].sort((one, other) => one.path.localeCompare(other.path));
}

/** Whether an SPDX expression such as `(MIT OR GPL-3.0-or-later)` lets us distribute the library. */
export function isAllowed(license: string, name = ""): boolean {
  const choices = license.replaceAll(/[()]/g, "").split(" OR ");
  const fits = (each: string) =>
    allowedLicenses.test(each) || (each.startsWith("LGPL-3.0") && replaceable.test(name));
  return choices.some((choice) => choice.split(" AND ").every(fits));
}

/** Looks for a package as Node does: in the nearest `node_modules` that has it. */
function resolveInLock(
  packages: Readonly<Record<string, LockEntry>>,
  from: string,
  name: string,
): string | null {
  const path = `${from === "" ? "" : `${from}/`}node_modules/${name}`;
  if (path in packages) return path;
  if (from === "") return null;
  return resolveInLock(packages, from.slice(0, Math.max(0, from.lastIndexOf("/node_modules/"))), name);
}

/** Copies a library from the installed project into the release. `bundled` has the names of all that are. */
export async function bundle(
  root: string,
  { path }: Library,
  bundled: ReadonlySet<string>,
  out: string,
): Promise<void> {
  const isUsed = (file: string) => file !== join(root, path, "node_modules") && isForRelease(file);
  cpSync(join(root, path), join(out, path), { recursive: true, filter: isUsed });
  const manifestPath = join(out, path, "package.json");
  // Installing a release runs no one's scripts. The release lists the native packages itself.
  const manifest = JSON.parse(await readFile(manifestPath, "utf8")) as Record<string, unknown>;
  // npm would download a library again if the links to its commands are missing.
  const { scripts: _scripts, bin: _bin, optionalDependencies: optional = {}, ...rest } = manifest;
  const optionalDependencies = Object.fromEntries(
    Object.entries(optional as Versions).filter(([name]) => bundled.has(name)),
  );
  await writeFile(manifestPath, JSON.stringify({ ...rest, optionalDependencies }, null, 2));
}

/** The licenses of these libraries as Markdown, each with its full text if the package has one. */
export async function noticesOf(root: string, libraries: readonly Library[]): Promise<string> {
  const sections: string[] = [];
  for (const { path, name, version, license } of libraries) {
    const files = existsSync(join(root, path))
      ? await readdir(join(root, path), { withFileTypes: true })
      : [];
    const texts = files
      .filter((file) => file.isFile() && /^(licen[cs]e|copying|notice)/i.test(file.name))
      .map((file) => readFile(join(root, path, file.name), "utf8"));
    const quoted = (await Promise.all(texts)).map((text) => `\n\n\`\`\`\`text\n${text.trim()}\n\`\`\`\``);
    sections.push(`## ${name} ${version} (${license})${quoted.join("")}`);
  }
  return `# Libraries of the server\n\n${sections.join("\n\n")}\n`;
}
