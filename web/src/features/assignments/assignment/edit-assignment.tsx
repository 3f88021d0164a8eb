/** The page that creates or edits an assignment, with its files and rubric. */

import { useParams, useRouter } from "@tanstack/react-router";
import { useRef, useState } from "react";
import { numberIn } from "../../../../../src/shared/text/typed-number.ts";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Assignment, Course } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { AssignToField } from "../../../shared/assign/assign-to.tsx";
import { AssistantLimits, forgetIfForbidden } from "../../../shared/assign/assistant-limits.tsx";
import { isOpen } from "../../../shared/course/course-context.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { courseImages } from "../../../shared/editor/course-images.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { CategoryField } from "../../../shared/grading/category-field.tsx";
import { bestOf, type CriterionDraft, criteriaOf } from "../../../shared/grading/rubric-draft.ts";
import { RubricGrid } from "../../../shared/grading/rubric-grid.tsx";
import { canScale, ScaleChoice } from "../../../shared/grading/scale-choice.tsx";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { ConflictNotice } from "../../../ui/forms/conflict-notice.tsx";
import { useKeptState } from "../../../ui/forms/draft.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import type { ValuesOf } from "../../../ui/forms/form-for.ts";
import { MoreOptions } from "../../../ui/forms/more-options.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { locale, text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { Attachments } from "../attachments/attachments.tsx";
import { NewAttachments, useNewAttachments } from "../attachments/new-attachments.tsx";
import { form, SettingsFields, settingLabels, settingsSaid } from "./settings-fields.tsx";
import {
  type FoundRubric,
  startingCriteria,
  testPointsOf,
  useSaveAssignment,
} from "./use-save-assignment.ts";
import "../messages.ts";
import "../assignments.css";

export function EditAssignmentPage() {
  const { courseId = "", assignmentId } = useParams({ strict: false });
  const course = useRead("courses.getCourse", { courseId });
  return (
    <>
      <PageHead title={text(assignmentId === undefined ? "assignments.create" : "assignments.editTitle")} />
      <Loaded of={course}>
        {(found) => {
          if (!found.mayTeach || !isOpen(found))
            return <EmptyState icon="lock" title={text("assignments.cannotEdit")} />;
          if (assignmentId === undefined) return <AssignmentForm course={found} />;
          return <ExistingAssignment key={assignmentId} course={found} assignmentId={assignmentId} />;
        }}
      </Loaded>
    </>
  );
}

function ExistingAssignment({
  course,
  assignmentId,
}: {
  readonly course: Course;
  readonly assignmentId: string;
}) {
  const assignment = useRead("assignments.getAssignment", { assignmentId });
  const rubric = useRead("assignments.getRubric", { assignmentId });
  const [restarts, setRestarts] = useState(0);
  async function restart() {
    await Promise.all([assignment.refetch(), rubric.refetch()]);
    setRestarts(restarts + 1);
  }
  return (
    <Loaded of={rubric}>
      {(foundRubric) => (
        <Loaded of={assignment}>
          {(found) => (
            <AssignmentForm
              key={restarts}
              course={course}
              current={found}
              rubric={foundRubric}
              onRestart={restart}
            />
          )}
        </Loaded>
      )}
    </Loaded>
  );
}

interface AssignmentFormProps {
  readonly course: Course;
  /** Absent for a new assignment, like the next two. */
  readonly current?: Assignment;
  readonly rubric?: FoundRubric;
  /** Starts over with what the school has now. */
  readonly onRestart?: () => Promise<void>;
}

