/** What a new school has left to set up. Each step ticks itself off, and the list goes with the last one. */
import { useState } from "react";
import { useMe } from "../../app/frame/me.ts";
import { useRead } from "../../client/data.ts";
import { lazyPart } from "../../shared/lazy-part.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Line } from "../../shared/short-list.tsx";
import { Button } from "../../ui/button.tsx";
import { Badge } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

const CreateCourseDialog = lazyPart(
  async () => (await import("../courses/course/create-course.tsx")).CreateCourseDialog,
);

export function SetUpList() {
  const steps = useSteps();
  const [isCreating, setCreating] = useState(false);
  const done = steps.filter(({ isDone }) => isDone).length;
  const actionOf = ({ name, href }: (typeof steps)[number]) =>
    name === "course" ? (
      <Button onPress={() => setCreating(true)}>{text("admin.start")}</Button>
    ) : (
      <PlaceLink href={href} look="plain">
        {text("admin.start")}
      </PlaceLink>
    );
  return (
    <>
      {done < steps.length && (
        <section className="section" aria-labelledby="setup">
          <h2 id="setup">{text("admin.setup", { done, all: steps.length })}</h2>
          <ul className="list">
            {steps.map((step) => (
              <li key={step.name}>
                <Line
                  href={step.href}
                  title={text(`admin.step.${step.name}`)}
                  facts={[text(`admin.hint.${step.name}`)]}
                />
                {step.isDone ? <Badge tone="good">{text("done")}</Badge> : actionOf(step)}
              </li>
            ))}
          </ul>
        </section>
      )}
      {isCreating && <CreateCourseDialog isOpen isFirst onClose={() => setCreating(false)} term="" />}
    </>
  );
}

/** Empty until everything has loaded, so that a school that is set up never sees the list. */
function useSteps() {
  const { school } = useMe();
  const courses = useRead("courses.listCourses", { view: "all", limit: 1 }).data?.items;
  const students = useRead("identity.listPeople", { role: "student", limit: 1 }).data?.items;
  const backup = useRead("system.getBackup", {}).data;
  const test = useRead("language-models.getTest", {}).data;
  if (!courses || !students || !backup || !test) return [];
  const [course] = courses;
  const steps = [
    { name: "course", href: "/courses", isDone: course !== undefined },
    {
      name: "students",
      href: course === undefined ? "/people" : `/courses/${course.courseId}/people`,
      isDone: students.length > 0,
    },
    { name: "firstBackup", href: "/backups", isDone: backup.createdAt !== null },
    { name: "model", href: "/language-models", isDone: test.model !== null },
    { name: "twoStep", href: "/school", isDone: school.twoStepRequiredFor !== "nobody" },
  ] as const;
  return steps.filter(({ name }) => name !== "firstBackup" || backup.nightly !== null);
}
