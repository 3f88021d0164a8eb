/** The quizzes and surveys of a course. Instructors also reach accommodations from here. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { usePages, useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { CreateQuiz } from "../../question-bank/bank/create-quiz.tsx";
import { SurveyRow } from "../../surveys/list-surveys.tsx";
import { factsText, QuizBadges } from "./quiz-facts.tsx";
import "../../question-bank/bank/messages.ts";

export function QuizzesPage() {
  const course = useCourse();
  const { courseId, mayTeach } = course;
  const [isCreating, setCreating] = useState(false);
  const list = usePages("quizzes.listQuizzes", { courseId });
  const surveys = useRead("surveys.listSurveys", { courseId }).data?.items ?? [];
  const isEmpty = list.data?.pages[0]?.items.length === 0 && surveys.length === 0;
  const create = mayTeach && isOpen(course) && (
    <Button look="primary" icon="plus" onPress={() => setCreating(true)}>
      {text("quiz.create")}
    </Button>
  );
  const { history } = useRouter();
  const generatePath = `/courses/${courseId}/question-bank/generate`;
  const importPath = `/courses/${courseId}/question-bank/imports`;
  const more = [
    create && { id: "generate", label: text("quiz.generate"), run: () => history.push(generatePath) },
    create && { id: "import", label: text("quiz.import"), run: () => history.push(importPath) },
    {
      id: "accommodations",
      label: text("quiz.tab.accommodations"),
      run: () => history.push(`/courses/${courseId}/quizzes/accommodations`),
    },
  ].filter((action) => !!action);
  return (
    <section className="section" aria-labelledby="quizzes">
      <div className="row row-apart">
        <h2 id="quizzes">{text("quiz.all")}</h2>
        {mayTeach && (
          <div className="row">
            {!isEmpty && create}
            <Menu label={text("moreActions")} actions={more} />
          </div>
        )}
      </div>
      <Paged of={list}>
        {(quizzes) =>
          isEmpty ? (
            <EmptyState
              icon="task"
              title={text("quiz.none")}
              hint={text(mayTeach ? "quiz.noneTeach" : "quiz.noneStudent")}
            >
              {create && (
                <div className="row">
                  {create}
                  <PlaceLink look="plain" href={importPath}>
                    {text("quiz.import")}
                  </PlaceLink>
                  <PlaceLink look="plain" href={generatePath}>
                    {text("quiz.generate")}
                  </PlaceLink>
                </div>
              )}
            </EmptyState>
          ) : (
            <ul className="list">
              {quizzes.map((quiz) => (
                <li key={quiz.quizId}>
                  <div className="grow">
                    <PlaceLink className="item-title" href={quizPath(quiz)}>
                      {quiz.title}
                    </PlaceLink>
                    <p className="faint">{factsText(quiz, course.timeZone)}</p>
                  </div>
                  <QuizBadges quiz={quiz} />
                </li>
              ))}
              {surveys.map((survey) => (
                <SurveyRow key={survey.surveyId} survey={survey} timeZone={course.timeZone} />
              ))}
            </ul>
          )
        }
      </Paged>
      {isCreating && <CreateQuiz courseId={courseId} onClose={() => setCreating(false)} />}
    </section>
  );
}
