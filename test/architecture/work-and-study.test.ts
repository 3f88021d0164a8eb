/** Compares the table of work and study with what the slices contribute. It builds no school. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { slices as product } from "#app/slices.ts";
import { copyChoice, partsCopiedBy } from "#contributions/course-setup.ts";
import { learningEvidence } from "#contributions/evidence.ts";
import { lastActive } from "#contributions/last-active.ts";
import { launchable } from "#contributions/launchable.ts";
import { notification } from "#contributions/notifications.ts";
import { portableContent, portableKinds } from "#contributions/portable.ts";
import { courseReading } from "#contributions/reading.ts";
import { studyItems } from "#contributions/study-items.ts";
import { webhookOffers } from "#kernel/contributions/webhook-events.ts";
import { searchable } from "#kernel/declare/indexed-source.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { type Coverage, leftOutOfExport, workAndStudy } from "#shared/work-and-study.ts";
import { kindsOf } from "#slices/activities/api.ts";
import { activityGradesReleased } from "#slices/grading/api.ts";
import { root } from "./imports.ts";

const slices: readonly Slice[] = product;
const rows = Object.entries<Coverage>(workAndStudy);

/** The names that a kind has in parts, in search and in events, if they differ from its own. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  web_page: ["website"],
  problem: ["problems"],
  practice_round: ["practice_rules"],
  flashcard: ["flashcards", "key_term"],
  thread: ["discussion"],
  grade_column: ["grade_cell"],
};

/** Their facts never have the time of a submission, which only running them would show. */
const withoutSubmissionTime = ["paper_exam", "tool_link"];

function contributed(kind: string, slice: Slice): Record<Exclude<keyof Coverage, "slice">, boolean> {
  const names = [kind, ...(otherNames[kind] ?? [])];
  const parts = (slice.course?.parts ?? []).filter(
    ({ portable }) => typeof portable !== "string" && names.includes(portable.name.replace(/_settings$/, "")),
  );
  const copied: readonly (string | null)[] = partsCopiedBy(copyChoice.of(slices));
  const work = kindsOf([slice]).get(kind);
  // `test/all-slices/work/releases.test.ts` checks that these kinds send the event.
  const announcesReleases = launchable
    .of([slice])
    .some(({ about, gradeEvents }) => about.kind === kind && gradeEvents.includes(activityGradesReleased));
  return {
    export: parts.length > 0,
    copy: parts.some(({ choice }) => copied.includes(choice)),
    activity:
      lastActive.of([slice]).some(({ kinds }) => kinds.includes(kind)) ||
      courseReading.of([slice]).length > 0 ||
      (work?.facts !== undefined && !work.isParticipation && !withoutSubmissionTime.includes(kind)),
    search: searchable.of([slice]).some((each) => names.includes(each.kind)),
    notifications: notification.of(slices).some(({ about }) => names.includes(about.kind)),
    webhooks:
      announcesReleases ||
      webhookOffers
        .of([slice])
        .some(({ events }) => events.some(({ type }) => names.includes(type.split(".")[0] ?? ""))),
  };
}

test("each cell says yes if the slice contributes it, and has a reason if it doesn't", () => {
  const wrong = rows.flatMap(([kind, row]) => {
    const slice = slices.find(({ name }) => name === row.slice);
    assert(slice !== undefined, `there is no slice ${row.slice}`);
    return Object.entries(contributed(kind, slice)).flatMap(([column, isContributed]) => {
      if (isContributed === (row[column as keyof Coverage] === "yes")) return [];
      return `${kind}, ${column}: ${isContributed ? "it's contributed, so write yes" : "contribute it, or say why not"}`;
    });
  });
  assert.deepEqual(wrong, [], "See src/shared/work-and-study.ts.");
});

test("every kind of work has a row, and so has every slice in which students study", () => {
  const kinds = [...kindsOf(slices).keys(), ...lastActive.of(slices).flatMap((each) => each.kinds)];
  const studied = slices.filter((slice) =>
    [learningEvidence, studyItems, courseReading].some((point) => point.of([slice]).length > 0),
  );
  assert.deepEqual(
    [
      ...kinds.filter((kind) => !(kind in workAndStudy)),
      ...studied.map(({ name }) => name).filter((name) => !rows.some(([, row]) => row.slice === name)),
    ],
    [],
    "Add a row to src/shared/work-and-study.ts.",
  );
});

test("every part that travels has a name of its own, and an item that the preview knows", () => {
  const parts = slices
    .flatMap(({ course }) => course?.parts ?? [])
    .flatMap(({ portable }) => (typeof portable === "string" ? [] : portable));
  const names = [...parts.map(({ name }) => name), ...portableContent.of(slices).map(({ kind }) => kind)];
  assert.equal(new Set(names).size, names.length);
  const items = [
    ...portableContent.of(slices).flatMap(({ kind, list }) => (list === undefined ? [] : kind)),
    ...parts.flatMap((part) => ("owners" in part ? [] : part.name)),
  ];
  assert.deepEqual(items.toSorted(), portableKinds.toSorted(), "List each kind of item in portableKinds.");
  const owners = parts.flatMap((part) => ("owners" in part && part.owners !== "any" ? part.owners : []));
  assert.deepEqual(
    owners.filter((kind) => !items.includes(kind)),
    [],
    "A detail only travels with its item.",
  );
});

test("the export page and the guide say what the table says is left out", () => {
  const read = (file: string) => readFileSync(join(root, file), "utf8");
  const catalog: Record<string, string> = JSON.parse(read("web/src/features/course-import/en/pages.json"));
  const prefix = "course-import.leftOut.";
  assert.deepEqual(
    Object.entries(catalog).filter(([key]) => key.startsWith(prefix)),
    leftOutOfExport.map(([name, sentence]) => [prefix + name, sentence]),
  );
  const [, list = ""] = read("docs/teach/import-course.md").split("### What is left out\n");
  assert.deepEqual(
    list.match(/(?<=^- ).*/gm),
    leftOutOfExport.map(([, sentence]) => sentence),
  );
});
