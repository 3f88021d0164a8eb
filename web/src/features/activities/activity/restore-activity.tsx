/** The deleted work of a course. */
import { Paged } from "../../../app/frame/loaded.tsx";
import type { Activity } from "../../../client/contract.ts";
import { useCommand, usePages } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen, UnlessLimited } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { dateTimeText, EmptyState } from "../../../ui/elements.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { labelOf, text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { kindText } from "./activity-facts.tsx";
import "../staff-messages.ts";

export function TrashPage() {
  const { courseId } = useCourse();
  const list = usePages("activities.listActivities", { courseId, isDeleted: true });
  return (
    <section className="section" aria-labelledby="trash">
      <h2 id="trash">{labelOf("course.deletedWork")}</h2>
      <p className="soft prose">{text("work.trashLead")}</p>
      <Paged of={list}>
        {(all) =>
          all.length === 0 ? (
            <EmptyState icon="task" title={text("work.trashEmpty")} />
          ) : (
            <ul className="list">
              {all.map((activity) => (
                <Deleted key={activity.activityId} activity={activity} />
              ))}
            </ul>
          )
        }
      </Paged>
    </section>
  );
}

function Deleted({ activity }: { readonly activity: Activity }) {
  const { activityId, title, deletedAt } = activity;
  const restore = useCommand("activities.restoreActivity");
  const run = () =>
    restore.run({ activityId }).then(
      () => toast(text("work.restored", { title })),
      (error) => toast(reasonOf(error)),
    );
  return (
    <li>
      <div className="grow">
        <p className="item-title">{title}</p>
        <p className="faint">
          {inOneLine(
            kindText(activity),
            deletedAt !== null && text("work.deletedAt", { when: dateTimeText(deletedAt) }),
          )}
        </p>
      </div>
      <IfOpen>
        <UnlessLimited activityId={activityId}>
          <Button
            aria-label={text("work.restoreOne", { title })}
            isPending={restore.isPending}
            onPress={() => void run()}
          >
            {text("restore")}
          </Button>
        </UnlessLimited>
      </IfOpen>
    </li>
  );
}
