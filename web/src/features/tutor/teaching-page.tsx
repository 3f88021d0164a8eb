/** The tutor for instructors: what students ask it, the answers that they have saved for it, and its rules. */
import { useCourse } from "../../shared/course/course-context.ts";
import { redirectTo } from "../../shared/course/redirect.ts";
import { ModelHint } from "../language-models/model-hint.tsx";
import { CourseAnswers } from "./course-answers/list-course-answers.tsx";
import { Insights } from "./insights/get-insights.tsx";
import { CourseRules } from "./rules/update-course-rules.tsx";

const ToChat = redirectTo("/tutor");

export function TeachingPage() {
  const { courseId, mayTeach, mayManage } = useCourse();
  if (!mayTeach) return <ToChat />;
  return (
    <div className="stack">
      <ModelHint courseId={courseId} />
      <div className="split" data-headed>
        <Insights />
        <div className="stack-wide">
          <CourseAnswers />
          {mayManage && <CourseRules />}
        </div>
      </div>
    </div>
  );
}
