/** Gives a student more time or attempts. The form starts with what they already have. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../quiz/messages.ts";

const form = formFor("quizzes.setAccommodation", [
  "timeFactor",
  "extraMinutes",
  "extraAttempts",
  "opensAt",
  "closesAt",
]);

export type Accommodation = ReadOutput<"quizzes.listAccommodations">["items"][number];
type Student = Pick<Accommodation, "studentId" | "name">;

export interface Scope {
  readonly courseId: string;
  /** Null for all quizzes of the course. */
  readonly quizId: string | null;
  readonly timeZone: string;
}

interface Props {
  readonly scope: Scope;
  readonly onClose: () => void;
}

/** Without a student, it first asks for one. */
export function AccommodationDialog({ student: given, ...props }: Props & { readonly student?: Student }) {
  const [student, choose] = useState(given);
  return student === undefined ? (
    <ChooseStudent {...props} onChoose={choose} />
  ) : (
    <Fields {...props} student={student} />
  );
}

function ChooseStudent({
  scope: { courseId },
  onChoose,
  onClose,
}: Props & { readonly onChoose: (student: Student) => void }) {
  const [typed, setTyped] = useState("");
  const search = useSettled(typed);
  const found = useRead("courses.listEnrollments", {
    courseId,
    role: "student",
    order: "name",
    search,
    limit: 6,
  });
  return (
    <Dialog title={text("accommodation.add")} isOpen onClose={onClose}>
      <TextField label={text("quiz.findStudent")} type="search" value={typed} onChange={setTyped} autoFocus />
      <Loaded of={found}>
        {({ items, nextCursor }) => (
          <>
            <ul className="list">
              {items.map(({ personId: studentId, name, email }) => (
                <li key={studentId}>
                  <Button look="link" onPress={() => onChoose({ studentId, name })}>
                    {name}
                  </Button>
                  <span className="faint">{email}</span>
                </li>
              ))}
              {items.length === 0 && <li>{text("noOneFound")}</li>}
            </ul>
            {nextCursor !== null && <p className="faint">{text("accommodation.more")}</p>}
          </>
        )}
      </Loaded>
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
      </div>
    </Dialog>
  );
}

function Fields({ scope, student: { studentId, name }, onClose }: Props & { readonly student: Student }) {
  const { courseId, quizId, timeZone } = scope;
  const found = useRead("quizzes.listAccommodations", {
    courseId,
    studentId,
    ...(quizId !== null && { quizId }),
  });
  if (found.data === undefined) return <ErrorNotice error={found.error} />;
  const own = found.data.items.find((each) => each.quizId === quizId);
  const { opensAt = null, closesAt = null } = own ?? {};
  const typed = (field: "timeFactor" | "extraMinutes" | "extraAttempts") => ({
    ...form.field(field),
    isRequired: false,
    label: text(`accommodation.${field}`),
    defaultValue: String(own?.[field] || ""),
  });

  function confirm({ warnings }: { readonly warnings: readonly string[] }) {
    const saved = text("accommodation.saved", { name });
    if (warnings.length === 0) toast(saved);
    else toast(`${saved}. ${warnings.join(" ")}`, undefined, { stays: true });
  }

  return (
    <FormDialog
      form={form}
      key={JSON.stringify(own)}
      title={text("accommodation.title", { name })}
      draft={`accommodation:${quizId ?? courseId}:${studentId}`}
      given={{ courseId, quizId, studentId }}
      onDone={confirm}
      onClose={onClose}
    >
      <p className="soft">{text(quizId === null ? "accommodation.forCourse" : "accommodation.forQuiz")}</p>
      <NumberField {...typed("timeFactor")} hint={text("accommodation.factorHint")} />
      <NumberField {...typed("extraMinutes")} />
      <NumberField {...typed("extraAttempts")} />
      {quizId !== null && (
        <>
          <CourseDateField
            {...form.field("opensAt")}
            label={text("accommodation.opensAt")}
            at={opensAt}
            timeZone={timeZone}
          />
          <CourseDateField
            {...form.field("closesAt")}
            label={text("accommodation.closesAt")}
            at={closesAt}
            timeZone={timeZone}
          />
        </>
      )}
    </FormDialog>
  );
}
