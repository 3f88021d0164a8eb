/** What Lyceum believes about a student in one skill, and why. */

import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { SkillButtons } from "../../../shared/practice/round-link.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { ProgressBar } from "../../../ui/progress.tsx";
import { text } from "../../../ui/text.ts";
import { BackToSkills, SkillLink } from "../skill-graph.tsx";
import { SkillMaterials } from "../skill-materials.tsx";
import { LevelBadge, type StudentSkill } from "./level.tsx";

type Session = ReadOutput<"skills.explainMastery">["sessions"][number];

const knownKinds = [
  "quiz",
  "game",
  "assignment",
  "practice",
  "reading",
  "problem",
  "paper_exam",
  "handwritten_homework",
] as const;

export function MasteryExplanation({
  skillId,
  studentId,
}: {
  readonly skillId: string;
  readonly studentId: string | undefined;
}) {
  const { courseId } = useCourse();
  const input = { courseId, skillId, ...(studentId === undefined ? {} : { studentId }) };
  const explanation = useRead("skills.explainMastery", input);
  return (
    <div className="stack">
      <BackToSkills studentId={studentId} />
      <Loaded of={explanation}>
        {({ student, skill, prerequisites, materials, sessions }) => (
          <>
            <div className="row">
              <h2>{skill.title}</h2>
              <LevelBadge level={skill.level} />
              {studentId !== undefined && <span className="soft">{student.name}</span>}
              {studentId === undefined && <SkillButtons skillId={skillId} />}
            </div>
            <div className="split">
              <div className="stack-wide">
                <Estimate skill={skill} />
                <section className="stack" aria-labelledby="why">
                  <h3 id="why">{text("skills.why")}</h3>
                  {sessions.length === 0 ? (
                    <p className="soft">{text("skills.noEvidence")}</p>
                  ) : (
                    <ul className="list">
                      {sessions.map((session) => (
                        <SessionRow key={`${session.kind} ${session.path} ${session.at}`} session={session} />
                      ))}
                    </ul>
                  )}
                  <p className="field-hint">{text("skills.how")}</p>
                </section>
              </div>
              <div className="stack-wide">
                <SkillMaterials materials={materials} />
                {prerequisites.length > 0 && (
                  <section className="stack" aria-labelledby="prerequisites">
                    <h3 id="prerequisites">{text("skills.prerequisites")}</h3>
                    <ul className="list">
                      {prerequisites.map((each) => (
                        <li key={each.skillId}>
                          <span className="grow">
                            <SkillLink skill={each} studentId={studentId} />
                          </span>
                          <LevelBadge level={each.level} />
                        </li>
                      ))}
                    </ul>
                  </section>
                )}
              </div>
            </div>
          </>
        )}
      </Loaded>
    </div>
  );
}

function Estimate({ skill: { level, chance, answers, right } }: { readonly skill: StudentSkill }) {
  return (
    <div className="card stack">
      {chance !== null && <ProgressBar label={text("skills.chance")} percent={Math.round(100 * chance)} />}
      <p>
        {answers > 0 && `${text("skills.soFar", { right, count: answers })} `}
        {text(`skills.means.${level}`)}
      </p>
    </div>
  );
}

function SessionRow({
  session: { kind, title, path, at, answers, right, chance },
}: {
  readonly session: Session;
}) {
  const kindName = text(`skills.kind.${knownKinds.find((known) => known === kind) ?? "other"}`);
  return (
    <li>
      <div className="grow">
        {path === null ? (
          <span className="item-title">{kindName}</span>
        ) : (
          <PlaceLink href={path} className="item-title">
            {title}
          </PlaceLink>
        )}
        <p className="faint">
          {path !== null && `${kindName} · `}
          <DateTime at={at} dateOnly />
        </p>
      </div>
      {answers > 0 && (
        <div className="skill-result">
          <p>{text("skills.rightOf", { right, count: answers })}</p>
          {chance !== null && (
            <p className="faint">{text("skills.after", { percent: Math.round(100 * chance) })}</p>
          )}
        </div>
      )}
    </li>
  );
}
