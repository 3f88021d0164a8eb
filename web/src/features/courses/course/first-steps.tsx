/** What to do with a course that has no students yet. */
import type { Course } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Line } from "../../../shared/short-list.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export function FirstSteps({ course }: { readonly course: Course }) {
  const { courseId } = course;
  const students = useRead("courses.listEnrollments", { courseId, role: "student", limit: 1 }).data?.items;
  return students?.length === 0 && <Steps course={course} />;
}

function Steps({ course: { courseId, joinCode, state } }: { readonly course: Course }) {
  const isDone = {
    content: Boolean(useRead("materials.getCourseContents", { courseId, limit: 1 }).data?.items.length),
    assignment: Boolean(useRead("activities.listActivities", { courseId, limit: 1 }).data?.items.length),
    students: false,
  };
  const canJoin = joinCode !== null && state === "published";
  const steps = [
    { name: "content", href: places.contents(courseId), hint: text("firstSteps.contentHint") },
    {
      name: "assignment",
      href: places.newAssignment(courseId),
      hint: text("firstSteps.assignmentHint"),
    },
    {
      name: "students",
      href: `/courses/${courseId}/people`,
      hint: canJoin ? text("firstSteps.joinCode", { joinCode }) : text("firstSteps.studentsHint"),
    },
  ] as const;
  return (
    <section className="section" aria-labelledby="first-steps">
      <h2 id="first-steps">{text("firstSteps.title")}</h2>
      <ul className="list">
        {steps.map(({ name, href, hint }) => (
          <li key={name}>
            <Line href={href} title={text(`firstSteps.${name}`)} facts={[hint]} />
            {isDone[name] ? (
              <Badge tone="good">{text("done")}</Badge>
            ) : (
              <PlaceLink href={href} look="plain">
                {text(`firstSteps.${name}Action`)}
              </PlaceLink>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
