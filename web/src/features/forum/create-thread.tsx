/** Asks the class, the instructors or the tutor a question. */

import { Link, useLocation, useNavigate, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { Course } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { AttachmentsField } from "../../shared/attachments/attachments-field.tsx";
import { isOpen } from "../../shared/course/course-context.ts";
import { RichTextField } from "../../shared/editor/rich-text-field.tsx";
import { Button } from "../../ui/button.tsx";
import { EmptyState, PageHead } from "../../ui/elements.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { formFor, limitOf } from "../../ui/forms/form-for.ts";
import { Segments } from "../../ui/segments.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { useChatSession } from "../tutor/chat/session.ts";
import { aboutFrom, type ThreadSubject, useSubjectTitle } from "./about.tsx";
import { useAttachments } from "./attachments.tsx";
import { CourseCrumbs } from "./crumbs.tsx";
import { CategorySelect, useForumSettings } from "./discussions/settings.tsx";
import { forumPath, post } from "./post.ts";
import { Similar } from "./similar.tsx";
import "./messages.ts";
import "./forum.css";

const form = formFor("forum.createThread", ["categoryId", "title", "body"]);

const titleLengthMax = limitOf("forum.createThread", "title");
/** The longest question that the tutor takes. */
const tutorLengthMax = limitOf("tutor.askLlm", "question");
const audiences = ["class", "staff", "tutor"] as const;

/** The address says what the question is about. `#question=…` fills it in. */
export function AskPage() {
  const { courseId = "" } = useParams({ strict: false });
  const course = useRead("courses.getCourse", { courseId });
  return (
    <div className="thread">
      <Loaded of={course}>{(loaded) => <Ask course={loaded} />}</Loaded>
    </div>
  );
}

function Ask({ course }: { readonly course: Course }) {
  const fragment = useLocation({ select: ({ href }) => href.split("#")[1] });
  const begun = new URLSearchParams(fragment).get("question") ?? "";
  const search = useLocation({ select: (location) => location.search as Record<string, unknown> });
  const navigate = useNavigate();
  const { courseId } = course;
  return (
    <>
      <PageHead title={text("forum.askTitle")} path={<CourseCrumbs course={course} />} />
      {course.myRole === "student" && isOpen(course) ? (
        <AskForm
          key={begun}
          course={course}
          begun={begun}
          subject={aboutFrom(search)}
          onAsked={(threadId) =>
            navigate({
              to: "/courses/$courseId/forum/$threadId",
              params: { courseId, threadId },
              replace: true,
            })
          }
          onLeave={() => void navigate({ to: "/courses/$courseId/forum", params: { courseId } })}
        />
      ) : (
        <EmptyState
          icon="thread"
          title={text(isOpen(course) ? "ask.notStudent" : "ask.archived")}
          {...(isOpen(course) ? {} : { hint: text("ask.archivedText") })}
        >
          <Link
            to="/courses/$courseId/forum"
            params={{ courseId: course.courseId }}
            className="button"
            data-look="plain"
          >
            {text("ask.toForum")}
          </Link>
        </EmptyState>
      )}
    </>
  );
}

interface AskFormProps {
  readonly course: Course;
  readonly subject: ThreadSubject;
  /** The text to start with. */
  readonly begun?: string;
  readonly onAsked: (threadId: string) => Promise<void> | void;
  /** People have canceled, or their question is waiting in the outbox. */
  readonly onLeave: () => void;
}

export function AskForm({ course, subject, begun = "", onAsked, onLeave }: AskFormProps) {
  const { courseId } = course;
  const [about, setAbout] = useState(subject);
  // A question that comes from the tutor has its own draft, so that neither replaces the other.
  const draft = `question:${courseId}${begun.slice(0, titleLengthMax)}`;
  const [body, setBody] = useState(begun);
  const [title, setTitle] = useState(begun.replace(/\p{Cc}.*/su, "").slice(0, titleLengthMax));
  // People who come from the tutor, a material or an assignment have pressed "Ask your instructor".
  const [audience, setAudience] = useState<(typeof audiences)[number]>(
    begun === "" && Object.keys(subject).length === 0 ? "class" : "staff",
  );
  const [categoryId, setCategoryId] = useState<string>();
  const { allowsAnonymous } = useForumSettings(courseId);
  const { session } = useChatSession(courseId);
  const navigate = useNavigate();
  const [isAnonymous, setAnonymous] = useState(false);
  const files = useAttachments(courseId, draft);

  async function ask(_fields: unknown, key: string) {
    if (audience === "tutor") {
      const { materialId, assignmentId } = about;
      const question = `${title}\n\n${body}`.trim().slice(0, tutorLengthMax);
      session.open(null);
      session.ask({ question, selection: "", attachment: null }, { materialId, assignmentId });
      return navigate({ to: "/courses/$courseId/tutor", params: { courseId } });
    }
    const anonymous = audience === "class" && isAnonymous;
    const thread = await post({
      operation: "forum.createThread",
      input: {
        ...about,
        courseId,
        title,
        body,
        categoryId,
        attachmentIds: files.ids,
        visibility: audience,
        anonymous,
      },
      key,
      title,
      text: body,
      path: forumPath(courseId),
    });
    if (thread === null) return onLeave();
    toast(text("ask.done"));
    await onAsked(thread.threadId);
  }

  return (
    <Form draft={draft} onSubmit={ask}>
      {({ isPending }) => (
        <>
          <div className="stack-tight">
            <Segments
              label={text("ask.whom")}
              options={audiences.map((value) => ({ value, label: text(`ask.whom.${value}`) }))}
              value={audience}
              onChange={setAudience}
            />
            <p className="field-hint">{text(`ask.hint.${audience}`)}</p>
          </div>
          <AboutLine about={about} onForget={() => setAbout({})} />
          <TextField
            {...form.field("title")}
            label={text("title")}
            value={title}
            onChange={setTitle}
            autoComplete="off"
          />
          <RichTextField
            {...form.field("body")}
            label={text("ask.body")}
            hint={text("ask.bodyHint")}
            value={body}
            onChange={setBody}
            rows={6}
            isRequired={audience !== "tutor"}
          />
          <Similar courseId={courseId} draft={`${title} ${body}`} about={about} />
          {audience !== "tutor" && (
            <>
              <AttachmentsField of={files} />
              <CategorySelect
                {...form.field("categoryId")}
                courseId={courseId}
                value={categoryId}
                onChange={setCategoryId}
              />
            </>
          )}
          {audience === "class" && (allowsAnonymous || isAnonymous) && (
            <div className="stack-tight">
              <Checkbox isSelected={isAnonymous} onChange={setAnonymous}>
                {text("ask.anonymous")}
              </Checkbox>
              {isAnonymous && <p className="field-hint">{text("ask.hintAnonymous")}</p>}
            </div>
          )}
          <div className="row">
            <Button type="submit" look="primary" isPending={isPending} isDisabled={files.isBusy}>
              {text(audience === "tutor" ? "ask.submitTutor" : "ask.submit")}
            </Button>
            <Button look="quiet" onPress={onLeave}>
              {text("cancel")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}

/** What the question is about, with a button to ask about the course instead. */
function AboutLine({ about, onForget }: { readonly about: ThreadSubject; readonly onForget: () => void }) {
  const title = useSubjectTitle(about);
  if (about.materialId === undefined && about.assignmentId === undefined) return null;
  const shown = about.page === undefined ? title : text("ask.aboutPage", { title, page: about.page });
  return (
    <div className="about">
      <p>
        <span className="soft">{text("ask.about")}: </span>
        <strong>{shown}</strong>
      </p>
      <Button look="quiet" onPress={onForget}>
        {text("ask.forget")}
      </Button>
    </div>
  );
}
