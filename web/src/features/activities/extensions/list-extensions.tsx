/** The one place for more time: who has it, for one activity or for the whole course. */
import { useNavigate, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { usePages } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import { ChooseOwner, useExtendable } from "./choose-owner.tsx";
import { ExtensionRow } from "./extension-row.tsx";
import { ExtensionDialog, type Target } from "./set-extension.tsx";
import "../staff-messages.ts";

export function MoreTimePage() {
  const { courseId } = useCourse();
  const navigate = useNavigate();
  const { activity: activityId = "" } = useSearch({ strict: false });
  const list = usePages("activities.listExtensions", { courseId, ...(activityId !== "" && { activityId }) });
  const { options } = useExtendable(courseId);
  const [dialog, setDialog] = useState<Target | "choose" | null>(null);
  const close = () => setDialog(null);
  const show = (activity: string) =>
    void navigate({
      to: "/courses/$courseId/work/more-time",
      params: { courseId },
      search: activity === "" ? {} : { activity },
      replace: true,
    });
  return (
    <section className="section" aria-labelledby="more-time">
      <h2 id="more-time">{labelOf("course.moreTime")}</h2>
      <p className="soft prose">{text("extensions.lead")}</p>
      <div className="work-bar">
        <Select
          label={text("show")}
          value={activityId}
          onChange={show}
          options={[{ value: "", label: text("extensions.anyWork") }, ...options]}
        />
        <IfOpen>
          <Button look="primary" icon="plus" onPress={() => setDialog("choose")}>
            {text("extensions.add")}
          </Button>
        </IfOpen>
      </div>
      <Paged of={list}>
        {(all) =>
          all.length === 0 ? (
            <EmptyState icon="clock" title={text("extensions.none")} />
          ) : (
            <ul className="list">
              {all.map((each) => (
                <ExtensionRow key={each.extensionId} extension={each} onEdit={() => setDialog(each)}>
                  <p className="item-title">
                    {each.studentId === null ? (
                      each.name
                    ) : (
                      <StudentName personId={each.studentId} name={each.name} />
                    )}
                  </p>
                </ExtensionRow>
              ))}
            </ul>
          )
        }
      </Paged>
      {dialog === "choose" ? (
        <ChooseOwner courseId={courseId} activityId={activityId} onChoose={setDialog} onClose={close} />
      ) : (
        dialog !== null && <ExtensionDialog courseId={courseId} target={dialog} onClose={close} />
      )}
    </section>
  );
}
