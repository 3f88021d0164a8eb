/** Everything about scans that needs a person. Every page that was read is in exactly one of the counts. */

import { z } from "zod";
import { gather } from "#kernel/contributions/point.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { manages } from "#slices/courses/api.ts";
import { notReadyRefusals, requireBlank } from "../exam/exams.ts";
import { updatePapers } from "../exam/save-questions.ts";
import { fileReader } from "../files.ts";
import { isIncomplete, papersOf } from "../papers/papers.ts";
import { isStaffOfExam } from "../policy.ts";
import { examIdField, scannedPagesMax, UnplacedReason } from "../schema.ts";
import type { PageRow } from "../tables.ts";
import { operation } from "../tables.ts";
import { cutPagesJob } from "./cut-pages.ts";
import { readStackJob, sortStackJob } from "./read-stack.ts";
import { stacksOfPaper } from "./upload-scans.ts";

const pagesPerPage = 24;
const papersShownMax = 200;

const Stack = z
  .object({
    stackId: z.string(),
    title: z.string(),
    pageCount: z.int().meta({ description: "0 until the file was opened." }),
    pagesRead: z.int(),
    failure: serverText.meta({ description: "Why the other pages couldn't be read. Empty if they could." }),
    job: jobField,
  })
  .meta({ id: "ScanStack" });

const ScannedPage = z
  .object({
    pageId: z.string(),
    stackTitle: z.string(),
    position: z.int().meta({ description: "In its stack, from 1." }),
    reason: UnplacedReason.nullable(),
    paperNumber: z.int().nullable().meta({ description: "What its codes or its neighbors suggest." }),
    pageNumber: z.int().meta({ description: "0 for an extra page." }),
    file: FileReference,
    turns: z
      .int()
      .meta({ description: "Quarter turns clockwise that make the scan upright, if we can tell." }),
    otherTurns: z.int(),
    other: FileReference.nullable().meta({
      description: "For a `duplicate`: the page that is in its place.",
    }),
  })
  .meta({ id: "ScannedPage" });

function turnsOf(page: PageRow | undefined): number {
  return page?.map
    ? (4 - Math.round(Math.atan2(page.map.c, page.map.a) / (Math.PI / 2))) % 4
    : (page?.turns ?? 0);
}

export const listScans = operation({
  name: "paper-exams.listScans",
  summary:
    "Lists the stacks of an exam, the pages that couldn't be placed, and the papers with missing pages.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({
    examId: examIdField,
    show: z.enum(["unplaced", "blank", "discarded"]).default("unplaced").meta({ id: "ScannedPageFilter" }),
    offset: z.int().min(0).max(scannedPagesMax).default(0),
  }),
  output: z.object({
    stacks: z.array(Stack),
    job: jobField,
    counts: z
      .object({ unsorted: z.int(), placed: z.int(), unplaced: z.int(), blank: z.int(), discarded: z.int() })
      .meta({ id: "ScannedPageCounts" }),
    pages: z.array(ScannedPage).meta({ description: `At most ${pagesPerPage}, in the order of scanning.` }),
    incomplete: z
      .array(
        z
          .object({ paperId: z.string(), number: z.int(), missingPages: z.array(z.int()) })
          .meta({ id: "IncompletePaper" }),
      )
      .meta({ description: `The first ${papersShownMax}.` }),
  }),
  policy: isStaffOfExam,
  refusals: notReadyRefusals,
  async handle({ input: { show, offset }, found: { row: exam, access }, db }) {
    requireBlank(exam);
    const stacks = await stacksOfPaper(db, { exam_id: exam.id, id: null });
    const all = db.selectFrom("paper_pages").where("exam_id", "=", exam.id);
    const counted = await all
      .select(({ fn }) => ["state", fn.countAll().as("count")])
      .groupBy("state")
      .execute();
    const counts = { unsorted: 0, placed: 0, unplaced: 0, blank: 0, discarded: 0 };
    for (const { state, count } of counted) counts[state] = Number(count);
    const pages = await all
      .selectAll()
      .where("state", "=", show)
      // Otherwise, discarding a paper's first page would uncover its name.
      .$if(exam.hides_names && show === "discarded" && !manages(access), (query) =>
        query.where("number", "<>", 1),
      )
      .orderBy("stack_id")
      .orderBy("position")
      .limit(pagesPerPage)
      .offset(offset)
      .execute();
    const neighbors = await all
      .selectAll()
      .where("state", "=", "placed")
      .where("paper_id", "in", ["", ...pages.flatMap((page) => page.paper_id ?? [])])
      .execute();
    const otherOf = (page: PageRow) =>
      neighbors.find(
        (each) => each.paper_id === page.paper_id && each.number === page.number && page.number > 0,
      );
    const fileOf = await fileReader(
      db,
      [...pages, ...pages.flatMap((page) => otherOf(page) ?? [])],
      ["original", "page"],
    );
    return {
      stacks: await gather(stacks, async ({ id, title, state, page_count, pages_read, failure }) => [
        {
          stackId: id,
          title,
          pageCount: page_count,
          pagesRead: pages_read,
          failure,
          job: state === "done" ? null : await jobAbout(db, [readStackJob, sortStackJob], id),
        },
      ]),
      job: await jobAbout(db, [cutPagesJob, updatePapers], exam.id),
      counts,
      pages: pages.flatMap((page) => {
        const [file, other] = [fileOf(page, "original"), otherOf(page)];
        if (file === null) return [];
        return {
          pageId: page.id,
          stackTitle: stacks.find(({ id }) => id === page.stack_id)?.title ?? "",
          position: page.position + 1,
          reason: page.reason,
          paperNumber: page.paper_number,
          pageNumber: page.number,
          file,
          turns: turnsOf(page),
          otherTurns: exam.hides_names ? 0 : turnsOf(other),
          other: other ? fileOf(other, exam.hides_names ? "page" : "original") : null,
        };
      }),
      incomplete: (await papersOf(db, exam))
        .filter(isIncomplete)
        .slice(0, papersShownMax)
        .map(({ id, number, missing_pages }) => ({ paperId: id, number, missingPages: missing_pages })),
    };
  },
});
