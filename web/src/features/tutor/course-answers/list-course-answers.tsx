/** The answers that instructors have published in a course. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { usePages } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { redirectTo } from "../../../shared/course/redirect.ts";
import { useArrival } from "../../../ui/arrival.ts";
import { Button } from "../../../ui/button.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import { AnswerDialog } from "./answer-dialog.tsx";
import "../teaching-messages.ts";
import "../teaching.css";

const ToTeaching = redirectTo("/tutor/insights#answers");

/** Only students have a separate page for course answers. Instructors are sent to their own page about the tutor. */
export function CourseAnswersPage() {
  return useCourse().mayTeach ? <ToTeaching /> : <CourseAnswers />;
}

export function CourseAnswers() {
  const course = useCourse();
  const { courseId, mayTeach } = course;
  const answers = usePages("tutor.listCourseAnswers", { courseId });
  const [isAdding, setAdding] = useState(false);
  useArrival(answers.data !== undefined);
  return (
    <div className="stack">
      <h2 id="answers" tabIndex={-1}>
        {labelOf("course.tutorAnswers")}
      </h2>
      <Paged of={answers}>
        {(items) =>
          items.length === 0 ? (
            <p className="soft">
              {text(mayTeach ? "courseAnswers.noneForStaff" : "courseAnswers.noneForStudents")}
            </p>
          ) : (
            <ul className="list" aria-label={labelOf("course.tutorAnswers")}>
              {items.map(({ courseAnswerId, question, updatedAt }) => (
                <li key={courseAnswerId}>
                  <Link
                    to="/courses/$courseId/tutor/answers/$courseAnswerId"
                    params={{ courseId, courseAnswerId }}
                    className="grow item-title"
                  >
                    {question}
                  </Link>
                  <span className="faint">
                    <DateTime at={updatedAt} dateOnly />
                  </span>
                </li>
              ))}
            </ul>
          )
        }
      </Paged>
      {mayTeach && isOpen(course) && (
        <div>
          <Button icon="plus" onPress={() => setAdding(true)}>
            {text("courseAnswers.add")}
          </Button>
        </div>
      )}
      {isAdding && <AnswerDialog onClose={() => setAdding(false)} />}
    </div>
  );
}
