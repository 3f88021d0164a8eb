/** The details of an assignment, under Set up: its instructions, files, dates and rules. */

import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Assignment, Course } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { AssignToField } from "../../../shared/assign/assign-to.tsx";
import { AssistantLimits, forgetIfForbidden } from "../../../shared/assign/assistant-limits.tsx";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { courseImages } from "../../../shared/editor/course-images.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { CategoryField } from "../../../shared/grading/category-field.tsx";
import { canScale, ScaleChoice } from "../../../shared/grading/scale-choice.tsx";
import { SaveButton, useActivityPage } from "../../../shared/work/page-context.tsx";
import { ConflictNotice } from "../../../ui/forms/conflict-notice.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import type { ValuesOf } from "../../../ui/forms/form-for.ts";
import { MoreOptions } from "../../../ui/forms/more-options.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { locale, text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { Attachments } from "../attachments/attachments.tsx";
import { form, SettingsFields, settingLabels, settingsSaid } from "./settings-fields.tsx";
import { useSaveAssignment } from "./use-save-assignment.ts";
import "../messages.ts";
import "../assignments.css";

export function AssignmentDetails({ course }: { readonly course: Course }) {
  const { assignmentId = "" } = useParams({ strict: false });
  const assignment = useRead("assignments.getAssignment", { assignmentId });
  const [restarts, setRestarts] = useState(0);
  async function restart() {
    await assignment.refetch();
    setRestarts(restarts + 1);
  }
  return (
    <Loaded of={assignment}>
      {(found) => <DetailsForm key={restarts} course={course} current={found} onRestart={restart} />}
    </Loaded>
  );
}

interface DetailsFormProps {
  readonly course: Course;
  readonly current: Assignment;
  /** Starts over with what the school has now. */
  readonly onRestart: () => Promise<void>;
}

function DetailsForm({
  course: { courseId, timeZone, hasSections, mayManage },
  current,
  onRestart,
}: DetailsFormProps) {
  // What the fields began with. New data from the server never changes it.
  const [assignment] = useState(current);
  const { assignmentId, counts } = assignment;
  const { save, conflict, keepMine, hiding } = useSaveAssignment(assignment);
  const { onSaved } = useActivityPage();
  const draft = `assignment:${assignmentId}`;
  const rubric = useRead("assignments.getRubric", { assignmentId }).data?.rubric ?? null;
  const [points, setPoints] = useState(String(assignment.pointsMax));
  const [scales, setScales] = useState(true);
  const hasGrades = counts !== null && counts.submitted > counts.toGrade;
  const asksToScale = mayManage && hasGrades && rubric === null && canScale(assignment.pointsMax, points);

  async function submit(values: ValuesOf<typeof form>) {
    const settings = settingsSaid(values);
    const saving = save(settings, { scalesGrades: !asksToScale || scales }).catch(forgetIfForbidden(draft));
    if (!(await warnBeforeLeaving(saving))) return notSent;
    toast(text("assignments.saved", { title: settings.title }));
    forgetDraft(draft);
    await onRestart();
    return onSaved();
  }

  const assignTo = (
    <AssignToField
      {...form.field("assignTo")}
      courseId={courseId}
      activityId={assignmentId}
      dates={["opensAt", "dueAt", "closesAt"]}
      isAlwaysShown
    />
  );
  return (
    <Form form={form} draft={draft} version={assignment.version} onSubmit={submit}>
      {({ isPending }) => (
        <div className="stack work-form">
          {current.state === "published" && <AssistantLimits courseId={courseId} kind="assignment" />}
          <TextField {...form.field("title")} label={text("title")} defaultValue={assignment.title} />
          <RichTextField
            label={text("assignments.instructions")}
            {...form.field("instructions")}
            defaultValue={assignment.instructions}
            rows={6}
            isCompact
            images={courseImages(courseId)}
          />
          <Attachments assignment={current} mayChange />
          <CourseDateField
            {...form.field("dueAt")}
            label={text("assignments.due")}
            hint={text("assignments.dueHint", { zone: timeZone })}
            at={assignment.dueAt}
            timeZone={timeZone}
          />
          <div className="setting-pair">
            <NumberField
              label={text("assignments.points")}
              {...(rubric !== null && { hint: pointsHint(rubric.testPoints) })}
              {...form.field("pointsMax")}
              value={rubric === null ? points : String(assignment.pointsMax)}
              onChange={setPoints}
              isReadOnly={rubric !== null}
            />
            <CategoryField {...form.field("categoryId")} courseId={courseId} activityId={assignmentId} />
          </div>
          {asksToScale && (
            <ScaleChoice before={assignment.pointsMax} typed={points} scales={scales} onChange={setScales} />
          )}
          {hasSections && assignTo}
          <MoreOptions label={text("assignments.moreOptions")}>
            {!hasSections && assignTo}
            <SettingsFields courseId={courseId} timeZone={timeZone} assignment={assignment} />
          </MoreOptions>
          <div className="save-bar stack-tight">
            {conflict !== null && (
              <ConflictNotice
                title={text("assignments.conflict")}
                onKeepMine={() => keepMine(conflict)}
                onUseTheirs={() => {
                  forgetDraft(draft);
                  void onRestart();
                }}
              >
                <p>
                  {text("assignments.contested", {
                    fields: new Intl.ListFormat(locale).format(
                      conflict.contested.map((name) => text(settingLabels[name])),
                    ),
                  })}
                </p>
              </ConflictNotice>
            )}
            {hiding !== null && (
              <Notice tone="warm">{text("assignments.hidesDrafts", { count: hiding.count })}</Notice>
            )}
            <div>
              <SaveButton draft={draft} isPending={isPending} isDisabled={conflict !== null}>
                {text("save")}
              </SaveButton>
            </div>
          </div>
        </div>
      )}
    </Form>
  );
}

const pointsHint = (testPoints: number) =>
  testPoints > 0
    ? text("assignments.pointsWithTests", { count: testPoints })
    : text("assignments.pointsFromRubric");

/** Warns before the tab is closed during a save, because a busy server can ask the page to try again. */
function warnBeforeLeaving<Result>(saving: Promise<Result>): Promise<Result> {
  const ask = (event: BeforeUnloadEvent) => event.preventDefault();
  addEventListener("beforeunload", ask);
  return saving.finally(() => removeEventListener("beforeunload", ask));
}
