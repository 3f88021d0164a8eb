/** Links between the pages of a course's Tutor tab. */
import { Link } from "@tanstack/react-router";
import { useCourse } from "../courses/course-context.ts";
import { useText } from "../ui/text.ts";
import "./teaching-messages.ts";
import "./teaching.css";

export function TutorNav() {
  const text = useText();
  const { courseId, mayTeach, mayManage, myRole } = useCourse();
  const pages = [
    { name: "ask", to: "/courses/$courseId/tutor", isShown: mayTeach || myRole === "student" },
    { name: "insights", to: "/courses/$courseId/tutor/insights", isShown: mayTeach },
    { name: "answers", to: "/courses/$courseId/tutor/answers", isShown: true },
    { name: "rules", to: "/courses/$courseId/tutor/rules", isShown: mayManage },
  ] as const;
  return (
    <nav className="segments tutor-nav" aria-label={text("tutorNav.label")}>
      {pages
        .filter(({ isShown }) => isShown)
        .map(({ name, to }) => (
          <Link
            key={name}
            to={to}
            params={{ courseId }}
            className="segment"
            activeOptions={{ exact: name === "ask", includeSearch: false }}
            activeProps={{ "data-selected": true }}
          >
            {text(`tutorNav.${name}`)}
          </Link>
        ))}
    </nav>
  );
}
