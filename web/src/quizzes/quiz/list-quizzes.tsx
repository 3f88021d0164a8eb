/** The quizzes of a course. Instructors also reach the question bank and accommodations from here. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { isOpen, useCourse } from "../../courses/course-context.ts";
import { useCommand, usePages } from "../../data.ts";
import { Paged } from "../../frame/loaded.tsx";
import { PlaceLink } from "../../materials/material/place-link.tsx";
import { Button } from "../../ui/button.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { EmptyState } from "../../ui/pieces.tsx";
import { useText } from "../../ui/text.ts";
import { FormDialog } from "./form-dialog.tsx";
import { quizPath } from "./quiz-context.ts";
import { factsText, QuizBadges } from "./quiz-facts.tsx";

export function QuizzesPage() {
  const text = useText();
  const course = useCourse();
  const { courseId, mayTeach } = course;
  const [isCreating, setCreating] = useState(false);
  const list = usePages("quizzes.listQuizzes", { courseId });
  const create = mayTeach && isOpen(course) && (
    <Button look="primary" icon="plus" onPress={() => setCreating(true)}>
      {text("quiz.create")}
    </Button>
  );
  return (
    <section className="section" aria-labelledby="quizzes">
      <div className="row row-apart">
        <h2 id="quizzes">{text("quiz.all")}</h2>
        {mayTeach && (
          <div className="row">
            {create && (
              <PlaceLink look="plain" href={`/courses/${courseId}/items/generate`}>
                {text("quiz.generate")}
              </PlaceLink>
            )}
            <PlaceLink look="plain" href={`/courses/${courseId}/items`}>
              {text("quiz.bank")}
            </PlaceLink>
            <PlaceLink look="plain" href={`/courses/${courseId}/quizzes/accommodations`}>
              {text("quiz.tab.accommodations")}
            </PlaceLink>
            {list.data?.pages[0]?.items.length !== 0 && create}
          </div>
        )}
      </div>
      <Paged of={list}>
        {(quizzes) =>
          quizzes.length === 0 ? (
            <EmptyState
              icon="task"
              title={text("quiz.none")}
              hint={text(mayTeach ? "quiz.noneTeach" : "quiz.noneStudent")}
            >
              {create}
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
            </ul>
          )
        }
      </Paged>
      {isCreating && <CreateQuiz courseId={courseId} onClose={() => setCreating(false)} />}
    </section>
  );
}

/** What differs from the server's defaults. */
const presets = {
  graded: {},
  practice: { isGraded: false, attemptsMax: null, feedback: "interactive", reviewSolutions: "after_submit" },
  exam: {
    timeLimitMinutes: 60,
    reviewGrade: "on_release",
    reviewAnswers: "on_release",
    reviewSolutions: "on_release",
  },
} as const;

function CreateQuiz({ courseId, onClose }: { readonly courseId: string; readonly onClose: () => void }) {
  const text = useText();
  const router = useRouter();
  const create = useCommand("quizzes.createQuiz");
  const [preset, setPreset] = useState<keyof typeof presets>("graded");
  return (
    <FormDialog
      title={text("quiz.create")}
      submitLabel={text("quiz.create")}
      draft={`quiz:new:${courseId}`}
      onClose={onClose}
      onSubmit={async ({ title = "" }, key) => {
        const { quizId } = await create.run({ courseId, title, ...presets[preset] }, key);
        router.history.push(quizPath({ courseId, quizId }));
      }}
    >
      <TextField label={text("title")} name="title" isRequired autoFocus />
      <Select
        label={text("quiz.preset")}
        name="preset"
        value={preset}
        onChange={setPreset}
        options={(["graded", "practice", "exam"] as const).map((value) => ({
          value,
          label: text(`quiz.preset.${value}`),
        }))}
      />
      <p className="faint">
        {text(`quiz.presetHint.${preset}`)} {text("quiz.presetLater")}
      </p>
    </FormDialog>
  );
}
