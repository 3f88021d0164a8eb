/** One student's extensions, and their accommodations for the whole course. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { usePages } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { ChooseOwner, useExtendable } from "./choose-owner.tsx";
import { ExtensionRow } from "./extension-row.tsx";
import { ExtensionDialog, type Target } from "./set-extension.tsx";
import "../staff-messages.ts";

export function StudentExtensions({
  studentId,
  name,
}: {
  readonly studentId: string;
  readonly name: string;
}) {
  const { courseId } = useCourse();
  const list = usePages("activities.listExtensions", { courseId, studentId });
  const { activities } = useExtendable(courseId);
  const [dialog, setDialog] = useState<Target | { readonly groupWorkId: string } | null>(null);
  const close = () => setDialog(null);
  const extend = (activityId: string | null) => setDialog({ activityId, studentId, groupId: null, name });
  const actions = [
    { id: courseId, label: text("extensions.wholeCourse"), run: () => extend(null) },
    ...activities.map(({ activityId, title, groupSetId }) => ({
      id: activityId,
      label: title,
      // Group work can only be extended for a whole group.
      run: () => (groupSetId === null ? extend(activityId) : setDialog({ groupWorkId: activityId })),
    })),
  ];
  return (
    <section className="stack-tight" aria-label={text("extensions.ofStudent")}>
      <h3>{text("extensions.ofStudent")}</h3>
      <Paged of={list}>
        {(all) =>
          all.length === 0 ? (
            <p className="soft">{text("extensions.usual")}</p>
          ) : (
            <ul className="list">
              {all.map((each) => (
                <ExtensionRow key={each.extensionId} extension={each} onEdit={() => setDialog(each)}>
                  {each.groupId !== null && <p className="item-title">{each.name}</p>}
                </ExtensionRow>
              ))}
            </ul>
          )
        }
      </Paged>
      <IfOpen>
        <div>
          <Menu
            label={text("extensions.add")}
            button={{ text: text("extensions.add"), icon: "clock", look: "plain" }}
            actions={actions}
          />
        </div>
      </IfOpen>
      {dialog !== null &&
        ("groupWorkId" in dialog ? (
          <ChooseOwner
            courseId={courseId}
            activityId={dialog.groupWorkId}
            onChoose={setDialog}
            onClose={close}
          />
        ) : (
          <ExtensionDialog courseId={courseId} target={dialog} onClose={close} />
        ))}
    </section>
  );
}
