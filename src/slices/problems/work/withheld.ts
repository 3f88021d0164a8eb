/** What the problems of a course wait for: the work that asks them, and the materials that their sheets were made from. */

import { LRUCache } from "lru-cache";
import { lookUp } from "#base/look-up.ts";
import { hasCome } from "#base/time.ts";
import type { Asking, School } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { sharedCount, shinglesOf } from "#engines/text-analysis/wording.ts";
import { gather } from "#kernel/contributions/point.ts";
import { allActivitiesIn, kindOf, loadOver, loadTask, workOpenTo } from "#slices/activities/api.ts";
import { loadClosedSources, materialsWithFiles } from "#slices/materials/api.ts";
import type { SheetWait } from "../schema.ts";
import { sheetFiles } from "../sheets/files.ts";
import type { ProblemSheetsTable, ProblemsTables, SheetSummary } from "../tables.ts";

/** Texts that share this many runs of words were copied from each other. A short problem needs half of its own. */
const copied = { runLength: 6, runs: 14 };

const knownRuns = new LRUCache<string, ReadonlySet<string>>({
  maxSize: 1_000_000,
  sizeCalculation: (_runs, text) => text.length + 1,
  memoMethod: (text) => shinglesOf(text, copied.runLength),
});

function hasWordsOf(task: ReadonlySet<string>, problem: string): boolean {
  const own = task.size === 0 ? task : knownRuns.memo(problem);
  return own.size > 0 && sharedCount(own, task) >= Math.min(copied.runs, own.size / 2);
}

type Listed = { readonly text: string; readonly sheet: SheetSummary };

/** Returns a function that lists the hashes of all files that a sheet has or had. */
async function loadHashes(database: Database, courseId: string) {
  const files = await sheetFiles.list(tablesOf<ProblemsTables>(database), {
    course_id: courseId,
    name: "source",
  });
  const bySheet = Map.groupBy(files, (row) => row.sheet_id);
  return ({ sheet }: Pick<Listed, "sheet">) => [
    ...(bySheet.get(sheet.id) ?? []).map((row) => row.sha256),
    ...(sheet.earlier_hashes ?? []),
  ];
}

/**
 * Prepares sheets for a course copy, which lacks earlier files and may leave things out. So each sheet gets an explicit list of
 * what it waits for, which is otherwise detected from files and wording.
 * `askedIn` is all graded work with one of its files or problems.
 */
export async function withNoticed(
  school: School,
  courseId: string,
  sheets: readonly ProblemSheetsTable[],
  problems: readonly Listed[],
) {
  const { database } = school;
  const hashesOf = await loadHashes(database, courseId);
  const tasks = await gather(await allActivitiesIn(database, [courseId]), async (work) =>
    work.graded && work.deleted_at === null ? [{ id: work.id, ...(await loadTask(school, work)) }] : [],
  );
  return gather(sheets, async (sheet) => {
    const hashes = hashesOf({ sheet });
    const own = problems.filter((each) => each.sheet.id === sheet.id);
    const byFile = tasks.filter((task) => task.hashes.some((hash) => hashes.includes(hash)));
    const byWords = tasks.filter((task) =>
      own.some(({ text }) => hasWordsOf(knownRuns.memo(task.text), text)),
    );
    const ruled = (await materialsWithFiles(database, courseId, { ids: [], hashes })).filter(
      (row) => row.hasRules,
    );
    const ids = new Set([...(sheet.material_ids ?? []), ...ruled.map(({ id }) => id)]);
    return [
      {
        ...sheet,
        activity_id: sheet.activity_id ?? byFile[0]?.id ?? null,
        material_ids: ids.size === 0 ? null : [...ids],
        askedIn: [...byFile, ...byWords].map(({ id }) => id),
      },
    ];
  });
}

/**
 * Adds to each problem what it waits for. Work asks a problem if an instructor has said so, or if it's graded and has one of the
 * sheet's files or the problem's words. Drafts and the trash count too.
 */
export async function withWaits<Problem extends Listed>(
  asking: Asking,
  courseId: string,
  problems: readonly Problem[],
): Promise<(Problem & { readonly waits: SheetWait[] })[]> {
  const { database, slices, now } = asking;
  const hashesOf = await loadHashes(database, courseId);
  const closedAmong = await loadClosedSources(asking, courseId, {
    ids: problems.flatMap(({ sheet }) => sheet.material_ids ?? []),
    hashes: problems.flatMap(hashesOf),
  });
  const overOf = await loadOver(asking, [courseId]);
  const own = new Map(
    (await workOpenTo(asking, courseId, (work) => work.graded)).map((work) => [work.id, work]),
  );

  async function waitFor(id: string): Promise<SheetWait[]> {
    const { at, last } = await overOf(id);
    if (hasCome(at, now) && own.get(id)?.attempt === undefined) return [];
    const title = last?.title ?? "";
    if (last?.deleted_at !== null) return [{ reason: "deleted", title, until: null }];
    const { dates, isInPerson } = kindOf(slices, last);
    const reason = dates.length > 0 && !isInPerson ? "closing" : "grades";
    return [{ reason, title, until: at === Infinity ? null : at }];
  }

  const chosenIds = [...new Set(problems.flatMap(({ sheet }) => sheet.activity_id ?? []))];
  const chosen = new Map(await gather(chosenIds, async (id) => [[id, await waitFor(id)] as const]));
  const found = await gather(await allActivitiesIn(database, [courseId]), async (work) => {
    const { dates, isOnlyColumn, isParticipation, loadSeenText } = kindOf(slices, work);
    if (!work.graded || isOnlyColumn || isParticipation) return [];
    // The cheapest check comes first: dates are cheaper to load than the task's text, and that is cheaper than a class's grades.
    if (dates.includes("closesAt") && (await waitFor(work.id)).length === 0) return [];
    const { text, hashes } = await loadTask(asking, work);
    // For a quiz, only the questions that this student has seen count. A problem that vanished earlier would reveal what the quiz asks.
    // If the quiz never closes and isn't an exam, those questions stop counting after the student's last attempt.
    const loadSeen = () =>
      own.get(work.id)?.loadText() ??
      (work.closes_at === null && !work.is_exam ? "" : loadSeenText?.(asking, work.id));
    const runs = knownRuns.memo(text || ((await loadSeen()) ?? ""));
    const asked = new Set(
      problems.filter(
        (each) => hashesOf(each).some((hash) => hashes.includes(hash)) || hasWordsOf(runs, each.text),
      ),
    );
    return asked.size === 0 ? [] : [{ asked, waits: await waitFor(work.id) }];
  });

  return problems.map((problem) => {
    const { activity_id, material_ids, is_released } = problem.sheet;
    const waits = [
      ...(lookUp(chosen, activity_id) ?? []),
      ...found.flatMap((work) => (work.asked.has(problem) ? work.waits : [])),
      ...closedAmong({ ids: material_ids ?? [], hashes: hashesOf(problem) }).map(
        ({ isDeleted, ...material }): SheetWait => ({
          reason: isDeleted ? "deleted" : "material",
          ...material,
        }),
      ),
    ];
    return { ...problem, waits: is_released ? [] : waits };
  });
}
