/** One student's map of skills, for their instructor. */
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { EmptyState } from "../../../ui/elements.tsx";
import { ProgressBar } from "../../../ui/progress.tsx";
import { text } from "../../../ui/text.ts";
import { SkillGraph } from "../skill-graph.tsx";
import { LevelBadge } from "./level.tsx";

export function MasteryMap({ studentId }: { readonly studentId: string }) {
  const { courseId } = useCourse();
  const mastery = useRead("skills.getMastery", { courseId, studentId });
  return (
    <Loaded of={mastery}>
      {({ student, skills }) => {
        if (skills.length === 0)
          return <EmptyState icon="task" title={text("skills.none")} hint={text("skills.noneForStudents")} />;
        const mastered = skills.filter(({ level }) => level === "mastered").length;
        return (
          <section className="stack-wide" aria-labelledby="skills">
            <div className="stack prose">
              <h2 id="skills">{text("skills.of", { name: student.name })}</h2>
              <ProgressBar
                label={text("skills.level.mastered")}
                percent={(100 * mastered) / skills.length}
                detail={text("skills.masteredOf", { mastered, count: skills.length })}
              />
            </div>
            <SkillGraph skills={skills} studentId={studentId}>
              {({ level, answers, right }) => (
                <div className="row">
                  <div className="skill-standing">
                    <LevelBadge level={level} />
                    {answers > 0 && (
                      <span className="faint">{text("skills.rightOf", { right, count: answers })}</span>
                    )}
                  </div>
                </div>
              )}
            </SkillGraph>
          </section>
        );
      }}
    </Loaded>
  );
}
