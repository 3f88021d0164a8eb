/** Says on the page of an assignment how the tutor helps with it. */

import { useRead } from "../../../client/data.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { text } from "../../../ui/text.ts";
import "../teaching-messages.ts";

const ChangeWorkMode = lazyPart(async () => (await import("./set-work-mode.tsx")).ChangeWorkMode);

export function WorkMode({ courseId, workId }: { readonly courseId: string; readonly workId: string }) {
  const course = useRead("courses.getCourse", { courseId }).data;
  const modes = useRead("tutor.listWorkModes", { courseId }).data;
  const work = modes?.items.find((item) => item.workId === workId);
  if (course === undefined || work === undefined) return null;
  if (!modes?.enabled && work.mode !== "closed_book") return null;
  return (
    <section className="section" aria-labelledby="work-mode">
      <h2 id="work-mode">{text("workMode.title")}</h2>
      <div className="row">
        <div className="grow">
          <p className="item-title">{text(`workMode.name.${work.mode}`)}</p>
          <p className="soft">{text(`workMode.hint.${work.mode}`)}</p>
        </div>
        {course.mayManage && isOpen(course) && <ChangeWorkMode courseId={courseId} work={work} />}
      </div>
    </section>
  );
}
