/**
 * Which slices the slow tests and the proofs are about. All of them load every slice, so their imports don't tell.
 * A test that is missing here runs whenever any slice changes, which is right for those that try every operation or page.
 */
import { globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../architecture/imports.ts";

/**
 * A test is about the slices whose operations, texts or files it names, and about those listed here, which it reaches in
 * other ways, such as through a helper. Slices have the names of their folders.
 */
export const reachedSlices: Readonly<Record<string, readonly string[]>> = {
  "web/test/access-tokens.test.ts": ["assistants", "practice", "tutor"],
  "web/test/assignments/assign-to.test.ts": ["activities"],
  "web/test/assignments/{code-review,code-tests,edit-assignment,notes}.test.ts": ["activities"],
  "web/test/assignments/grading-keys.test.ts": ["activities", "progress"],
  "web/test/assignments/new-work.test.ts": [
    "activities",
    "quizzes",
    "surveys",
    "forum",
    "paper-exams",
    "grades",
  ],
  "web/test/assignments/paper-exams.test.ts": ["activities"],
  "web/test/assignments/peer-review.test.ts": ["peer-reviews"],
  "web/test/assignments/work.test.ts": ["activities", "quizzes", "surveys", "games", "forum", "progress"],
  "web/test/away.test.ts": ["materials", "assignments", "forum", "progress"],
  "web/test/cluster.test.ts": ["cluster"],
  "web/test/content/*.test.ts": ["materials"],
  "web/test/course-life.test.ts": ["courses"],
  "web/test/assignments/typed-math.test.ts": ["question-bank", "quizzes"],
  "web/test/daily.test.ts": ["forum", "search", "calendar", "notifications", "quizzes"],
  "web/test/discuss/forum.test.ts": ["forum", "moderation"],
  "web/test/editor/editor.test.ts": ["forum", "assignments"],
  "web/test/games.test.ts": ["grades"],
  "web/test/grading.test.ts": ["activities"],
  "web/test/integrations/admin.test.ts": ["rosters", "webhooks"],
  "web/test/integrations/language-models.test.ts": ["tutor"],
  "web/test/learning/interventions.test.ts": ["progress", "recommendations", "practice"],
  "web/test/learning/predictions.test.ts": ["consent", "skills"],
  "web/test/learning/privacy.test.ts": ["consent", "observers"],
  "web/test/live-classes/*.test.ts": ["live-classes", "chat", "games", "slides"],
  "web/test/live.test.ts": ["activities"],
  "web/test/materials.test.ts": ["assignments", "search"],
  "web/test/{members,passkeys,people,person-data,two-step}.test.ts": ["identity", "courses"],
  "web/test/sign-in/first-day.test.ts": ["identity", "courses"],
  "web/test/navigation/crowd.test.ts": ["progress", "tutor", "notifications"],
  "web/test/navigation/{language,links}.test.ts": ["courses"],
  "web/test/observers.test.ts": ["progress", "grades", "assignments"],
  "web/test/offline/offline.test.ts": ["offline", "materials"],
  "web/test/practice/exam.test.ts": ["activities"],
  "web/test/practice/{first-minutes,problems,study-guide,wrong-answer}.test.ts": [
    "practice",
    "problems",
    "tutor",
  ],
  "web/test/progress.test.ts": ["progress", "assignments"],
  "web/test/together/chat.test.ts": ["chat"],
  "web/test/tutor.test.ts": ["forum"],
  "web/test/typed-text.test.ts": ["identity", "courses", "assignments"],

  "src/app/{cluster,fleet,move,processes,heavy-reads}/*.test.ts": ["cluster", "system"],
  "src/app/{commands,encryption,lifecycle,telemetry}/*.test.ts": ["identity"],
  "src/app/journeys/journey-{cli,grpc}.test.ts": ["materials", "assignments", "forum"],
  "src/app/journeys/paper-scans.test.ts": ["paper-exams"],
  "src/app/journeys/restored-copy.test.ts": ["cluster", "webhooks", "notifications"],
  "src/app/open-embedder.test.ts": ["search"],
  "src/app/{demo/first-start,migrations/generate}.test.ts": [],
  "src/app/releases/{interrupted,kept-terms,locked-grades}.test.ts": [
    "grades",
    "quizzes",
    "paper-exams",
    "autograders",
  ],
  "{src/engines,test/runner}/**": [],

  "test/all-slices/assign-to.test.ts": ["activities", "rosters"],
  "test/all-slices/{games,interventions,many-sections,quiz-rules,quizzes,sections}.test.ts": ["activities"],
  "test/all-slices/{event-stream,mail-jobs,opening-times}.test.ts": ["predictions", "notifications"],
  "test/all-slices/html-examples.test.ts": ["course-import", "websites"],
  "test/all-slices/mcp.test.ts": ["assistants", "search"],
  "test/all-slices/names.test.ts": ["rosters"],
  "test/all-slices/{practice,recommendations,writing-from-materials}.test.ts": ["practice", "question-bank"],
};

/**
 * The browser tests of what no slice owns: sessions, uploads, live updates, rooms, streams and failover. They run for
 * every change in the server's platform.
 */
export const platformInBrowser: readonly string[] = [
  "web/test/away.test.ts",
  "web/test/cluster.test.ts",
  "web/test/games.test.ts",
  "web/test/live-classes/live-classes.test.ts",
  "web/test/live.test.ts",
  "web/test/resilience.test.ts",
  "web/test/tutor.test.ts",
];

/** System tests that run whenever the tables of any slice change. */
export const copiesEveryTable: readonly string[] = [
  "src/app/commands/restore.test.ts",
  "src/app/move/move.test.ts",
];

/** Proofs that run whenever a file in one of these folders changes. Otherwise they wait for their turn. */
export const foldersOfProofs: Readonly<Record<string, readonly string[]>> = {
  "bad-files": ["src/engines/documents"],
  "cluster-join": ["src/slices/cluster"],
  erase: ["src/kernel/person"],
  fairness: ["src/slices/activities"],
  games: ["src/slices/games", "src/kernel/rooms"],
  grades: ["src/shared/grade-totals", "src/slices/grades", "src/slices/grading"],
  injection: ["src/slices/tutor"],
  "journey-model": ["src/slices/language-models", "src/engines/llama"],
  "live-reads": ["src/kernel/reads", "src/kernel/live"],
  parity: ["src/api/grpc", "src/api/cli"],
  "read-cache": ["src/kernel/reads"],
  slides: ["src/slices/slides"],
  "tutoring-server": ["src/engines/language-models"],
};

/** Two slices have another name in the API than their folder. */
const foldersByName: Readonly<Record<string, string>> = {
  reviews: "peer-reviews",
  access: "access-explanations",
};

/** Whether a change in one of these slices can make this test fail. */
export function isAbout(test: string, slices: ReadonlySet<string>): boolean {
  if (slices.size === 0) return false;
  const entries = Object.entries(reachedSlices).filter(([pattern]) => posix.matchesGlob(test, pattern));
  if (entries.length === 0) return true;
  return [...entries.flatMap(([, reached]) => reached), ...slicesNamedIn(test)].some((slice) =>
    slices.has(slice),
  );
}

/** The slices whose files, operations or texts this test names. */
function slicesNamedIn(test: string): string[] {
  const code = readFileSync(join(root, test), "utf8");
  const dotted = code.match(/(?<=")[\w-]+\.[\w.]+(?=")/g) ?? [];
  const prefixes = dotted.map((name) => name.split(".", 1).join());
  return [
    ...(code.match(/(?<=slices\/)[\w-]+(?=\/)/g) ?? []),
    ...prefixes.map((name) => foldersByName[name] ?? name),
    ...dotted.flatMap((key) => featuresByTextKey().get(key) ?? []),
  ];
}

let textKeys: ReadonlyMap<string, string> | undefined;

/** The feature whose English catalog has each key, without its plural ending. */
function featuresByTextKey(): ReadonlyMap<string, string> {
  textKeys ??= new Map(
    globSync("*/**/en/*.json", { cwd: join(root, "web/src/features") }).flatMap((file) =>
      Object.keys(JSON.parse(readFileSync(join(root, "web/src/features", file), "utf8"))).map(
        (key) => [key.replace(/_(?:one|other)$/, ""), file.split(/[\\/]/, 1).join()] as const,
      ),
    ),
  );
  return textKeys;
}
