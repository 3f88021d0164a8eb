/** The instructor's map of skills. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { SkillGraph } from "../skill-graph.tsx";
import { SkillTasks } from "./list-skill-tasks.tsx";
import { RemovedSkills, SkillMenu } from "./set-skill-removed.tsx";
import { SkillDialog } from "./skill-dialog.tsx";

export function SkillMap() {
  const course = useCourse();
  const read = useRead("skills.getSkillMap", { courseId: course.courseId });
  const [isAdding, setAdding] = useState(false);
  const add = isOpen(course) && (
    <Button look="primary" icon="plus" onPress={() => setAdding(true)}>
      {text("skills.add")}
    </Button>
  );
  return (
    <Loaded of={read}>
      {(map) => (
        <div className="stack-wide">
          {map.skills.length === 0 ? (
            <EmptyState
              icon="task"
              title={text(map.isUpdating ? "skills.updating" : "skills.none")}
              hint={text("skills.noneForStaff")}
            >
              {add}
            </EmptyState>
          ) : (
            <section className="stack-wide" aria-labelledby="skills">
              <div className="row row-apart">
                <div className="stack-tight prose">
                  <h2 id="skills">{text("skills.map")}</h2>
                  <p className="soft">{text("skills.mapHint")}</p>
                </div>
                {add}
              </div>
              <SkillGraph skills={map.skills}>
                {(skill) => (
                  <div className="row">
                    <span className="soft grow">{text("skills.questions", { count: skill.questions })}</span>
                    {skill.isInHiddenModule && <Badge tone="warm">{text("skills.hidden")}</Badge>}
                    <SkillMenu map={map} skill={skill} />
                  </div>
                )}
              </SkillGraph>
            </section>
          )}
          {map.skills.length > 0 && <SkillTasks skills={map.skills} />}
          <RemovedSkills removed={map.removed} title={text("skills.removedSkills")} />
          {isAdding && <SkillDialog map={map} onClose={() => setAdding(false)} />}
        </div>
      )}
    </Loaded>
  );
}
