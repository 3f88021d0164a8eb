/** A student's work, grades and progress in one course, for observers. */
import { Link, useParams } from "@tanstack/react-router";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
import { PageHead } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { StudentGrades } from "../grades/get-student-grades.tsx";
import { OneProgress } from "../progress/get-course-progress.tsx";
import "./messages.ts";
import { ObservedWork } from "./list-observed-work.tsx";

export function ObservedCoursePage() {
  // Don't call it `courseId`: the frame would load a course that the observer isn't in.
  const { studentId = "", studiedCourseId: courseId = "" } = useParams({ strict: false });
  const progress = useRead("progress.getCourseProgress", { courseId, studentId });
  return (
    <Loaded of={progress}>
      {({ course, student, timeZone }) => (
        <>
          <PageHead
            title={course.title}
            documentTitle={`${student.name} · ${course.title}`}
            path={
              <Breadcrumbs>
                <Link to="/">{text("observed.home")}</Link>
                <Link to="/students/$studentId" params={{ studentId }}>
                  {student.name}
                </Link>
              </Breadcrumbs>
            }
            lead={
              <p className="soft">
                {course.code} · {course.term} · {text("observed.lead", { name: student.name })}
              </p>
            }
          />
          <div className="stack-wide">
            <ObservedWork courseId={courseId} student={student} timeZone={timeZone} />
            <StudentGrades courseId={courseId} observed={student} />
            <OneProgress courseId={courseId} studentId={studentId} isObserved />
          </div>
        </>
      )}
    </Loaded>
  );
}
