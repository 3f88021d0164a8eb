/** Says on the page of an assignment how the tutor helps with it. */

import { useRead } from "../../../client/data.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { text } from "../../../ui/text.ts";
import "../teaching-messages.ts";

const ChangeWorkMode = lazyPart(async () => (await import("./set-work-mode.tsx")).ChangeWorkMode);

const OpenMaterials = lazyPart(
  async () => (await import("../../materials/contents/open-materials.tsx")).OpenMaterials,
);

interface Props {
  readonly courseId: string;
  readonly workId: string;
  /** For an exam that is taken in a room. */
  readonly isInRoom?: boolean;
}

export function WorkMode({ courseId, workId, isInRoom = false }: Props) {
  const course = useRead("courses.getCourse", { courseId }).data;
  const modes = useRead("tutor.listWorkModes", { courseId }).data;
  const work = modes?.items.find((item) => item.workId === workId);
  if (course === undefined || work === undefined) return null;
  const isClosedBook = work.mode === "closed_book";
  const mayChange = course.mayManage && isOpen(course);
  return (
    <>
      {(modes?.enabled || isClosedBook) && (
        <section className="section" aria-labelledby="work-mode">
          <h2 id="work-mode">{text("workMode.title")}</h2>
          <div className="row">
            <div className="grow">
              <p className="item-title">{text(`workMode.name.${work.mode}`)}</p>
              <p className="soft">{text(`workMode.hint.${work.mode}`)}</p>
            </div>
            {mayChange && <ChangeWorkMode courseId={courseId} work={work} />}
          </div>
        </section>
      )}
      {(isClosedBook || isInRoom) && (
        <OpenMaterials
          courseId={courseId}
          activityId={workId}
          isInRoom={isInRoom}
          mayTeach={course.mayTeach}
          mayChange={mayChange}
        />
      )}
    </>
  );
}
