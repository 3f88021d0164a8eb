/** The one place for more time: who has it, for one activity or for the whole course. */
import { useNavigate, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { Extension } from "../../../client/contract.ts";
import { useCommand, usePages } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { pointsText } from "../../../shared/numbers.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { Menu } from "../../../ui/menu.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import { ChooseOwner, useExtendable } from "./choose-owner.tsx";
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
                <Row key={each.extensionId} extension={each} onEdit={() => setDialog(each)} />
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

function Row({ extension, onEdit }: { readonly extension: Extension; readonly onEdit: () => void }) {
  const { timeZone } = useCourse();
  const remove = useCommand("activities.removeExtension");
  const [isRemoving, setRemoving] = useState(false);
  const { extensionId, name, activityId, activityTitle, reason } = extension;
  return (
    <li className="work-row">
      <div className="grow">
        <p className="item-title">{name}</p>
        <p>{activityId === null ? text("extensions.wholeCourse") : activityTitle}</p>
        <p className="faint">{givenText(extension, timeZone) || text("extensions.overtaken")}</p>
        {reason !== "" && <p className="faint preserve">{reason}</p>}
      </div>
      <IfOpen>
        <Menu
          label={text("actionsFor", { name })}
          actions={[
            { id: "edit", label: text("edit"), run: onEdit },
            { id: "remove", label: text("remove"), isDangerous: true, run: () => setRemoving(true) },
          ]}
        />
      </IfOpen>
      <ConfirmDialog
        title={text("extensions.removeTitle", { name })}
        isOpen={isRemoving}
        onClose={() => setRemoving(false)}
        confirmLabel={text("remove")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => void (await remove.run({ extensionId }, key))}
      >
        <p>{text("extensions.removeHint")}</p>
      </ConfirmDialog>
    </li>
  );
}

function givenText(extension: Extension, timeZone: string): string {
  const { timeFactor, extraMinutes, extraAttempts, extraLateDays } = extension;
  const dates = (["opensAt", "dueAt", "closesAt"] as const).map((name) => {
    const at = extension[name];
    return at !== null && text(`work.${name}`, { when: dateTimeIn(at, timeZone) });
  });
  return inOneLine(
    ...dates,
    timeFactor !== null && text("extensions.factorOf", { factor: pointsText(timeFactor) }),
    extraMinutes > 0 && text("extensions.minutesOf", { count: extraMinutes }),
    extraAttempts > 0 && text("extensions.attemptsOf", { count: extraAttempts }),
    extraLateDays > 0 && text("extensions.lateDaysOf", { count: extraLateDays }),
  );
}
