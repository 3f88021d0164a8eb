/** Which code the simulator, the samples of the proofs and the sample of the benchmarks cover. */
import { posix } from "node:path";

const storage = [
  "src/{base,shared,raft}/**",
  "src/engines/*",
  "src/engines/{store,peer,blobs,bus,encryption,telemetry}/**",
];
const proofCode = ["{test/proofs,nemesis,bench}/**"];
/** What every running node consists of. */
const platform = [
  ...storage,
  ...proofCode,
  "src/{kernel,contributions,api,app}/**",
  "src/slices/{access-explanations,identity,courses}/**",
];
const everyOperation = [...proofCode, "{src,proto}/**", "test/all-slices/**"];
const tutor = [
  ...platform,
  "src/engines/**",
  "src/slices/{tutor,language-models,search,materials,consent}/**",
  "eval/**",
];

/** Proofs are named by the beginning of their names. One that is missing here always runs. */
export const coveredBy = {
  simulator: [...storage, "sim/**"],
  bench: everyOperation,
  archive: [...platform, "src/slices/assignments/**"],
  "bad-files": [...platform, "src/engines/**", "src/slices/{materials,search}/**"],
  blobs: [...storage, ...proofCode],
  blocking: everyOperation,
  cluster: [...platform, "src/slices/{cluster,materials,assignments}/**"],
  slides: [...platform, "src/slices/slides/**"],
  erase: everyOperation,
  fuzz: everyOperation,
  games: [...platform, "src/slices/{games,question-bank,quizzes}/**"],
  injection: tutor,
  "journey-model": [...tutor, "web/**"],
  "live-reads": everyOperation,
  parity: everyOperation,
  "read-cache": everyOperation,
  store: [...storage, ...proofCode],
  "tutoring-server": tutor,
} as const satisfies Record<string, readonly string[]>;

/** Nothing that a sample runs depends on these. */
const irrelevant = ["**/*.test.ts", "*.md", "**/README.md"];
/** A change anywhere else, such as in the dependencies, can affect everything. */
const understood = [
  "{src,web,proto,docs,deploy,release,eval,sim,nemesis,bench}/**",
  "test/{all-slices,architecture,proofs,runner}/**",
];

/** The samples that these changed files can't affect. Paths are relative to the root, with forward slashes. */
export function unaffectedBy(changed: readonly string[]): string[] {
  const matches = (file: string, patterns: readonly string[]) =>
    patterns.some((pattern) => posix.matchesGlob(file, pattern));
  const files = changed.filter((file) => !matches(file, irrelevant));
  if (!files.every((file) => matches(file, understood))) return [];
  return Object.entries(coveredBy)
    .filter(([, patterns]) => !files.some((file) => matches(file, patterns)))
    .map(([name]) => name);
}
