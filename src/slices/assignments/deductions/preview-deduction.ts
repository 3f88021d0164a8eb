import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { pageFields, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import {
  afterChange,
  appliedIn,
  appliedOf,
  deductionIdField,
  deductionPointsField,
  fromHundredths,
  managesDeduction,
  papersOf,
  partOf,
  toHundredths,
} from "#slices/grading/api.ts";
import { operation } from "../tables.ts";

const DeductionMove = z
  .object({
    paperId: z.string().meta({ description: "The id of the submission or answer." }),
    name: z.string().meta({ description: "A pseudonym while names are hidden." }),
    pointsBefore: z.number(),
    points: z.number().meta({ description: "Before any late deduction." }),
    isReleased: z.boolean(),
  })
  .meta({ id: "DeductionMove" });

/** Lists the grades whose points would change, by name. Deleting a deduction does the same to them as 0 points. */
export const previewDeduction = operation({
  name: "assignments.previewDeduction",
  summary: "Shows which grades would change if a deduction took off other points.",
  kind: "read",
  input: z.strictObject({ deductionId: deductionIdField, points: deductionPointsField, ...pageFields }),
  output: pageOf(DeductionMove).extend({
    uses: z.int().meta({ description: "How many grades have it. Send this with the change." }),
    moves: z.int().meta({ description: "How many of them get other points." }),
    releasedMoves: z.int().meta({ description: "How many of those students can already see." }),
  }),
  policy: managesDeduction,
  async handle({ input, found: { row }, db, slices, now }) {
    const part = await partOf(db, row);
    const { papers } = await papersOf(db, slices, part);
    const using = (await papers.graded({ database: db, slices, now: exactTime(now) }, part, row.id)).filter(
      (paper) => appliedIn(paper.deductions, row.id),
    );
    const change = {
      deductionId: row.id,
      current: { ...appliedOf(row), hundredths: toHundredths(input.points) },
    };
    const { compare } = new Intl.Collator("en");
    const moves = using
      .map((paper) => ({
        paperId: paper.id,
        name: paper.label,
        pointsBefore: fromHundredths(paper.hundredths),
        points: fromHundredths((afterChange(paper, change, paper.hundredthsMax) ?? paper).hundredths),
        isReleased: paper.isReleased,
      }))
      .filter(({ pointsBefore, points }) => points !== pointsBefore)
      .sort((one, other) => compare(one.name, other.name) || compare(one.paperId, other.paperId));
    return {
      ...pageOfList(moves, input),
      uses: using.length,
      moves: moves.length,
      releasedMoves: moves.filter(({ isReleased }) => isReleased).length,
    };
  },
});
