/** The live classes of a course: those that are live or coming up, and past ones. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { usePages } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { classPath, whenText } from "../classes.ts";
import { AttendanceGrading } from "../roll-call/set-attendance-grading.tsx";
import { ClassForm } from "./class-form.tsx";

type Classes = ReturnType<typeof usePages<"live-classes.listClasses">>;

export function ClassesPage() {
  const course = useCourse();
  const { courseId, mayTeach } = course;
  const [isCreating, setCreating] = useState(false);
  const [isGrading, setGrading] = useState(false);
  const upcoming = usePages("live-classes.listClasses", { courseId });
  const past = usePages("live-classes.listClasses", { courseId, isPast: true });
  return (
    <>
      <section className="section" aria-labelledby="upcoming">
        <div className="row row-apart">
          <h2 id="upcoming">{text("live-classes.upcoming")}</h2>
          {mayTeach && isOpen(course) && (
            <div className="row">
              {course.mayManage && (
                <Button onPress={() => setGrading(true)}>{text("live-classes.grading")}</Button>
              )}
              <Button look="primary" icon="plus" onPress={() => setCreating(true)}>
                {text("live-classes.new")}
              </Button>
            </div>
          )}
        </div>
        <Loaded of={upcoming}>
          {({ pages }) =>
            pages[0]?.items.length === 0 ? (
              <EmptyState
                icon="camera"
                title={text("live-classes.none")}
                hint={text(mayTeach ? "live-classes.noneTeach" : "live-classes.noneStudent")}
              />
            ) : (
              <ClassList classes={upcoming} />
            )
          }
        </Loaded>
      </section>
      {(past.data?.pages[0]?.items.length ?? 0) > 0 && (
        <section className="section" aria-labelledby="past">
          <h2 id="past">{text("live-classes.past")}</h2>
          <ClassList classes={past} />
        </section>
      )}
      {isGrading && <AttendanceGrading courseId={courseId} onClose={() => setGrading(false)} />}
      {isCreating && <ClassForm courseId={courseId} edited={null} onClose={() => setCreating(false)} />}
    </>
  );
}

function ClassList({ classes }: { readonly classes: Classes }) {
  const mine = new Map(
    classes.data?.pages
      .flatMap(({ myAttendance }) => myAttendance)
      .map(({ classId, status }) => [
        classId,
        text("live-classes.attendance.mine", { status: text(`live-classes.attendance.${status}`) }),
      ]),
  );
  return (
    <>
      <ul className="list">
        {classes.data?.pages
          .flatMap(({ items }) => items)
          .map((each) => (
            <li key={each.classId}>
              <div className="grow">
                <PlaceLink className="item-title" href={classPath(each)}>
                  {each.title}
                </PlaceLink>
                <p className="faint">{whenText(each)}</p>
                {mine.has(each.classId) && <p>{mine.get(each.classId)}</p>}
              </div>
              {each.isInRoom && <Badge>{text("live-classes.where.room")}</Badge>}
              {each.state === "live" && <Badge tone="danger">{text("live-classes.state.live")}</Badge>}
            </li>
          ))}
      </ul>
      {classes.hasNextPage && (
        <div>
          <Button isPending={classes.isFetchingNextPage} onPress={() => void classes.fetchNextPage()}>
            {text("live-classes.showMore")}
          </Button>
        </div>
      )}
    </>
  );
}
