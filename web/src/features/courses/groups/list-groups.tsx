/** The groups of a course. Instructors form them; students see and choose theirs. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Course, ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../course-pages.css";
import { GroupDesk } from "./group-desk.tsx";
import { GroupSetDialog } from "./group-set-dialog.tsx";
import "../messages.ts";
import { UnlessLimited } from "../../../shared/course/if-open.tsx";
import { MyGroups } from "./my-groups.tsx";

export type GroupSet = ReadOutput<"courses.listGroupSets">["items"][number];
type Open = "create" | "update" | "remove" | null;

export function GroupsPage() {
  const course = useCourse();
  const sets = useRead("courses.listGroupSets", { courseId: course.courseId });
  return (
    <Loaded of={sets}>
      {({ items }) =>
        course.mayTeach ? <GroupSets course={course} sets={items} /> : <MyGroups sets={items} />
      }
    </Loaded>
  );
}

function GroupSets({ course, sets }: { readonly course: Course; readonly sets: readonly GroupSet[] }) {
  const { run: remove } = useCommand("courses.removeGroupSet");
  const [chosenId, setChosenId] = useState<string | null>(null);
  const [open, setOpen] = useState<Open>(null);
  const close = () => setOpen(null);
  const set = sets.find(({ groupSetId }) => groupSetId === chosenId) ?? sets[0] ?? null;

  function restore({ groupSetId, name }: GroupSet) {
    remove({ groupSetId, restore: true }).then(
      () => toast(text("groups.setRestored", { name })),
      () => toast(text("groups.notDone")),
    );
  }

  return (
    <div className="stack-wide">
      <div className="row row-apart">
        {set === null ? (
          <h2>{text("groups.title")}</h2>
        ) : (
          <Select
            label={text("groups.set")}
            options={sets.map(({ groupSetId, name }) => ({ value: groupSetId, label: name }))}
            value={set.groupSetId}
            onChange={setChosenId}
          />
        )}
        {isOpen(course) && (
          <div className="row">
            {set !== null && (
              <UnlessLimited>
                <Button onPress={() => setOpen("update")}>{text("groups.settings")}</Button>
                <Button onPress={() => setOpen("remove")}>{text("groups.removeSet")}</Button>
              </UnlessLimited>
            )}
            <Button icon="plus" onPress={() => setOpen("create")}>
              {text("groups.createSet")}
            </Button>
          </div>
        )}
      </div>
      {set === null ? (
        <EmptyState icon="people" title={text("groups.none")} hint={text("groups.noneHint")} />
      ) : (
        <GroupDesk key={set.groupSetId} set={set} />
      )}
      {open === "create" && (
        <GroupSetDialog
          courseId={course.courseId}
          set={null}
          onClose={close}
          onSaved={({ groupSetId }) => setChosenId(groupSetId)}
        />
      )}
      {open === "update" && (
        <GroupSetDialog courseId={course.courseId} set={set} onClose={close} onSaved={() => undefined} />
      )}
      <ConfirmDialog
        title={text("groups.removeSetTitle", { name: set?.name ?? "" })}
        isOpen={open === "remove"}
        onClose={close}
        confirmLabel={text("groups.removeSet")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          if (set === null) return;
          await remove({ groupSetId: set.groupSetId }, key);
          toast(text("groups.setRemoved", { name: set.name }), () => restore(set));
        }}
      >
        {open === "remove" && set !== null && <Uses set={set} />}
      </ConfirmDialog>
    </div>
  );
}

/** Lists what uses the group set before it's removed. */
function Uses({ set }: { readonly set: GroupSet }) {
  const uses = useRead("courses.listGroupSetUses", { groupSetId: set.groupSetId });
  return (
    <>
      <p>{text("groups.removeSetText", { count: set.memberCount })}</p>
      <Loaded of={uses} lines={1}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="soft">{text("groups.noUses")}</p>
          ) : (
            <>
              <p>{text("groups.uses")}</p>
              <ul>
                {items.map(({ kind, id, title }) => (
                  <li key={id}>
                    {labelOf(`kind.${kind}`)}: {title}
                  </li>
                ))}
              </ul>
            </>
          )
        }
      </Loaded>
    </>
  );
}
