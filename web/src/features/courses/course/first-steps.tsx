/** What to do with a new course. The list goes away once the course has students, and something for them to read or do. */
import type { Course } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Line } from "../../../shared/short-list.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export function FirstSteps({ course: { courseId, joinCode, state } }: { readonly course: Course }) {
  const students = useRead("courses.listEnrollments", { courseId, role: "student", limit: 1 }).data?.items;
  const contents = useRead("materials.getCourseContents", { courseId, limit: 1 }).data?.items;
  const enabled = students?.length === 0 || contents?.length === 0;
  const work = useRead("activities.listActivities", { courseId, limit: 1 }, { enabled }).data?.items;
  if (!students || !contents || !work) return null;
  const isDone = { content: contents.length > 0, assignment: work.length > 0, students: students.length > 0 };
  if (isDone.students && (isDone.content || isDone.assignment)) return null;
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
