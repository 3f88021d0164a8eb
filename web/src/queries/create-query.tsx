/** Asks the instructors of a course a question. */

import { Link, useLocation, useNavigate, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { AttachmentsField } from "../attachments/attachments-field.tsx";
import type { Course } from "../contract.ts";
import { useCommand, useRead } from "../data.ts";
import { Loaded } from "../frame/loaded.tsx";
import { isOpen } from "../shared/course/course-context.ts";
import { RichTextField } from "../shared/editor/rich-text-field.tsx";
import { Button } from "../ui/button.tsx";
import { Checkbox } from "../ui/forms/choices.tsx";
import { TextField } from "../ui/forms/fields.tsx";
import { Form } from "../ui/forms/form.tsx";
import { EmptyState, PageHead } from "../ui/pieces.tsx";
import { useText } from "../ui/text.ts";
import { toast } from "../ui/toast.tsx";
import { aboutFrom, type QuerySubject, useSubjectTitle } from "./about.tsx";
import { useAttachments } from "./attachments.tsx";
import { CourseCrumbs } from "./crumbs.tsx";
import { Similar } from "./similar.tsx";
import "./messages.ts";
import "./queries.css";

const titleLengthMax = 200;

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
  const text = useText();
  const fragment = useLocation({ select: ({ href }) => href.split("#")[1] });
  const begun = new URLSearchParams(fragment).get("question") ?? "";
  const search = useLocation({ select: (location) => location.search as Record<string, unknown> });
  const navigate = useNavigate();
  const { courseId } = course;
  return (
    <>
      <PageHead title={text("queries.ask")} path={<CourseCrumbs course={course} />} />
      {course.myRole === "student" && isOpen(course) ? (
        <AskForm
          key={begun}
          course={course}
          begun={begun}
          subject={aboutFrom(search)}
          onAsked={(queryId) =>
            navigate({
              to: "/courses/$courseId/queries/$queryId",
              params: { courseId, queryId },
              replace: true,
            })
          }
          onCancel={() => void navigate({ to: "/courses/$courseId/queries", params: { courseId } })}
        />
      ) : (
        <EmptyState
          icon="query"
          title={text(isOpen(course) ? "ask.notStudent" : "ask.archived")}
          {...(isOpen(course) ? {} : { hint: text("ask.archivedText") })}
        >
          <Link
            to="/courses/$courseId/queries"
            params={{ courseId: course.courseId }}
            className="button"
            data-look="plain"
          >
            {text("ask.toQueries")}
          </Link>
        </EmptyState>
      )}
    </>
  );
}

interface AskFormProps {
  readonly course: Course;
  readonly subject: QuerySubject;
  /** The text to start with. */
  readonly begun?: string;
  readonly onAsked: (queryId: string) => Promise<void> | void;
  readonly onCancel: () => void;
}

export function AskForm({ course, subject, begun = "", onAsked, onCancel }: AskFormProps) {
  const text = useText();
  const { courseId } = course;
  const { run } = useCommand("queries.createQuery");
  const [about, setAbout] = useState(subject);
  // A question that comes from the tutor has its own draft, so that neither replaces the other.
  const draft = `question:${courseId}${begun.slice(0, titleLengthMax)}`;
  const [body, setBody] = useState(begun);
  const [title, setTitle] = useState(begun.replace(/\p{Cc}.*/su, "").slice(0, titleLengthMax));
  const [isForClass, setForClass] = useState(false);
  const [isAnonymous, setAnonymous] = useState(false);
  const files = useAttachments(courseId, draft);

  async function ask(_fields: unknown, key: string) {
    const query = await run(
      {
        ...{ courseId, title, body, ...about, attachmentIds: files.ids },
        visibility: isForClass ? "class" : "staff",
        anonymous: isForClass && isAnonymous,
      },
      key,
    );
    toast(text("ask.done"));
    await onAsked(query.queryId);
  }

  return (
    <Form draft={draft} onSubmit={ask}>
      {({ isPending }) => (
        <>
          <p className="soft">{text("ask.intro", { course: course.title })}</p>
          <AboutLine about={about} onForget={() => setAbout({})} />
          <TextField
            label={text("title")}
            name="title"
            value={title}
            onChange={setTitle}
            maxLength={titleLengthMax}
            autoComplete="off"
            isRequired
          />
          <RichTextField
            label={text("ask.body")}
            hint={text("ask.bodyHint")}
            name="body"
            value={body}
            onChange={setBody}
            rows={8}
            maxLength={10_000}
            isRequired
          />
          <Similar courseId={courseId} draft={`${title} ${body}`} />
          <AttachmentsField of={files} />
          <fieldset className="stack-tight ask-seen">
            <legend className="field-label">{text("ask.seenBy")}</legend>
            <Checkbox isSelected={isForClass} onChange={setForClass}>
              {text("ask.forClass")}
            </Checkbox>
            {isForClass && (
              <Checkbox isSelected={isAnonymous} onChange={setAnonymous}>
                {text("ask.anonymous")}
              </Checkbox>
            )}
            <p className="field-hint">
              {text(isForClass ? (isAnonymous ? "ask.hintAnonymous" : "ask.hintClass") : "ask.hintStaff")}
            </p>
          </fieldset>
          <div className="row">
            <Button type="submit" look="primary" isPending={isPending} isDisabled={files.isBusy}>
              {text("ask.submit")}
            </Button>
            <Button look="quiet" onPress={onCancel}>
              {text("cancel")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}

/** What the question is about, with a button to ask about the course instead. */
function AboutLine({ about, onForget }: { readonly about: QuerySubject; readonly onForget: () => void }) {
  const text = useText();
  const title = useSubjectTitle(about);
  const isCourse = about.materialId === undefined && about.assignmentId === undefined;
  const shown = about.page === undefined ? title : text("ask.aboutPage", { title, page: about.page });
  return (
    <div className="about">
      <p>
        <span className="soft">{text("ask.about")}: </span>
        <strong>{isCourse ? text("ask.wholeCourse") : shown}</strong>
      </p>
      {!isCourse && (
        <Button look="quiet" onPress={onForget}>
          {text("ask.forget")}
        </Button>
      )}
    </div>
  );
}
