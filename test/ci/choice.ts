/** What a change can break: from the files that changed to the slow tests, the simulator and the proofs that must run. */
import { posix } from "node:path";
import { proofFiles } from "../proofs/test-files/proof-files.ts";
import { selectionsByTier, type Tier, testFiles } from "../runner/tiers.ts";
import { copiesEveryTable, foldersOfProofs, isAbout, platformInBrowser } from "./subjects.ts";
import { folderIn, foldersUsing, isInFrame, isTestCode, slicesImporting, testCodeUsing } from "./usage.ts";

export type SlowTier = Exclude<Tier, "fast">;

/** What runs in addition to `npm run check` and `npm test`, which always do. */
export interface Choice {
  readonly tests: Readonly<Record<SlowTier, readonly string[]>>;
  /** The names of the proofs whose samples run. */
  readonly proofs: readonly string[];
  readonly simulator: boolean;
  readonly bench: boolean;
}

/** The parts of the repository. A file is in the first one that fits. One that fits none can break everything. */
export const areas = {
  /** Only `npm run check`, `npm test` and the nightly proofs read these. */
  documents: [
    "*.md",
    "**/README.md",
    "{docs,deploy,release,.github}/**{,/.*}",
    "{LICENSE,Dockerfile,.dockerignore,.gitignore,mkdocs.yml,biome.json,knip.jsonc}",
  ],
  translations: [
    "web/src/**/{ar,de,es,fr}/*.json",
    "src/engines/translations/catalogs/**",
    "src/app/translations/**",
  ],
  storage: [
    "src/{base,raft}/**",
    "src/engines/*",
    "src/engines/{store,peer,blobs,bus,encryption,telemetry}/**",
    "src/app/cluster/**",
    "proto/lyceum/peer/**",
  ],
  kernel: ["src/kernel/**"],
  slice: ["src/slices/*/**"],
  pages: ["web/src/features/*/**"],
  /** Generated from the slices. */
  contract: ["proto/**"],
  web: ["web/**"],
  server: ["src/**"],
} as const;
type Area = keyof typeof areas;

/** The proofs that kill nodes, cut them off or fill their disks. */
export const isClusterProof = (name: string) => /^(?:cluster|store|blobs)-/.test(name);
/** The server's code that any page can depend on: shared rules, what serves pages, the demo school and the build. */
const underEveryPage = /^src\/(?:shared\/|api\/http\/|app\/(?:demo\/|input-rules|web-build))/;
/** The code that starts the tests. The lists of tiers aren't, because they change with every new system test. */
const runsEveryTest = /^test\/(?:runner\/(?!tiers)[\w-]+|ci\/plan)\.ts$/;
const definesTables = /(?:tables|migrations)\.ts$|\/migrations\//;
const proofsPerTurn = 2;

const byTier = selectionsByTier(testFiles());
const sampledProofs = proofFiles.filter(({ hasSample }) => hasSample);

/** What `.ci/run --all` runs. */
export const everything: Choice = {
  tests: testsWhere(() => true),
  proofs: sampledProofs.map(({ name }) => name),
  simulator: true,
  bench: true,
};

/**
 * Chooses what these changed files can break. Paths are relative to the root, with forward slashes, and may be those of
 * deleted files. `turn` decides which of the remaining proofs run.
 */
