import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { reachableFrom, root } from "../architecture/imports.ts";
import { proofFiles } from "../proofs/test-files/proof-files.ts";
import { testFiles } from "../runner/tiers.ts";
import { choiceFor, choicesFor, everything, isClusterProof } from "./choice.ts";
import { slowPhasesFor } from "./plan.ts";
import { copiesEveryTable, foldersOfProofs, platformInBrowser, reachedSlices } from "./subjects.ts";

/** All that runs for a change besides `check` and the fast tier: files of tests, and names of proofs. */
function chosenFor(...files: string[]): string[] {
  const { tests, proofs, simulator } = choiceFor(files, 0);
  return [...new Set([...Object.values(tests).flat(), ...proofs, ...(simulator ? ["simulator"] : [])])];
}

const pairs = "test/noninterference/noninterference.test.ts";
/** A changed file, some of what must run, and some of what must not. */
const table: Readonly<Record<string, { runs: readonly string[]; skips: readonly string[] }>> = {
  "src/slices/surveys/policy.ts": {
    runs: ["web/test/live-classes/participation.test.ts", "test/all-slices/person-merge.test.ts", pairs],
    skips: ["web/test/passkeys.test.ts", "src/slices/forum/operations.test.ts", "simulator", "cluster-join"],
  },
  // The forum uses moderation, and the gradebook doesn't.
  "src/slices/moderation/content.ts": {
    runs: ["src/slices/forum/operations.test.ts", "web/test/daily.test.ts"],
    skips: ["src/slices/grades/imports/grade-import.test.ts"],
  },
  "web/src/features/forum/routes.ts": {
    runs: ["web/test/discuss/forum.test.ts", "web/test/pages.test.ts"],
    skips: ["src/slices/forum/operations.test.ts", "web/test/integrations/admin.test.ts", pairs],
  },
  // One test only clicks through its pages, one only imports its helpers, and one reads its texts.
  "web/src/features/grades/routes.ts": { runs: ["web/test/course-life.test.ts"], skips: [pairs] },
  "src/slices/chat/slice.ts": { runs: ["test/all-slices/event-stream.test.ts"], skips: ["simulator"] },
  "web/src/features/access-explanations/en/access.json": {
    runs: ["test/all-slices/explain.test.ts"],
    skips: [pairs],
  },
  // The home page shows it.
  "web/src/features/calendar/coming-up.tsx": { runs: everything.tests.browser, skips: [pairs] },
  "web/src/features/calendar/event-dialog.tsx": {
    runs: ["web/test/daily.test.ts"],
    skips: ["web/test/integrations/admin.test.ts"],
  },
  "src/api/http/server.ts": { runs: everything.tests.browser, skips: ["simulator"] },
  "src/kernel/reads/dependencies.ts": { runs: ["read-cache", "live-reads"], skips: ["games"] },
  "web/src/ui/button.tsx": { runs: everything.tests.browser, skips: [pairs, "simulator"] },
  "src/shared/catalog.ts": { runs: everything.tests.browser, skips: ["simulator"] },
  "src/engines/sign-in/saml-thread.ts": {
    runs: ["src/slices/sso/sso.test.ts", "src/app/lifecycle/serve.test.ts"],
    skips: ["simulator", "cluster-nemesis"],
  },
  "src/raft/raft.ts": {
    runs: ["simulator", "cluster-nemesis", "store-crash", "web/test/cluster.test.ts"],
    skips: ["web/test/discuss/forum.test.ts"],
  },
  "src/kernel/run/call.ts": {
    runs: ["simulator", "cluster-nemesis", "web/test/live.test.ts", pairs],
    skips: [],
  },
  "src/engines/store/postgres/open.ts": { runs: ["simulator", ...everything.tests.postgres], skips: [] },
  "test/noninterference/secrets/work.ts": { runs: [pairs], skips: ["web/test/pages.test.ts", "simulator"] },
  "test/all-slices/matrix-school.ts": {
    runs: ["test/all-slices/guests.test.ts", "parity"],
    skips: ["simulator"],
  },
  // A program that a proof starts, and data that a test reads.
  "test/proofs/store/child.ts": { runs: ["store-crash"], skips: ["blobs-crash"] },
  "test/all-slices/testdata/who-reads-what.txt": {
    runs: ["test/all-slices/who-reads-what.test.ts"],
    skips: ["test/all-slices/guests.test.ts"],
  },
  "src/app/releases/testdata/a-new-release.zip": {
    runs: ["src/app/releases/upgrade.test.ts"],
    skips: [pairs],
  },
};

for (const [file, { runs, skips }] of Object.entries(table))
  test(`what a change in ${file} can break`, () => {
    const chosen = chosenFor(file);
    const known = [...Object.values(everything.tests).flat(), ...everything.proofs, "simulator"];
    assert.deepEqual(
      {
        missing: runs.filter((each) => !chosen.includes(each)),
        needless: skips.filter((each) => chosen.includes(each)),
        unknown: skips.filter((each) => !known.includes(each)),
      },
      { missing: [], needless: [], unknown: [] },
    );
  });

