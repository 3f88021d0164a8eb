/** Lets the tutor explain why returned work got its points. */
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { CallRead } from "#kernel/declare/stream.ts";

/**
 * Describes returned work for the tutor. A contribution gets no database, only the reads of the student's own page, so it can't
 * reveal more than that page does.
 */
export const workFeedback = contributionPoint<{
  readonly kinds: readonly string[];
  /** Lines of text for a chat model, most important first, without names or answer keys. Empty lines are dropped. */
  lines(callRead: CallRead, workId: string): Promise<string[]>;
}>();

interface Points {
  readonly points: number | null;
  readonly pointsMax: number;
}

interface Reasons {
  readonly levels: readonly (Points &
    Readonly<Record<"criterion" | "level" | "description" | "note", string>>)[];
  readonly startPoints: number | null;
  readonly deductions: readonly { readonly title: string; readonly points: number }[];
  readonly comment: string;
}

const lineCharactersMax = 1_500;

/** A text with its label, or an empty line if there is no text. */
export function labeledLine(label: string, text: string | number | null | undefined): string {
  const whole = String(text ?? "");
  return (
    whole &&
    `${label}: ${whole.slice(0, lineCharactersMax).toWellFormed()}${whole.length > lineCharactersMax ? " …" : ""}`
  );
}

/** Such as "3 of 5". */
export const pointsText = ({ points, pointsMax }: Points) =>
  points === null ? "not graded" : `${points} of ${pointsMax}`;

/** What a grader chose and wrote for one answer. */
export function reasonLines({ levels, startPoints, deductions, comment }: Reasons): string[] {
  return [
    ...levels.flatMap((each) => [
      `Rubric, ${each.criterion}: ${each.level}, ${pointsText(each)}. ${each.description}`,
      labeledLine("Grader's note", each.note),
    ]),
    labeledLine("Points before deductions", deductions.length > 0 ? startPoints : null),
    ...deductions.map(({ title, points }) => `Deduction of ${points}: ${title}`),
    labeledLine("Grader's comment", comment),
  ];
}

/** Empty if nothing was deducted for being late. */
export function lateLine(
  late: {
    readonly rawPoints: number;
    readonly latePercent: number;
    readonly latePoints: number | null;
  } | null,
): string {
  if (!late?.latePercent) return "";
  return `Late deduction: ${late.latePoints ?? `${late.latePercent}%`} from ${late.rawPoints} points`;
}

/** The end of a long result is cut off, so the questions that lost the most points come first. */
export function mostLostFirst<Question extends Points>(questions: readonly Question[]): Question[] {
  const lost = ({ points, pointsMax }: Points) => pointsMax - (points ?? pointsMax);
  return questions.toSorted((one, other) => lost(other) - lost(one));
}
