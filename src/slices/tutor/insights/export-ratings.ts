import { z } from "zod";
import { lookUp } from "#base/look-up.ts";
import { exactTime } from "#base/time.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import { isCourseStaff } from "#slices/courses/api.ts";
import { openMaterials } from "#slices/materials/api.ts";
import { operation } from "../tables.ts";
import { askedQuestions } from "./asked-questions.ts";
import { scopeFields, sharedTurns } from "./shared-turns.ts";

/**
 * One JSON line for each rated question, as `npm run eval -- --questions` reads them, and never a name. `files` has
 * the sources of helpful answers. Where no answer helped, the question counts as unanswerable.
 */
export const exportRatings = operation({
  name: "tutor.exportRatings",
  summary: "Returns the questions that students rated, as a set for evaluating the tutor.",
  kind: "read",
  returns: "text",
  input: z.strictObject(scopeFields),
  output: TextFile,
  whileLocked: "open",
  policy: isCourseStaff,
  async handle({ input, found, actor, db, now }) {
    const { turns: shared } = await sharedTurns(db, input, exactTime(now), found);
    const rated = shared.filter(({ rating, result }) => rating !== null && result !== "hinted");
    const materialIds = [...new Set(rated.flatMap(({ source_id }) => source_id ?? []))];
    const materials = await openMaterials(db, actor, { materialIds, now });
    const { questions } = await askedQuestions(db, input.courseId, rated);
    const rows = questions.flatMap(({ question, turns }) => {
      const helpful = turns.filter(({ rating }) => rating === "helpful");
      const sources = helpful.flatMap(({ source_id }) => lookUp(materials, source_id) ?? []);
      const files = [...new Set(sources.map(({ file, title }) => file?.fileName ?? `${title}.md`))].sort();
      if (helpful.length === 0) return [{ question, kind: "unanswerable", files }];
      if (files.length > 0) return [{ question, kind: "answerable", files }];
      // If something other than a file helped, such as a course answer, there is nothing to test.
      return helpful.some(({ result }) => result === "off_topic")
        ? [{ question, kind: "off-topic", files }]
        : [];
    });
    const text = rows.map((row) => `${JSON.stringify(row)}\n`).join("");
    return { fileName: "rated-questions.jsonl", mediaType: "application/x-ndjson", text };
  },
});