export function choiceFor(changed: readonly string[], turn: number): Choice {
  if (changed.some(canBreakEverything)) return everything;
  const { testCode = [], product = [] } = Object.groupBy(changed, (file) =>
    isTestCode(file) ? "testCode" : "product",
  );
  const byArea = Map.groupBy(product, areaOf);
  const filesIn = (...wanted: Area[]) => wanted.flatMap((area) => byArea.get(area) ?? []);
  const has = (...wanted: Area[]) => filesIn(...wanted).length > 0;

  // The platform is all of the server's code that isn't a slice.
  const platform = filesIn("storage", "kernel", "server");
  const code = [...platform, ...filesIn("slice")];
  const changedSlices = filesIn("slice").map((file) => folderIn("src/slices", file));
  const slices = foldersUsing("src/slices", changedSlices).union(new Set(slicesImporting(platform)));
  const changedPages = filesIn("pages").map((file) => folderIn("web/src/features", file));
  const pages = foldersUsing("web/src/features", changedPages);
  const isFoundation = has("storage", "kernel");
  const withChangedCode = testCodeUsing(testCode);

  const canBreak: Record<SlowTier, (test: string) => boolean> = {
    postgres: (test) =>
      isFoundation ||
      (test.startsWith("src/slices/") ? slices.has(folderIn("src/slices", test)) : code.length > 0),
    noninterference: () => slices.size > 0 || has("kernel"),
    system: (test) =>
      platform.length > 0 ||
      isAbout(test, slices) ||
      (code.some((file) => definesTables.test(file)) && copiesEveryTable.includes(test)) ||
      (has("pages") && test === "test/all-slices/explain.test.ts") ||
      (has("contract") && test === "src/app/journeys/journey-grpc.test.ts"),
    browser: (test) =>
      has("web") ||
      platform.some((file) => underEveryPage.test(file)) ||
      isAbout(test, slices.union(pages)) ||
      (platform.length > 0 && platformInBrowser.includes(test)) ||
      (has("translations") && test === "web/test/navigation/language.test.ts"),
  };
  const inTurn = has("server", "slice") && !isFoundation ? proofsInTurn(turn) : [];
  return {
    tests: testsWhere((tier, test) => withChangedCode.has(test) || canBreak[tier](test)),
    proofs: sampledProofs
      .filter(
        ({ name, file }) =>
          withChangedCode.has(`test/proofs/${file}`) ||
          (isFoundation && isClusterProof(name)) ||
          foldersOfProofs[name]?.some((folder) => code.some((each) => each.startsWith(`${folder}/`))) ||
          inTurn.includes(name),
      )
      .map(({ name }) => name),
    simulator: isFoundation || testCode.some((file) => file.startsWith("sim/") && !file.endsWith(".test.ts")),
    bench: ["bench/run.ts", "bench/school.ts"].some((file) => withChangedCode.has(file)),
  };
}

/**
 * Ever wider choices, so that what is closest to the change runs first: the tests that have changed, then what the changed
 * slices and pages can break, then the rest of the server and the web app. The last one is `choiceFor` all files.
 */
export function choicesFor(changed: readonly string[], turn: number): Choice[] {
  const known = changed.filter((file) => !canBreakEverything(file));
  const isNarrow = (file: string) => isTestCode(file) || ["slice", "pages"].includes(areaOf(file) ?? "");
  const tests = known.filter((file) => file.endsWith(".test.ts"));
  return [tests, known.filter(isNarrow), known, changed].map((files) => choiceFor(files, turn));
}

/** Whether a change in this file chooses everything: it starts the tests, or it's in none of the `areas`. */
export function canBreakEverything(file: string): boolean {
  return isTestCode(file) ? runsEveryTest.test(file) : areaOf(file) === undefined;
}

function areaOf(file: string): Area | undefined {
  if (isInFrame(file)) return "web";
  return (Object.keys(areas) as Area[]).find((area) =>
    areas[area].some((pattern) => posix.matchesGlob(file, pattern)),
  );
}

function testsWhere(isChosen: (tier: SlowTier, test: string) => boolean): Choice["tests"] {
  const of = (tier: SlowTier) =>
    byTier[tier].flatMap(({ files }) => files).filter((test) => isChosen(tier, test));
  return {
    browser: of("browser"),
    system: of("system"),
    noninterference: of("noninterference"),
    postgres: of("postgres"),
  };
}

/** The proofs take turns in the order of their names. */
function proofsInTurn(turn: number): string[] {
  const names = everything.proofs.filter((name) => !isClusterProof(name));
  return names.filter(
    (_, at) => Math.floor(at / proofsPerTurn) === turn % Math.ceil(names.length / proofsPerTurn),
  );
}
