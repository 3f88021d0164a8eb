/** A student's released grades, and the reasons for one of them, as text for a strong model. */
import { labeledLine, pointsText, workFeedback } from "#contributions/feedback.ts";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type AskContext, readAs } from "./bind-tools.ts";
import { type Found, openWorkIds, recordSource, releasedGrades } from "./record-sources.ts";

type Grade = Awaited<ReturnType<typeof releasedGrades>>["grades"][number];

/** The work with this title and its feedback. Without such work, all grades. */
export async function returnedWork(context: AskContext, title: string): Promise<Found> {
  const { courseId } = context.input;
  const { grades, total } = await readAs(context, (reading) => releasedGrades(reading, courseId));
  const named = title && grades.find((each) => wordsOf(each.title).join() === wordsOf(title).join());
  if (!named)
    return {
      lines: [labeledLine("Grade so far", total), ...grades.map(gradeLine)],
      sources: [
        ...(total === null ? [] : [recordSource("total")]),
        ...grades.map(({ columnId }) => recordSource("grade", columnId)),
      ],
    };
  // The feedback repeats the task, which the model could then be asked to solve.
  const isOpen = (await readAs(context, (reading) => openWorkIds(reading, courseId))).has(named.columnId);
  const feedback = isOpen
    ? ["This work is still open, so its feedback is only on its own page."]
    : await feedbackOn(named, context);
  return {
    lines: [gradeLine(named), ...feedback],
    sources: [recordSource(isOpen ? "grade" : "feedback", named.columnId)],
  };
}

/** The steps that the gradebook shows for every kind of work. */
function gradeLine(grade: Grade): string {
  const steps = [
    `${grade.title}: ${grade.isExcused ? "excused" : pointsText(grade)}`,
    grade.isOverride && "entered in the gradebook",
    grade.isLate && "submitted late",
    labeledLine("late days used", grade.lateDays),
    labeledLine("after the curve", grade.curvedPoints),
    labeledLine("counts as", grade.countsAs && pointsText(grade.countsAs)),
    labeledLine("in the total", grade.fate.replaceAll("_", " ")),
  ];
  return steps.filter(Boolean).join("; ");
}

function feedbackOn({ columnId, work }: Grade, { services, callRead }: AskContext): Promise<string[]> {
  const sources = workFeedback.of(services.slices).filter(({ kinds }) => work && kinds.includes(work.kind));
  return gather(sources, ({ lines }) =>
    lines(callRead, columnId).catch((error: unknown) => {
      if (error instanceof Refusal) return [];
      throw error;
    }),
  );
}
