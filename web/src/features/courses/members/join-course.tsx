import { useNavigate, useSearch } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { CallError } from "../../../client/client.ts";
import { useCommand } from "../../../client/data.ts";
import { refusedField } from "../../../shared/refused-field.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../course-pages.css";
import "../messages.ts";

const form = formFor("courses.joinCourse", ["joinCode"]);

export interface JoinCourseDialogProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

export function JoinCourseDialog({ isOpen, onClose }: JoinCourseDialogProps) {
  return (
    <Dialog title={text("courses.join")} isOpen={isOpen} onClose={onClose}>
      <p className="soft">{text("join.intro")}</p>
      <JoinForm onJoined={onClose}>
        {(submit) => (
          <div className="dialog-actions">
            <Button onPress={onClose}>{text("cancel")}</Button>
            {submit}
          </div>
        )}
      </JoinForm>
    </Dialog>
  );
}

/** The same form as a page, so that people can share its address. */
export function JoinCoursePage() {
  const { code } = useSearch({ strict: false }) as { readonly code?: string };
  return (
    <div className="stack join-page">
      <PageHead title={text("courses.join")} lead={<p className="soft">{text("join.intro")}</p>} />
      <JoinForm code={code ?? ""}>{(submit) => <div>{submit}</div>}</JoinForm>
    </div>
  );
}

interface JoinFormProps {
  /** From a scanned QR code. */
  readonly code?: string;
  readonly onJoined?: () => void;
  readonly children: (submit: ReactNode) => ReactNode;
}

function JoinForm({ code = "", onJoined, children }: JoinFormProps) {
  const { run } = useCommand("courses.joinCourse");
  const navigate = useNavigate();

  async function join(fields: ValuesOf<typeof form>, key: string) {
    const course = await run(fields, key).catch((error: unknown) => {
      throw error instanceof CallError && error.code === "unknown_join_code"
        ? refusedField(error, form.field("joinCode"), text("join.unknown"))
        : error;
    });
    onJoined?.();
    toast(text("join.done", { title: course.title }));
    await navigate({ to: "/courses/$courseId", params: { courseId: course.courseId } });
  }

  return (
    <Form form={form} draft={`join-course:${code}`} onSubmit={join}>
      {({ isPending }) => (
        <>
          <TextField
            {...form.field("joinCode")}
            label={text("join.code")}
            defaultValue={code}
            placeholder="ABCD-2345"
            autoComplete="off"
            spellCheck="false"
            isCode
            autoFocus
          />
          {children(
            <Button type="submit" look="primary" isPending={isPending}>
              {text("join.submit")}
            </Button>,
          )}
        </>
      )}
    </Form>
  );
}
