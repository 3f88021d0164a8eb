/** Starts a discussion with the class, with a poll or points if wanted. */

import { Link, useNavigate, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Course } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { AssignToField, assignToIn } from "../../../shared/assign/assign-to.tsx";
import { AttachmentsField } from "../../../shared/attachments/attachments-field.tsx";
import { isOpen } from "../../../shared/course/course-context.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { instantOf } from "../../../shared/dates/course-time.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { useAttachments } from "../attachments.tsx";
import { CourseCrumbs } from "../crumbs.tsx";
import { forumPath, post } from "../post.ts";
import { CategorySelect, useForumSettings } from "./settings.tsx";
import "../messages.ts";
import "../forum.css";

export function StartDiscussionPage() {
  const { courseId = "" } = useParams({ strict: false });
  const course = useRead("courses.getCourse", { courseId });
  return (
    <div className="thread">
      <Loaded of={course}>
        {(loaded) => (
          <>
            <PageHead title={text("discussion.start")} path={<CourseCrumbs course={loaded} />} />
            {isOpen(loaded) ? (
              <DiscussionForm course={loaded} />
            ) : (
              <EmptyState icon="thread" title={text("ask.archived")} />
            )}
          </>
        )}
      </Loaded>
    </div>
  );
}

function DiscussionForm({ course: { courseId, mayTeach, timeZone } }: { readonly course: Course }) {
  const navigate = useNavigate();
  const { allowsAnonymous } = useForumSettings(courseId);
  const draft = `discussion:${courseId}`;
  const files = useAttachments(courseId, draft);
  const [categoryId, setCategoryId] = useState<string>();
  const [hasPoll, setHasPoll] = useState(false);
  const [isGraded, setGraded] = useState(false);

  async function start(fields: Readonly<Record<string, string>>, key: string) {
    const { title = "", body = "", options = "", pointsMax = "", dueAt = "" } = fields;
    const poll = {
      options: options.split("\n").filter((option) => option.trim() !== ""),
      isMultiple: "isMultiple" in fields,
    };
    const started = await post({
      operation: "forum.startDiscussion",
      input: {
        courseId,
        title,
        body,
        categoryId,
        anonymous: "anonymous" in fields,
        attachmentIds: files.ids,
        ...assignToIn(fields),
        ...(hasPoll && { poll }),
        ...(isGraded && { grading: { pointsMax: numberIn(pointsMax), dueAt: instantOf(dueAt, timeZone) } }),
      },
      key,
      title,
      text: body,
      path: forumPath(courseId),
    });
    if (started === null)
      return navigate({ to: "/courses/$courseId/forum", params: { courseId }, replace: true });
    const { threadId } = started;
    await navigate({
      to: "/courses/$courseId/forum/$threadId",
      params: { courseId, threadId },
      replace: true,
    });
  }

  return (
    <Form draft={draft} onSubmit={start}>
      {({ isPending }) => (
        <>
          <TextField label={text("title")} name="title" maxLength={200} autoComplete="off" isRequired />
          <RichTextField label={text("edit.body")} name="body" rows={6} maxLength={10_000} isRequired />
          <AttachmentsField of={files} />
          <CategorySelect courseId={courseId} value={categoryId} onChange={setCategoryId} />
          <Checkbox isSelected={hasPoll} onChange={setHasPoll}>
            {text("discussion.addPoll")}
          </Checkbox>
          {hasPoll && (
            <div className="thread-option stack">
              <TextField
                label={text("discussion.options")}
                hint={text("discussion.optionsHint")}
                name="options"
                rows={4}
                isRequired
              />
              <Checkbox name="isMultiple">{text("discussion.isMultiple")}</Checkbox>
            </div>
          )}
          {mayTeach && (
            <Checkbox isSelected={isGraded} onChange={setGraded}>
              {text("discussion.graded")}
            </Checkbox>
          )}
          {isGraded && (
            <div className="thread-option stack">
              <p className="soft">{text("discussion.gradedHint")}</p>
              <NumberField
                label={text("discussion.points")}
                name="pointsMax"
                defaultValue="10"
                min={0}
                max={10_000}
                step={0.01}
                isRequired
              />
              <CourseDateField label={text("discussion.due")} name="dueAt" at={null} timeZone={timeZone} />
            </div>
          )}
          <AssignToField courseId={courseId} dates={isGraded ? ["opensAt", "dueAt", "closesAt"] : []} />
          {!mayTeach && allowsAnonymous && <Checkbox name="anonymous">{text("ask.anonymous")}</Checkbox>}
          <div className="row">
            <Button type="submit" look="primary" isPending={isPending} isDisabled={files.isBusy}>
              {text("discussion.submit")}
            </Button>
            <Link to="/courses/$courseId/forum" params={{ courseId }} className="button" data-look="quiet">
              {text("cancel")}
            </Link>
          </div>
        </>
      )}
    </Form>
  );
}
