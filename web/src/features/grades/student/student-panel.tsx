/** What staff need to know about one student, next to whichever page they were on. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { CourseContext, useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import type { StudentPanelProps } from "../../../shared/feature.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { text } from "../../../ui/text.ts";
import { StudentExtensions } from "../../activities/extensions/student-extensions.tsx";
import { ContactDialog } from "../../progress/interventions/record-intervention.tsx";
import { type Book, cellIn, hasState, type Row } from "../book.ts";
import { useRows } from "../use-rows.ts";
import { CalculationViews } from "./calculation-views.tsx";
import "../grades.css";
import "../messages.ts";
import "./student-panel.css";

export function StudentPanel({ courseId, studentId, onClose }: StudentPanelProps) {
  const course = useRead("courses.getCourse", { courseId }).data;
  const grades = useRead("grades.getStudentGrades", { courseId, studentId });
  return (
    <Dialog title={grades.data?.student.name ?? text("gradebook.student")} isOpen isLive onClose={onClose}>
      <div className="student-panel-close">
        <IconButton icon="close" label={text("close")} onPress={onClose} />
      </div>
      <Loaded of={grades}>
        {(data) =>
          course && (
            <CourseContext value={course}>
              <Actions student={data.student} />
              <Standing asStudent={data} />
            </CourseContext>
          )
        }
      </Loaded>
    </Dialog>
  );
}

function Actions({ student }: Pick<Row, "student">) {
  const { courseId } = useCourse();
  const [isWriting, setWriting] = useState(false);
  return (
    <div className="row">
      <IfOpen>
        <Button icon="chat" onPress={() => setWriting(true)}>
          {text("studentPanel.message")}
        </Button>
      </IfOpen>
      <PlaceLink look="plain" icon="poll" href={`/courses/${courseId}/progress/${student.personId}`}>
        {text("studentPanel.progress")}
      </PlaceLink>
      {isWriting && (
        <ContactDialog
          courseId={courseId}
          about={{ topic: "needs_help", subject: null, students: [student] }}
          onClose={() => setWriting(false)}
        />
      )}
    </div>
  );
}

function Standing({ asStudent }: { readonly asStudent: ReadOutput<"grades.getStudentGrades"> }) {
  const { courseId } = useCourse();
  const { personId, name } = asStudent.student;
  const gradebook = useRead("grades.getGradebook", { courseId });
  // Reads the student's row of the gradebook, because only that includes unreleased grades.
  const rows = useRows({ courseId, studentId: personId });
  const own = { ...rows, data: rows.data?.[0] };
  return (
    <Loaded of={gradebook}>
      {(book) => (
        <Loaded of={own}>
          {(row) => (
            <CalculationViews book={book} row={row} asStudent={asStudent}>
              <MissingWork book={book} row={row} />
              <StudentExtensions studentId={personId} name={name} />
            </CalculationViews>
          )}
        </Loaded>
      )}
    </Loaded>
  );
}

function MissingWork({ book, row }: { readonly book: Book; readonly row: Row }) {
  const missing = book.columns.filter(({ columnId }) => hasState(cellIn(row, columnId), "missing"));
  return (
    <section className="stack-tight" aria-label={text("studentPanel.missing")}>
      <h3>{text("studentPanel.missing")}</h3>
      {missing.length === 0 ? (
        <p className="soft">{text("studentPanel.noneMissing")}</p>
      ) : (
        <ul className="list">
          {missing.map(({ columnId, title, work }) => (
            <li key={columnId}>
              {work ? (
                <PlaceLink href={work.path}>
                  <bdi>{title}</bdi>
                </PlaceLink>
              ) : (
                title
              )}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