test("documents, translations and a single test choose next to nothing", () => {
  assert.deepEqual(chosenFor(), []);
  assert.deepEqual(
    chosenFor("Dockerfile", "deploy/compose/.env.example", "deploy/argocd/application.yaml"),
    [],
  );
  assert.deepEqual(
    chosenFor("docs/start.md", "CHANGELOG.md", "src/raft/README.md", "src/raft/raft.test.ts"),
    [],
  );
  assert.deepEqual(chosenFor("web/test/people.test.ts"), ["web/test/people.test.ts"]);
  assert.deepEqual(chosenFor("web/src/features/forum/de/pages.json", "src/app/translations/marks/de.json"), [
    "web/test/navigation/language.test.ts",
  ]);
});

test("a change in a slice's tables also moves and restores a school", () => {
  assert(!chosenFor("src/slices/surveys/create-survey.ts").includes("src/app/move/move.test.ts"));
  for (const test of copiesEveryTable) assert(chosenFor("src/slices/surveys/tables.ts").includes(test), test);
});

test("a change in the dependencies, in the runner or in an unknown place runs everything", () => {
  for (const file of [
    "package-lock.json",
    "bin/setup.js",
    ".ci/run",
    "test/runner/run.ts",
    "new/folder.ts",
    "src/.hidden",
  ])
    assert.deepEqual(choiceFor(["docs/start.md", file], 0), everything, file);
});

test("every proof has its turn, a few at a time, unless it's about the cluster", () => {
  const turns = Array.from(
    { length: 8 },
    (_, turn) => choiceFor(["src/slices/surveys/slice.ts"], turn).proofs,
  );
  assertEvery(turns, ({ length }) => length > 0 && length <= 2);
  assert.deepEqual(new Set(turns.flat()), new Set(everything.proofs.filter((name) => !isClusterProof(name))));
});

test("the simulator runs for all the code that it imports", () => {
  const files = [...reachableFrom(["sim/run.ts"])];
  assert(files.length > 10);
  // One file of each folder is enough.
  const samples = new Map(files.map((file) => [file.split("/", 3).join(), file])).values();
  assert.deepEqual([...samples.filter((file) => !choiceFor([file], 0).simulator)], []);
});

const commandsFor = (...files: string[]) =>
  slowPhasesFor(choicesFor(files, 0), { seed: 1, inPieces: true })
    .flat()
    .flatMap(({ steps }) => steps.map(({ command }) => command));

test("a tier that has nothing to run isn't started, because it would run all its tests", () => {
  assert.deepEqual(commandsFor("web/test/people.test.ts"), [
    "npm run test:all -- --tier browser web/test/people.test.ts",
  ]);
});

test("what is closest to the change runs first, and everything else once, in pieces", () => {
  const commands = commandsFor("package.json", "web/src/features/forum/routes.ts", "web/test/people.test.ts");
  const placeOf = (test: string) => commands.findIndex((command) => command.includes(test));
  assert.equal(commands[0], "npm run test:all -- --tier browser web/test/people.test.ts");
  assert(placeOf("web/test/discuss/forum.test.ts") < placeOf("src/slices/forum/operations.test.ts"));
  for (const [tier, tests] of Object.entries(everything.tests)) {
    const pieces = commands.flatMap((command) => command.split(`--tier ${tier} `)[1] ?? []);
    assert.deepEqual(pieces.flatMap((piece) => piece.split(" ")).sort(), tests.toSorted(), tier);
  }
  assert(commands.filter((command) => command.includes("--tier browser")).length > 3);
  assert.equal(commands.filter((command) => command.includes(" prove ")).length, everything.proofs.length);
});

test("the subjects name tests, proofs and slices that exist, so that a renaming can't turn one off", () => {
  const isFolder = (name: string) =>
    ["src/slices", "web/src/features"].some((parent) => existsSync(join(root, parent, name)));
  const unknown = [
    ...[...Object.keys(reachedSlices), ...platformInBrowser].filter((each) => testFiles([each]).length === 0),
    ...Object.keys(foldersOfProofs).filter((name) => !everything.proofs.includes(name)),
    ...Object.values(reachedSlices)
      .flat()
      .filter((name) => !isFolder(name)),
    ...Object.values(foldersOfProofs)
      .flat()
      .filter((folder) => !existsSync(join(root, folder))),
  ];
  assert.deepEqual(unknown, []);
});

test("every proof has a sample in CI, or runs every night", () => {
  const workflow = readFileSync(join(root, ".github/workflows/nightly.yml"), "utf8");
  const nightly = workflow.match(/(?<=- proofs: ).+/g)?.flatMap((line) => line.split(" ")) ?? [];
  assert.deepEqual(
    proofFiles.filter(({ name, hasSample }) => !hasSample && !nightly.includes(name)).map(({ name }) => name),
    [],
    "Add them to the matrix in .github/workflows/nightly.yml.",
  );
  assert.deepEqual(
    nightly.filter((name) => !proofFiles.some((proof) => proof.name === name)),
    [],
    "These proofs don't exist.",
  );
});
