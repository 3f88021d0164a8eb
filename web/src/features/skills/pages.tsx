/** One skill, or one student's mastery of all. The skills themselves are the topics of Practice. */

import { useParams, useSearch } from "@tanstack/react-router";
import { useCourse } from "../../shared/course/course-context.ts";
import { redirectTo } from "../../shared/course/redirect.ts";
import { SkillDetails } from "./map/skill-details.tsx";
import { MasteryExplanation } from "./mastery/explain-mastery.tsx";
import { MasteryMap } from "./mastery/get-mastery.tsx";
import "./messages.ts";
import "./skills.css";

const ToTopics = redirectTo("/guide");

export function SkillsPage() {
  const { student } = useSearch({ strict: false });
  return student === undefined ? <ToTopics /> : <MasteryMap studentId={student} />;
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
