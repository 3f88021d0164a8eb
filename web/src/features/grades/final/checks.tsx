/** What to look at before finalizing, each with the way to fix it, and the work that counts in each category. */
import type { ReadOutput } from "../../../client/contract.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { percentText, pointsText } from "../../../shared/numbers.ts";
import { inOneLine, listText } from "../../../ui/list-text.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { Book } from "../book.ts";
import { absenceRuleText, ranksText, replacesText } from "../grade-text.ts";
import "../settings-messages.ts";
import "../calculation-messages.ts";

export type Finding = ReadOutput<"grades.checkFinalGrades">["findings"][number];

/** How many findings of one kind are shown. The server puts the most important first. */
const findingsShownMax = 5;

/** One kind keeps people from finalizing, and some only say what the course's rules do. The others may be mistakes. */
const tones: Partial<Record<Finding["kind"], "danger" | "accent">> = {
  anonymous: "danger",
  not_counted: "accent",
  zero: "accent",
  weights: "accent",
  no_letters: "accent",
};

export function CheckList({ findings }: { readonly findings: readonly Finding[] }) {
  if (findings.length === 0) return <Notice tone="good" title={text("final.allClear")} />;
  return [...Map.groupBy(findings, ({ kind }) => kind)].map(([kind, same]) => (
    <Notice key={kind} tone={tones[kind] ?? "warm"} title={text(`final.effect.${kind}`)}>
      <Findings findings={same.slice(0, findingsShownMax)} />
      {same.length > findingsShownMax && (
        <details>
          <summary>{text("final.check.more", { count: same.length - findingsShownMax })}</summary>
          <Findings findings={same.slice(findingsShownMax)} />
        </details>
      )}
    </Notice>
  ));
}

function Findings({ findings }: { readonly findings: readonly Finding[] }) {
  return (
    <ul className="plain-list stack-tight">
      {findings.map((finding) => (
        <li key={`${finding.path} ${finding.title} ${finding.within}`}>
          <PlaceLink href={finding.path}>{titleOf(finding)}</PlaceLink>
          {namesStudents(finding) && <div className="soft">{studentsText(finding)}</div>}
        </li>
      ))}
    </ul>
  );
}

function titleOf({ kind, title, count, within = "", percent = 0 }: Finding): string {
  const direction = percent < 0 ? "lower" : "higher";
  switch (kind) {
    case "weights":
    case "no_letters":
    case "below_letters":
      return text(`final.check.${kind}`, { percent: percentText(percent) });
    case "regrade":
      return text("final.check.regrade", { title, count });
    case "unknown_letter":
      return text("final.check.unknown_letter", { count });
    case "droppable":
      return text("final.check.droppable", { title, category: within });
    case "unusual_class":
      return text(`final.check.class.${direction}`, { title, gap: Math.abs(percent) });
    case "unusual_section":
      return text(`final.check.section.${direction}`, { title, section: within, gap: Math.abs(percent) });
    default:
      return count === 0 ? title : text("final.check.students", { title, count });
  }
}

/** Whether a finding lists its students. The other kinds are about the work, and would name most of the class. */
const namesStudents = ({ kind }: Finding) =>
  [
    "missed_exam",
    "unknown_letter",
    "unusual_grade",
    "above_max",
    "in_progress",
    "empty",
    "zero",
    "missing",
  ].includes(kind);

function studentsText({ students, count, pointsMax = 0 }: Finding): string {
  const named = students.map(({ name, points, usualPercent, letter }) => {
    if (letter !== undefined) return text("final.check.letter", { name, letter });
    if (points === undefined || usualPercent === undefined) return name;
    const grade = { name, points: pointsText(points), max: pointsText(pointsMax) };
    return text("final.check.grade", {
      ...grade,
      usual: pointsText(Math.round((usualPercent * pointsMax) / 10) / 10),
    });
  });
  const others =
    count > students.length ? [text("final.check.more", { count: count - students.length })] : [];
  return listText([...named, ...others]);
}

/** Lists the work that counts in each category, because only the instructor can compare that with the syllabus. */
export function CountedWork({ book: { scheme, columns } }: { readonly book: Book }) {
  const isWeighted = scheme.method === "weighted";
  const counted = Map.groupBy(
    columns.filter(({ counts }) => counts),
    ({ categoryId }) => categoryId,
  );
  const rest = text(scheme.categories.length === 0 ? "final.allWork" : "final.noCategory");
  const uncategorized = { categoryId: null, title: rest, weight: 0, dropLowest: 0, rankWeights: [] };
  const categories = [...scheme.categories, ...(counted.has(null) ? [uncategorized] : [])];
  return (
    <dl className="card stack-tight">
      <div>
        <dt className="item-title">{text(`scheme.method.${scheme.method}`)}</dt>
        <dd className="soft">
          {text(scheme.missing === "zero" ? "final.missingCounted" : "final.missingIgnored")}
        </dd>
      </div>
      {categories.map(({ categoryId, title, weight, dropLowest, rankWeights }) => {
        const work = (counted.get(categoryId) ?? []).map((column) =>
          text("final.work", {
            title: column.title,
            points: inOneLine(pointsText(column.pointsMax), replacesText(column, columns)),
          }),
        );
        return (
          <div key={categoryId}>
            <dt className="item-title">
              {inOneLine(
                title,
                ...(isWeighted ? [percentText(weight)] : []),
                ...(dropLowest > 0 ? [text("final.drops", { count: dropLowest })] : []),
                ranksText(scheme, rankWeights),
              )}
            </dt>
            <dd className="soft">{work.length === 0 ? text("final.noWork") : listText(work)}</dd>
          </div>
        );
      })}
      {scheme.absences && (
        <div>
          <dt className="item-title">
            {text("final.allowedAbsences", { allowed: scheme.absences.allowed })}
          </dt>
          <dd className="soft">{absenceRuleText(scheme.absences)}</dd>
        </div>
      )}
    </dl>
  );
}
