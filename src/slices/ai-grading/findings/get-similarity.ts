import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import { isStaffOfTask } from "../policy.ts";
import { taskIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { byCopy, type Entry, loadEntries } from "../task/entries.ts";
import { loadTask } from "../task/task.ts";
import { loadReport } from "./reports.ts";

const Side = z
  .object({ answerId: z.string(), label: z.string(), path: pathField })
  .meta({ id: "SimilarAnswer" });
const sideOf = ({ id, label, path }: Entry) => ({ answerId: id, label, path });

const Pair = z
  .object({
    one: Side,
    other: Side,
    share: z.number().meta({ description: "How much of their wording they share, from 0 to 1." }),
    passages: z.array(z.object({ one: z.string(), other: z.string() })),
  })
  .meta({ id: "SimilarPair" });

/** The report from the step `similarity`. Two attempts of the same student aren't a pair. */
export const getSimilarity = operation({
  name: "ai-grading.getSimilarity",
  summary: "Shows pairs of answers that share wording, with the passages side by side.",
  kind: "read",
  input: z.strictObject({ taskId: taskIdField }),
  output: z.object({
    madeAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if there is no report yet." }),
    covered: z.int().meta({ description: "How many answers were compared." }),
    pairs: z.array(Pair).meta({ description: "The most similar first." }),
    leftOut: z.int().meta({ description: "How many less similar pairs didn't fit in the report." }),
  }),
  policy: isStaffOfTask,
  async handle({ found: { row }, db, slices }) {
    const report = await loadReport(db, row.id, "similarity");
    if (report === null) return { madeAt: null, covered: 0, pairs: [], leftOut: 0 };
    const entries = byCopy(await loadEntries(db, await loadTask(db, slices, row)));
    const pairs = report.pairs.flatMap(({ ids, share, passages }) => {
      const [one, other] = ids.map((id) => entries.get(id));
      if (one === undefined || other === undefined || one.authorIds.join() === other.authorIds.join())
        return [];
      return [{ one: sideOf(one), other: sideOf(other), share, passages: [...passages] }];
    });
    return {
      madeAt: report.madeAt,
      covered: report.covered,
      pairs,
      leftOut: report.total - report.pairs.length,
    };
  },
});
