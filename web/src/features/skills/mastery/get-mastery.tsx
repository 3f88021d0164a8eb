/** A student's own map of skills. */
import { Link } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { SkillButtons } from "../../../shared/practice/round-link.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { ProgressBar } from "../../../ui/progress.tsx";
import { text } from "../../../ui/text.ts";
import { SkillGraph } from "../skill-graph.tsx";
import { LevelBadge } from "./level.tsx";

export function MasteryMap({ studentId }: { readonly studentId: string | undefined }) {
  const { courseId } = useCourse();
  const mastery = useRead(
    "skills.getMastery",
    studentId === undefined ? { courseId } : { courseId, studentId },
  );
  return (
    <Loaded of={mastery}>
      {({ student, skills }) => {
        if (skills.length === 0)
          return <EmptyState icon="task" title={text("skills.none")} hint={text("skills.noneForStudents")} />;
        const mastered = skills.filter(({ level }) => level === "mastered").length;
        return (
          <section className="stack-wide" aria-labelledby="skills">
            <div className="stack prose">
              <h2 id="skills">
                {studentId === undefined ? text("skills.own") : text("skills.of", { name: student.name })}
              </h2>
              <ProgressBar
                label={text("skills.level.mastered")}
                percent={(100 * mastered) / skills.length}
                detail={text("skills.masteredOf", { mastered, count: skills.length })}
              />
            </div>
            <SkillGraph skills={skills} studentId={studentId}>
              {({ skillId, level, answers, right }) => (
                <div className="row">
                  <div className="skill-standing">
                    <LevelBadge level={level} />
                    {answers > 0 && (
                      <span className="faint">{text("skills.rightOf", { right, count: answers })}</span>
                    )}
                  </div>
                  {studentId === undefined && <SkillButtons skillId={skillId} />}
                </div>
              )}
            </SkillGraph>
            {studentId === undefined && (
              <p className="soft prose">
                {text("skills.whoSees")} <Link to="/privacy">{text("skills.personalization.link")}</Link>
              </p>
            )}
          </section>
        );
      }}
    </Loaded>
  );
}