function AssignmentForm({
  course: { courseId, timeZone, hasSections },
  current,
  rubric,
  onRestart,
}: AssignmentFormProps) {
  const router = useRouter();
  // What the fields began with. New data from the server never changes it.
  const [assignment] = useState(current);
  const { save, conflict, keepMine, hiding } = useSaveAssignment(courseId, assignment, rubric);
  const draft = `assignment:${assignment?.assignmentId ?? `new:${courseId}`}`;
  const [criteria, setCriteria] = useKeptState<readonly CriterionDraft[]>({
    name: draft,
    version: assignment?.version,
    field: "criteria",
    initial: () => startingCriteria(rubric),
    parse: criteriaOf,
  });
  const [points, setPoints] = useState(String(assignment?.pointsMax ?? 100));
  const newFiles = useNewAttachments(courseId, draft);
  const wasPublished = assignment?.state === "published";
  const publishes = useRef(wasPublished);
  const gradedCount = (assignment?.counts?.submitted ?? 0) - (assignment?.counts?.toGrade ?? 0);
  const hasRubric = criteria.length > 0;
  const testPoints = testPointsOf(rubric);
  const [scales, setScales] = useState(true);
  const mayScale = useRead("courses.getCourse", { courseId }).data?.mayManage === true;
  const scalesFrom =
    mayScale && gradedCount > 0 && !hasRubric && assignment && canScale(assignment.pointsMax, points)
      ? assignment.pointsMax
      : null;
  // A module's "Add" menu links here. The id is empty for the items outside all modules.
  const [moduleId] = useState(() => new URLSearchParams(location.search).get("module"));

  async function submit(values: ValuesOf<typeof form>, key: string) {
    const settings = settingsSaid(values);
    const published = publishes.current;
    const attachmentIds = newFiles.files.map(({ attachmentId }) => attachmentId);
    const saved = await warnBeforeLeaving(
      save(
        {
          settings,
          published,
          criteria,
          attachmentIds,
          scalesGrades: scalesFrom === null || scales,
          moduleId: moduleId ?? undefined,
        },
        key,
      ).catch(forgetIfForbidden(draft)),
    );
    if (saved === null) return notSent;
    const { assignmentId, needsReview } = saved;
    const done = published && !wasPublished ? "assignments.publishedNow" : "assignments.saved";
    toast(needsReview ? text("rubric.proposed") : text(done, { title: settings.title }));
    if (moduleId !== null) router.history.replace(places.contents(courseId));
    else router.history.replace((needsReview ? places.rubric : places.assignment)(courseId, assignmentId));
    return undefined;
  }

  const submitButton = (label: string, published: boolean, isPending: boolean) => (
    <Button
      type="submit"
      look={published ? "primary" : "plain"}
      isPending={isPending && publishes.current === published}
      isDisabled={conflict !== null || newFiles.uploads.pending > 0}
      onPress={() => {
        publishes.current = published;
      }}
    >
      {label}
    </Button>
  );
  const assignTo = (
    <AssignToField
      {...form.field("assignTo")}
      courseId={courseId}
      activityId={assignment?.assignmentId}
      dates={["opensAt", "dueAt", "closesAt"]}
      isAlwaysShown
    />
  );
  const showsSections = hasSections && assignment !== undefined;
  const rubricFields = (
    <fieldset className="setting-section">
      <legend>{text("rubric.title")}</legend>
      {!hasRubric && <p className="faint">{text("rubric.templatesHint")}</p>}
      <RubricGrid criteria={criteria} onChange={setCriteria} points={numberIn(points)} />
    </fieldset>
  );
  const back = assignment
    ? places.assignment(courseId, assignment.assignmentId)
    : (moduleId === null ? places.work : places.contents)(courseId);
  return (
    <Form form={form} draft={draft} version={assignment?.version} onSubmit={submit}>
      {({ isPending }) => (
        <>
          {wasPublished && <AssistantLimits courseId={courseId} kind="assignment" />}
          {assignment && rubric?.proposal?.state === "proposed" && (
            <Notice tone="warm" title={text("assignments.rubricPending")}>
              <PlaceLink href={places.rubric(courseId, assignment.assignmentId)}>
                {text("rubric.previewTitle")}
              </PlaceLink>
            </Notice>
          )}
          <TextField
            {...form.field("title")}
            label={text("title")}
            defaultValue={assignment?.title ?? ""}
            autoFocus={assignment === undefined}
          />
          <RichTextField
            label={text("assignments.instructions")}
            {...form.field("instructions")}
            defaultValue={assignment?.instructions ?? ""}
            rows={6}
            isCompact={assignment === undefined}
            images={courseImages(courseId)}
          />
          {current === undefined ? (
            <NewAttachments {...newFiles} />
          ) : (
            <Attachments assignment={current} mayChange />
          )}
          <div className="setting-pair">
            <CourseDateField
              {...form.field("dueAt")}
              label={text("assignments.due")}
              hint={text("assignments.dueHint", { zone: timeZone })}
              at={assignment?.dueAt ?? null}
              timeZone={timeZone}
            />
            <NumberField
              label={text("assignments.points")}
              {...(hasRubric && {
                hint:
                  testPoints > 0
                    ? text("assignments.pointsWithTests", { count: testPoints })
                    : text("assignments.pointsFromRubric"),
              })}
              {...form.field("pointsMax")}
              value={hasRubric ? String(bestOf(criteria) + testPoints) : points}
              onChange={setPoints}
              isReadOnly={hasRubric}
            />
            <CategoryField
              {...form.field("categoryId")}
              courseId={courseId}
              activityId={assignment?.assignmentId}
            />{" "}
          </div>
          {scalesFrom !== null && (
            <ScaleChoice before={scalesFrom} typed={points} scales={scales} onChange={setScales} />
          )}
          {showsSections && assignTo}
          {assignment !== undefined && rubricFields}
          <MoreOptions label={text(assignment ? "moreOptions" : "assignments.moreOptions")}>
            {!showsSections && assignTo}
            {assignment === undefined && rubricFields}
            <SettingsFields courseId={courseId} timeZone={timeZone} assignment={assignment} />
          </MoreOptions>
          <div className="save-bar stack-tight">
            {conflict !== null && (
              <ConflictNotice
                title={text("assignments.conflict")}
                onKeepMine={() => keepMine(conflict)}
                onUseTheirs={() => {
                  forgetDraft(draft);
                  void onRestart?.();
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
            {/* Enter presses the first button, so that one never publishes or unpublishes. */}
            <div className="row">
              {wasPublished
                ? submitButton(text("save"), true, isPending)
                : submitButton(text("assignments.saveDraft"), false, isPending)}
              {!wasPublished && submitButton(text("assignments.publish"), true, isPending)}
              {wasPublished &&
                assignment.counts?.submitted === 0 &&
                submitButton(text("assignments.unpublish"), false, isPending)}
              <PlaceLink look="quiet" href={back}>
                {text("cancel")}
              </PlaceLink>
            </div>
          </div>
        </>
      )}
    </Form>
  );
}

/** A busy server can ask for another try, which needs the tab. */
function warnBeforeLeaving<Result>(saving: Promise<Result>): Promise<Result> {
  const ask = (event: BeforeUnloadEvent) => event.preventDefault();
  addEventListener("beforeunload", ask);
  return saving.finally(() => removeEventListener("beforeunload", ask));
}
