/** The answers that instructors have published in a course. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { usePages } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { DateTime, EmptyState } from "../../../ui/elements.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import { AnswerDialog } from "./answer-dialog.tsx";
import "../teaching-messages.ts";
import "../teaching.css";

export function CourseAnswersPage() {
  const course = useCourse();
  const { courseId, mayTeach } = course;
  const answers = usePages("tutor.listCourseAnswers", { courseId });
  const [isAdding, setAdding] = useState(false);
  return (
    <div className="stack">
      <div className="row row-apart">
        <h2>{labelOf("course.tutorAnswers")}</h2>
        {mayTeach && isOpen(course) && (
          <Button look="primary" icon="plus" onPress={() => setAdding(true)}>
            {text("courseAnswers.add")}
          </Button>
        )}
      </div>
      <Paged of={answers}>
        {(items) =>
          items.length === 0 ? (
            <EmptyState
              icon="thread"
              title={text("courseAnswers.none")}
              hint={text(mayTeach ? "courseAnswers.noneForStaff" : "courseAnswers.noneForStudents")}
            />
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
      {isAdding && <AnswerDialog onClose={() => setAdding(false)} />}
    </div>
  );
}
