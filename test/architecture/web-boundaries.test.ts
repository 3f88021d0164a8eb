/** Checks that the features of the web app form layers, as the slices of the server do. */
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import test from "node:test";
import { assertNoCycles, filesUnder, importsOf, root } from "./imports.ts";

/**
 * Which feature may show parts of which. It differs from the server's table, because a page embeds what belongs on it: the
 * course's header has the tutor's button. Everything else that features share is in `web/src/shared`.
 */
const featureMayUse: Readonly<Record<string, readonly string[]>> = {
  tutor: ["language-models"],
  "ai-grading": ["language-models"],
  activities: ["courses"],
  games: ["activities", "tutor"],
  forum: ["tutor"],
  moderation: ["forum"],
  courses: ["rosters", "tutor", "notifications", "progress"],
  calendar: ["courses"],
  materials: ["courses", "forum", "tutor", "language-models"],
  recommendations: ["courses"],
  autograders: ["tutor"],
  assignments: ["activities", "autograders", "courses", "materials", "ai-grading", "tutor"],
  "peer-reviews": ["activities", "assignments"],
  grades: ["activities", "courses", "progress"],
  observers: ["courses", "grades", "progress", "consent"],
  progress: ["consent"],
  identity: ["rosters", "courses", "observers", "consent"],
  sso: ["identity"],
  cluster: ["search", "system"],
  system: ["courses"],
  "live-classes": ["activities", "chat", "games", "materials"],
  slides: ["materials", "language-models"],
  "question-bank": ["games", "materials", "language-models"],
  websites: ["tutor"],
  scorm: ["activities"],
  lti: ["activities", "identity"],
  practice: ["question-bank", "recommendations", "skills", "tutor"],
  problems: ["practice", "tutor", "language-models"],
  "paper-exams": ["activities", "ai-grading", "tutor"],
  surveys: ["activities", "question-bank"],
  quizzes: ["activities", "games", "question-bank", "ai-grading", "tutor", "materials", "forum"],
};

/** These files put the app together, so they know every feature. */
const assembly = [/^web\/src\/app\/frame\//, /^web\/src\/app\/app\.tsx$/];

/** The pages for working offline are the only ones without a slice. */
const features = [...readdirSync(join(root, "src/slices")), "offline"];
const folderOf = (file: string) => /^web\/src\/features\/([^/]+)/.exec(file)?.[1] ?? "";

const importsOfFeatures = filesUnder("web/src")
  .filter((file) => !/\.test\.tsx?$/.test(file) && !assembly.some((pattern) => pattern.test(file)))
  .flatMap(importsOf)
  .filter(({ from, to }) => to.startsWith("web/src/") && folderOf(from) !== folderOf(to))
  .filter(({ to }) => features.includes(folderOf(to)));

test("a feature only imports the features that the table allows, and shared code imports none", () => {
  assert.deepEqual(
    importsOfFeatures
      .filter(({ from, to }) => !featureMayUse[folderOf(from)]?.includes(folderOf(to)))
      .map(({ from, to }) => `${from} imports ${to}`),
    [],
    "Move what is shared to web/src/shared. To embed a part of another feature, allow it in featureMayUse.",
  );
});

test("the web app has five folders, and each feature is named after its slice", () => {
  const namesIn = (folder: string) => readdirSync(join(root, folder)).filter((name) => !name.startsWith("."));
  assert.deepEqual(namesIn("web/src"), ["app", "client", "features", "shared", "ui"]);
  assert.deepEqual(
    namesIn("web/src/features").filter((name) => !features.includes(name)),
    [],
  );
});

test("the table of features has no cycles", () => {
  assertNoCycles(featureMayUse);
});
