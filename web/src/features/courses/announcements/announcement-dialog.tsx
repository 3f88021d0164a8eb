/** Creates or edits an announcement. */

import { useState } from "react";
import { CallError, command, read } from "../../../client/client.ts";
import type { Announcement, Course } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { AssignToField } from "../../../shared/assign/assign-to.tsx";
import { AttachmentsField, useFiles } from "../../../shared/attachments/attachments-field.tsx";
import { PageConflict } from "../../../shared/conflicts/page-conflict.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { fieldOf, instantOf } from "../../../shared/dates/course-time.ts";
import { courseImages } from "../../../shared/editor/course-images.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const form = formFor("courses.postAnnouncement", ["title", "body", "assignTo"], { publishAt: "text" });

export interface AnnouncementDialogProps {
  readonly course: Course;
  /** The announcement to edit; null for a new one. */
  readonly announcement: Announcement | null;
  readonly isOpen: boolean;
  /** After saving, says whether it was scheduled. */
  readonly onClose: (isScheduled?: boolean) => void;
}

export function AnnouncementDialog(props: AnnouncementDialogProps) {
  const { announcement, isOpen, onClose } = props;
  return (
    <Dialog
      title={text(announcement === null ? "announcements.post" : "announcements.edit")}
      isOpen={isOpen}
      onClose={() => onClose()}
    >
      <AnnouncementForm {...props} />
    </Dialog>
  );
}

/** Title and text as one, so that two people's edits can be compared and merged together. */
const joined = ({ title, body }: Pick<Announcement, "title" | "body">) => `${title}\n\n${body.trimEnd()}\n`;
function parted(whole: string): { readonly title: string; readonly body: string } {
  const end = whole.indexOf("\n");
  return end < 0
    ? { title: whole, body: "" }
    : {
        title: whole.slice(0, end),
        body: whole
          .slice(end)
          .replace(/^\n{1,2}/, "")
          .trimEnd(),
      };
}

function AnnouncementForm({ course, announcement, onClose }: AnnouncementDialogProps) {
  const { courseId, timeZone } = course;
  const post = useCommand("courses.postAnnouncement");
  const update = useCommand("courses.updateAnnouncement");
  // The last saved version that this form knows.
  const [begun, setBegun] = useState(announcement);
  const [title, setTitle] = useState(announcement?.title ?? "");
  const draft = `announcement:${announcement?.announcementId ?? `new:${courseId}`}`;
  const [body, setBody] = useState(announcement?.body ?? "");
  const [isPinned, setPinned] = useState(announcement?.isPinned ?? false);
  const isScheduled = announcement?.state === "scheduled";
  const [isLater, setLater] = useState(
    isScheduled && (announcement.needsDate || announcement.postedAt > Date.now()),
  );
  const [at, setAt] = useState(
    isScheduled && !announcement.needsDate ? fieldOf(announcement.postedAt, timeZone) : "",
  );
  const [theirs, setTheirs] = useState<{ readonly base: string; readonly now: Announcement } | null>(null);
  const files = useFiles(
    draft,
    async (uploadId, key) => {
      const { fileId, file } = await command("courses.addAnnouncementFile", { courseId, uploadId }, key);
      return { attachmentId: fileId, file };
    },
    announcement?.files.map(({ fileId, file }) => ({ attachmentId: fileId, file })),
  );
  const isSettled = announcement?.state === "posted";
  const isDraftCourse = course.state === "draft";

  async function save({ assignTo }: ValuesOf<typeof form>, key: string) {
    const publishAt = isLater ? (instantOf(at, timeZone) ?? undefined) : undefined;
    if (begun === null) {
      const input = { courseId, title, body, pinned: isPinned, fileIds: files.ids, assignTo };
      const made = await post.run({ ...input, ...(publishAt === undefined ? {} : { publishAt }) }, key);
      toast(
        made.state === "posted"
          ? text("announcements.posted")
          : made.postedAt > Date.now()
            ? text("announcements.scheduledDone", { when: dateTimeIn(made.postedAt, timeZone) })
            : text("announcements.waits"),
      );
      onClose(made.state === "scheduled");
      return undefined;
    }
    const before = begun.files.map(({ fileId }) => fileId).join();
    try {
      await update.run(
        {
          announcementId: begun.announcementId,
          version: begun.version,
          assignTo,
          ...(title === begun.title ? {} : { title }),
          ...(body === begun.body ? {} : { body }),
          ...(isPinned === begun.isPinned ? {} : { pinned: isPinned }),
          ...(files.ids.join() === before ? {} : { fileIds: files.ids }),
          ...(isSettled || (publishAt ?? null) === begun.postedAt ? {} : { publishAt: publishAt ?? null }),
        },
        key,
      );
    } catch (error) {
      if (!(error instanceof CallError) || error.code !== "stale_version") throw error;
      const now = await read("courses.getAnnouncement", { announcementId: begun.announcementId });
      setTheirs({ base: joined(begun), now });
      return notSent;
    }
    onClose();
    toast(text("announcements.saved"));
    return undefined;
  }

  function settle(next: string) {
    if (theirs === null) return;
    const { title: newTitle, body: newBody } = parted(next);
    setTitle(newTitle);
    setBody(newBody);
    setBegun(theirs.now);
    setTheirs(null);
  }

  return (
    <Form form={form} draft={draft} version={begun?.version} onSubmit={save}>
      {({ isPending }) => (
        <>
          {theirs !== null && (
            <PageConflict
              title={text("announcements.conflict")}
              conflict={{ base: theirs.base, theirs: joined(theirs.now), revision: theirs.now.version }}
              mine={joined({ title, body })}
              onSettle={settle}
            />
          )}
          <TextField
            {...form.field("title")}
            label={text("announcements.title")}
            value={title}
            onChange={setTitle}
            autoFocus
          />
          <RichTextField
            {...form.field("body")}
            label={text("announcements.body")}
            value={body}
            onChange={setBody}
            rows={7}
            images={courseImages(courseId)}
          />
          <AttachmentsField of={files} />
          <Checkbox isSelected={isPinned} onChange={setPinned}>
            {text("announcements.pinned")}
          </Checkbox>
          {!isSettled && (
            <div className="stack-tight announcement-when">
              <div>
                <Segments
                  label={text("announcements.when")}
                  options={[
                    { value: "now", label: text("announcements.now") },
                    { value: "later", label: text("announcements.later") },
                  ]}
                  value={isLater ? "later" : "now"}
                  onChange={(value) => setLater(value === "later")}
                />
              </div>
              {isLater && (
                <TextField
                  {...form.field("publishAt")}
                  label={text("announcements.at")}
                  hint={text("announcements.atHint", { zone: timeZone })}
                  type="datetime-local"
                  value={at}
                  onChange={setAt}
                  isRequired
                />
              )}
              {!isLater && isDraftCourse && <p className="field-hint">{text("announcements.draftHint")}</p>}
            </div>
          )}
          <AssignToField
            {...form.field("assignTo")}
            courseId={courseId}
            activityId={announcement?.announcementId}
            dates={announcement === null ? ["opensAt"] : []}
          />
          <div className="dialog-actions">
            <Button onPress={() => onClose()}>{text("cancel")}</Button>
            <Button
              type="submit"
              look="primary"
              isPending={isPending}
              isDisabled={files.isBusy || theirs !== null}
            >
              {text(isSettled ? "save" : isLater ? "announcements.schedule" : "announcements.post")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}
