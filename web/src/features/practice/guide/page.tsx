/** Practice for instructors: the topics with their cards, where questions come from, and the problem sheets. */

import { useSearch } from "@tanstack/react-router";
import { useCourse } from "../../../shared/course/course-context.ts";
import { redirectTo } from "../../../shared/course/redirect.ts";
import { problemSheets } from "../../../shared/features.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { GuideReview } from "./get-guide-review.tsx";
import "../../skills/messages.ts";
import "../../skills/skills.css";
import "./messages.ts";
import "./guide.css";

const ProblemSheets = problemSheets && lazyPart(problemSheets);
const ToPractice = redirectTo("/practice");

export function GuidePage() {
  const { courseId, mayTeach, isLimited } = useCourse();
  const { module: moduleId } = useSearch({ strict: false });
  const input = moduleId === undefined ? { courseId } : { courseId, moduleId };
  if (!mayTeach) return <ToPractice />;
  return (
    <div className="split" data-headed>
      <GuideReview {...input} />
      {ProblemSheets && !isLimited && (
        <div className="guide-sheets">
          <ProblemSheets />
        </div>
      )}
    </div>
  );
}
