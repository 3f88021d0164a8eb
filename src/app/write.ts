/**
 * Writes the generated files (`npm run write`): the gRPC contract in `proto/`, the guides to settings and closed book, the
 * lists of contributions, routes and commands that change grades, and the vectors of the classifiers' examples.
 * With `--check`, it writes nothing and fails if a file is out of date. With `--release`, it also saves the contract as
 * `proto/released.binpb`. From then on, `buf breaking` refuses changes that would break its clients, except the
 * removals in `proto/removed.txt`, which a release empties.
 */

import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { buildContract, generatedFiles } from "#api/grpc/contract.ts";
import { readFieldNumbers } from "#api/grpc/field-numbers.ts";
import { createRegistry } from "#kernel/run/registry.ts";
import { closedBookPage } from "./closed-book-page.ts";
import { contributionsPage } from "./contributions-page.ts";
import { updateExampleVectors } from "./example-vectors.ts";
import { featureRoutesFile } from "./feature-routes.ts";
import { gradeCommandsFile } from "./grade-commands.ts";
import { settingsPage } from "./settings/settings-page.ts";
import { slices } from "./slices.ts";

const root = join(import.meta.dirname, "../..");
export const protoFolder = join(root, "proto");

/**
 * The path of buf's script, which is run with Node, because on Windows the command that npm installs for it can't be started as a
 * program.
 */
const buf = join(root, "node_modules/@bufbuild/buf/bin/buf");

/** The contract of the last release, compiled by `buf`. */
const releasedImage = join(protoFolder, "released.binpb");

const removedList = join(protoFolder, "removed.txt");

/** The contents of every generated file, by path. Null for files to delete. */
async function wantedFiles(): Promise<Map<string, string | null>> {
  const wanted = new Map<string, string | null>([
    ["docs/reference/settings.md", settingsPage()],
    ["docs/reference/closed-book.md", closedBookPage(slices)],
    ["docs/design/contributions.md", await contributionsPage(slices)],
    ["web/src/app/frame/feature-routes.ts", featureRoutesFile()],
    ["web/src/client/grade-commands.ts", gradeCommandsFile(slices)],
  ]);
  for (const [name, text] of generatedFiles(buildContract(createRegistry(slices), readFieldNumbers())))
    wanted.set(`proto/${name}`, text);
  for (const entry of readdirSync(protoFolder, { recursive: true, encoding: "utf8" })) {
    const path = `proto/${entry.replaceAll("\\", "/")}`;
    // The protocol between nodes is written by hand and not derived from operations.
    const isOurs = path.endsWith(".proto") && !path.startsWith("proto/lyceum/peer/");
    if (isOurs && !wanted.has(path)) wanted.set(path, null);
  }
  return wanted;
}

/** The paths of generated files that are out of date. */
export async function staleFiles(): Promise<string[]> {
  return [...(await wantedFiles())].filter(([path, text]) => textOf(path) !== text).map(([path]) => path);
}

async function write(): Promise<void> {
  for (const [path, text] of await wantedFiles()) {
    if (textOf(path) === text) continue;
    if (text === null) rmSync(join(root, path));
    else {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    process.stdout.write(`${text === null ? "removed" : "wrote"} ${path}\n`);
  }
}

function textOf(path: string): string | null {
  try {
    return readFileSync(join(root, path), "utf8");
  } catch {
    return null;
  }
}

if (import.meta.main) {
  if (process.argv.includes("--check")) {
    const stale = [...(await staleFiles()), ...(await updateExampleVectors({ isCheck: true }))];
    if (stale.length > 0) {
      process.stderr.write(
        `These generated files are stale; run npm run write:\n${stale.map((path) => `  ${path}\n`).join("")}`,
      );
      process.exitCode = 1;
    }
  } else {
    await write();
    for (const path of await updateExampleVectors({ isCheck: false }))
      process.stdout.write(`wrote ${path}\n`);
    if (process.argv.includes("--release")) {
      execFileSync(process.execPath, [buf, "build", protoFolder, "-o", releasedImage]);
      writeFileSync(removedList, readFileSync(removedList, "utf8").replaceAll(/^[^#].*\n/gm, ""));
    }
  }
}
