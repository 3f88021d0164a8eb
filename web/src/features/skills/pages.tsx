/** Students see their mastery. Instructors edit the map, or see one student's mastery. */
import { useParams, useSearch } from "@tanstack/react-router";
import { useCourse } from "../../shared/course/course-context.ts";
import { SkillMap } from "./map/get-skill-map.tsx";
import { SkillDetails } from "./map/skill-details.tsx";
import { MasteryExplanation } from "./mastery/explain-mastery.tsx";
import { MasteryMap } from "./mastery/get-mastery.tsx";
import "./messages.ts";
import "./skills.css";

export function SkillsPage() {
  const { mayTeach } = useCourse();
  const { student } = useSearch({ strict: false });
  return mayTeach && student === undefined ? <SkillMap /> : <MasteryMap studentId={student} />;
}

export function SkillPage() {
  const { mayTeach } = useCourse();
  const { student } = useSearch({ strict: false });
  const { skillId = "" } = useParams({ strict: false });
  return mayTeach && student === undefined ? (
    <SkillDetails skillId={skillId} />
  ) : (
    <MasteryExplanation skillId={skillId} studentId={student} />
  );
}
