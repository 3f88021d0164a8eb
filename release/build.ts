/**
 * `npm run release` makes `dist/lyceum-VERSION.tgz`: plain JavaScript with the pages already built, which npm installs
 * anywhere without running a script. `dist/package` has the same files unpacked. Needs `npm ci` and `tar`.
 */
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fingerprintOf, version } from "#app/version.ts";
import { builtWeb } from "#app/web-build.ts";
import { assert } from "#base/assert.ts";
import {
  bundle,
  isAllowed,
  type Library,
  type LockEntry,
  noticesOf,
  productionLibraries,
} from "./libraries.ts";
import { compileSources, copyAssets } from "./sources.ts";

const root = join(import.meta.dirname, "..");
/** What a release has in addition to the server's code and its libraries. */
const copied = [
  "ARCHITECTURE.md",
  "CHANGELOG.md",
  "CONTRIBUTING.md",
  "LICENSE",
  "README.md",
  "SECURITY.md",
  "THIRD-PARTY-NOTICES.md",
  "bin/compile-cache.js",
  "bin/lyceum.js",
  "bin/memory-settings.js",
  "bin/quick-imports.js",
  "bin/require-node.js",
  "bin/setup.js",
  "bin/stop-with-npm.js",
  "bin/stripped-sources.js",
  "deploy/systemd",
  "docs",
  "models",
  "proto",
  "web/dist",
];

type Manifest = Record<string, unknown> & {
  readonly dependencies: Readonly<Record<string, string>>;
};

/** Builds the release in `folder`, which is emptied first. Returns the path of the package. */
export async function buildRelease(folder: string, print: (line: string) => void): Promise<string> {
  await rm(folder, { recursive: true, force: true });
  await writePackage(join(folder, "package"), { bundlesNativeCode: false }, print);
  const name = `lyceum-${version}.tgz`;
  // Without this variable, the tar of macOS adds a file of attributes for each file.
  execFileSync("tar", ["-czf", name, "package"], {
    cwd: folder,
    env: { ...process.env, COPYFILE_DISABLE: "1" },
  });
  const bytes = await readFile(join(folder, name));
  await writeFile(join(folder, `${name}.sha256`), `${hash("sha256", bytes)}  ${name}\n`);
  print(`${Math.round(bytes.length / 1e6)} MB packed`);
  return join(folder, name);
}

/** Writes the files of the package. With `bundlesNativeCode`, it only works on systems like this one. */
export async function writePackage(
  out: string,
  { bundlesNativeCode }: { readonly bundlesNativeCode: boolean },
  print: (line: string) => void,
): Promise<void> {
  const readJson = async (name: string) => JSON.parse(await readFile(join(root, name), "utf8")) as unknown;
  const project = (await readJson("package.json")) as Manifest;
  const { packages } = (await readJson("package-lock.json")) as { packages: Record<string, LockEntry> };

  await builtWeb(print);
  const sources = await compileSources(root, "bin/start.js", out);
  await copyAssets(root, out);
  for (const path of copied) await cp(join(root, path), join(out, path), { recursive: true });

  const libraries = productionLibraries(packages);
  const refused = libraries.filter(({ license, name }) => !isAllowed(license, name));
  assert(
    refused.length === 0,
    `We may not distribute ${refused.map((each) => `${each.name} (${each.license})`).join(", ")}`,
  );
  const bundled = libraries.filter(
    ({ isNative, path }) => !isNative || (bundlesNativeCode && existsSync(join(root, path))),
  );
  const names = new Set(bundled.map(({ name }) => name));
  for (const library of bundled) await bundle(root, library, names, out);
  await writeFile(join(out, "licenses.md"), await noticesOf(root, libraries));
  const manifest = manifestOf(
    project,
    bundlesNativeCode ? libraries.filter(({ isNative }) => !isNative) : libraries,
  );
  await writeFile(join(out, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
  // For `npm install` in the unpacked package, which admins run as root.
  await writeFile(
    join(out, ".npmrc"),
    "ignore-scripts=true\naudit=false\nfund=false\nupdate-notifier=false\n",
  );
  print(`${sources.length} files of code and ${bundled.length} libraries`);
}

function manifestOf(project: Manifest, libraries: readonly Library[]): object {
  const { name, description, license, type, engines, bin, imports } = project;
  const versionsOf = (some: readonly Library[]) =>
    Object.fromEntries(some.map((each) => [each.name, each.version]));
  const direct = libraries.filter(
    ({ name, path }) => name in project.dependencies && path === `node_modules/${name}`,
  );
  return {
    name,
    version,
    fingerprint: fingerprintOf(root),
    description,
    license,
    type,
    engines,
    imports,
    bin,
    dependencies: versionsOf(direct),
    bundleDependencies: direct.map((each) => each.name),
    optionalDependencies: versionsOf(libraries.filter(({ isNative }) => isNative)),
  };
}

if (import.meta.main) console.log(await buildRelease(join(root, "dist"), console.log));
