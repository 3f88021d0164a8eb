/** Files, links, scripts and commands in the documents exist. */
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { createRegistry } from "#kernel/run/registry.ts";
import { sliceFolders } from "./slice-folders.ts";

const root = resolve(import.meta.dirname, "../..");
/** READMEs next to the code. They name files relative to their folder. */
const besideCode = [
  "src/kernel",
  "src/kernel/jobs",
  "src/kernel/rooms",
  "src/raft",
  "src/engines",
  "src/engines/peer",
  ...sliceFolders.map(({ folder }) => `src/slices/${folder}`),
];
const documents = [
  "README.md",
  "ARCHITECTURE.md",
  "CHANGELOG.md",
  "CODE_OF_CONDUCT.md",
  "CONTRIBUTING.md",
  "SECURITY.md",
  "THIRD-PARTY-NOTICES.md",
  ...readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".md"))
    .map((file) => `docs/${file}`),
  ...besideCode.map((folder) => `${folder}/README.md`),
].map((file) => ({ file, text: readFileSync(join(root, file), "utf8") }));

function wrongIn(find: RegExp, isRight: (found: string, file: string) => boolean): string[] {
  return documents.flatMap(({ file, text }) =>
    [...text.matchAll(find)]
      .map((match) => match[1] ?? "")
      .filter((found) => !isRight(found, file))
      .map((found) => `${file}: ${found}`),
  );
}

test("files that are named exist", () => {
  const wrong = wrongIn(/`((?:src|web|test|bench|docs|proto)\/[\w./-]+)`/g, (path) =>
    existsSync(join(root, path)),
  );
  assert.deepEqual(wrong, []);
});

test("files that a README beside the code names are there", () => {
  // A path from its own folder or the root. A bare name can also be a story in testdata, or a file that other slices
  // have too (`api.ts`).
  const isThere = (path: string, folder: string) =>
    [folder, ".", `${folder}/testdata`, ...besideCode].some((from) => existsSync(join(root, from, path)));
  const wrong = wrongIn(
    /`([\w-]+(?:\/[\w-]+)*\.(?:test\.)?(?:ts|txt))`/g,
    (path, file) => !besideCode.includes(dirname(file)) || isThere(path, dirname(file)),
  );
  assert.deepEqual(wrong, []);
});

test("each slice's README names its tables", () => {
  const wrong = sliceFolders.flatMap(({ folder, slice }) => {
    const text = documents.find(({ file }) => file === `src/slices/${folder}/README.md`)?.text ?? "";
    return Object.keys(slice?.tables ?? {})
      .filter((table) => !text.includes(`\`${table}\``))
      .map((table) => `${folder}: ${table}`);
  });
  assert.deepEqual(wrong, [], "Say in the README what the table is for.");
});

test("ARCHITECTURE.md lists every slice", () => {
  const text = readFileSync(join(root, "ARCHITECTURE.md"), "utf8");
  const missing = sliceFolders.filter(({ folder }) => !text.includes(`| \`${folder}\` |`));
  const rows = missing.map(({ folder, slice }) => `| \`${folder}\` | ${slice?.summary} |`);
  assert.equal(rows.length, 0, `Add this under "The slices":\n${rows.join("\n")}`);
});

test("links between documents lead somewhere", () => {
  const wrong = wrongIn(/\]\((?!https?:)([^)#]+)/g, (path, file) =>
    existsSync(join(root, dirname(file), path)),
  );
  assert.deepEqual(wrong, []);
});

test("scripts that are named can be run", () => {
  const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
    scripts: Record<string, string>;
  };
  assert.deepEqual(
    wrongIn(/npm run ([a-z]+(?::[a-z]+)?)/g, (script) => script in scripts),
    [],
  );
});

test("no guide runs our name with npx, which would fetch a stranger's package outside a clone", () => {
  assert.deepEqual(
    wrongIn(/(npx (?:--\S+ )*lyceum)/g, () => false),
    [],
  );
});

test("commands of the command line that are shown exist", () => {
  const known = new Set(createRegistry(slices).operations.map(({ cliCommand }) => cliCommand.join(" ")));
  const isSlice = new Set(slices.map(({ name }) => name as string));
  const wrong = wrongIn(
    /lyceum ([a-z-]+ [a-z]+(?:-[a-z]+)+)/g,
    (words) => !isSlice.has(words.split(" ")[0] ?? "") || known.has(words),
  );
  assert.deepEqual(wrong, []);
});

test("the unit file may open every port that the page on clusters has a node listen on", () => {
  const page = documents.find(({ file }) => file === "docs/operate/cluster.md")?.text ?? "";
  const begun = page.replaceAll("\\\n", " ").match(/^lyceum cluster (init|join) .*$/gm) ?? [];
  assert.equal(begun.length, 2);
  const unit = readFileSync(join(root, "deploy/systemd/lyceum.service"), "utf8");
  for (const command of begun) {
    const address = /--node-url (\S+)/.exec(command)?.[1] ?? "";
    const port = /--http-port (\d+)/.exec(command)?.[1] ?? "8080";
    // An address without a port uses the default of its scheme.
    assert.equal(port, new URL(address).port || "443", command);
    assert.ok(Number(port) >= 1024 || /^AmbientCapabilities=CAP_NET_BIND_SERVICE$/m.test(unit));
  }
});
