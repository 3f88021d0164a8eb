/** Instructors edit the map, or see one student's mastery. Students have their own in Study. */

import { useParams, useSearch } from "@tanstack/react-router";
import { useCourse } from "../../shared/course/course-context.ts";
import { ToStudy } from "../../shared/practice/to-study.tsx";
import { SkillMap } from "./map/get-skill-map.tsx";
import { SkillDetails } from "./map/skill-details.tsx";
import { MasteryExplanation } from "./mastery/explain-mastery.tsx";
import { MasteryMap } from "./mastery/get-mastery.tsx";
import "./messages.ts";
import "./skills.css";

export function SkillsPage() {
  const { mayTeach } = useCourse();
  const { student } = useSearch({ strict: false });
  if (student !== undefined) return <MasteryMap studentId={student} />;
  return mayTeach ? <SkillMap /> : <ToStudy />;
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
