/** Courses of the catalog, each with the way to join it. */
import { Link, useNavigate } from "@tanstack/react-router";
import { useId, useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { Spine } from "../courses/course/spine.tsx";
import { JoinCourseDialog } from "../courses/members/join-course.tsx";

type Recommended = ReadOutput<"recommendations.listRecommendedCourses">["items"][number];
export type CatalogCourse = Omit<Recommended, "reason"> & Partial<Pick<Recommended, "reason">>;

export function CatalogCards({ courses }: { readonly courses: readonly CatalogCourse[] }) {
  const navigate = useNavigate();
  const { run } = useCommand("recommendations.joinCatalogCourse");
  const [chosen, setChosen] = useState<CatalogCourse | null>(null);

  async function join(key: string) {
    if (chosen === null) return;
    const { courseId, title } = chosen.course;
    await run({ courseId }, key);
    toast(text("join.done", { title }));
    await navigate({ to: "/courses/$courseId/home", params: { courseId } });
  }

  return (
    <>
      <ul className="courses">
        {courses.map((each) => (
          <li key={each.course.courseId}>
            <Card entry={each} onJoin={() => setChosen(each)} />
          </li>
        ))}
      </ul>
      <JoinCourseDialog isOpen={chosen?.joining === "code"} onClose={() => setChosen(null)} />
      <ConfirmDialog
        title={text("catalog.joinTitle", { title: chosen?.course.title ?? "" })}
        isOpen={chosen?.joining === "open"}
        onClose={() => setChosen(null)}
        confirmLabel={text("catalog.joinSubmit")}
        cancelLabel={text("cancel")}
        onConfirm={join}
      >
        <p>{text("catalog.joinText")}</p>
      </ConfirmDialog>
    </>
  );
}

function Card({ entry, onJoin }: { readonly entry: CatalogCourse; readonly onJoin: () => void }) {
  const titleId = useId();
  const { course, summary, instructors, joining, reason } = entry;
  const reasonKind = reason?.kind === "used_together" ? "takenTogether" : reason?.kind;
  return (
    <article className="course-card">
      <Spine code={course.code} />
      <div className="course-card-text">
        <h3 id={titleId}>
          <bdi>{course.title}</bdi>
        </h3>
        <p className="faint">{[course.term, ...instructors].join(" · ")}</p>
        {summary !== "" && <p className="course-card-summary">{summary}</p>}
        {reasonKind !== undefined && (
          <p className="recommendation-reason">
            {text(`recommended.reason.${reasonKind}`, { about: reason?.about ?? "" })}
          </p>
        )}
        <div className="row">
          {joining === "member" && (
            <Link
              to="/courses/$courseId/home"
              params={{ courseId: course.courseId }}
              aria-describedby={titleId}
            >
              {text("catalog.member")}
            </Link>
          )}
          {joining === "ask" && <span className="faint">{text("catalog.ask")}</span>}
          {(joining === "open" || joining === "code") && (
            <Button icon={joining === "open" ? "plus" : "key"} aria-describedby={titleId} onPress={onJoin}>
              {text(joining === "open" ? "catalog.join" : "catalog.code")}
            </Button>
          )}
        </div>
      </div>
    </article>
  );
}
