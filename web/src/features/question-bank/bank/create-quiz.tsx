/** Asks for the title of a new quiz, and opens it. */

import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { useDefaultAssignTo } from "../../../shared/assign/default-assign-to.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { CategoryField } from "../../../shared/grading/category-field.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { labelOf, text } from "../../../ui/text.ts";
import type { ListedItem } from "../item-types.ts";
import "./messages.ts";

const form = formFor("quizzes.createQuiz", ["title", "categoryId"]);

/** What differs from the server's defaults. */
const presets = {
  quiz: {},
  practice_quiz: {
    isGraded: false,
    attemptsMax: null,
    feedback: "interactive",
    reviewSolutions: "after_submit",
  },
  exam: {
    timeLimitMinutes: 60,
    reviewGrade: "on_release",
    reviewAnswers: "on_release",
    reviewSolutions: "on_release",
  },
} as const;

const types = ["quiz", "practice_quiz", "exam"] as const;

interface CreateQuizProps {
  readonly courseId: string;
  /** The entry of the New menu that was chosen. Without it, the dialog asks for the type. */
  readonly entry?: string;
  /** The questions that it starts with. */
  readonly items?: readonly Pick<ListedItem, "itemId" | "points">[];
  readonly suggestedTitle?: string;
  readonly onClose: () => void;
}

export function CreateQuiz({ courseId, entry, items = [], suggestedTitle = "", onClose }: CreateQuizProps) {
  const router = useRouter();
  const assigned = useDefaultAssignTo(courseId);
  const create = useCommand("quizzes.createQuiz");
  const [type, setType] = useState(types.find((each) => each === entry) ?? "quiz");
  const slots = items.map(({ itemId, points }) => ({ itemId, points }));
  const parts = slots.length === 0 ? [] : [{ slots }];
  const label = text(type === "exam" ? "quiz.createExam" : "quiz.create");
  return (
    <FormDialog
      form={form}
      title={label}
      submitLabel={label}
      draft={`quiz:new:${courseId}`}
      onClose={onClose}
      onSubmit={async (values, key) => {
        const { quizId } = await create.run(
          { courseId, ...values, parts, ...presets[type], ...assigned },
          key,
        );
        router.history.push(quizPath({ courseId, quizId }));
      }}
    >
      <TextField {...form.field("title")} label={text("title")} defaultValue={suggestedTitle} autoFocus />
      {entry === undefined && (
        <Select
          label={text("quiz.preset")}
          value={type}
          onChange={setType}
          options={types.map((value) => ({ value, label: labelOf(`new.${value}`) }))}
        />
      )}
      {type !== "practice_quiz" && <CategoryField {...form.field("categoryId")} courseId={courseId} />}
      <p className="faint">
        {text(`quiz.presetHint.${type}`)} {text("quiz.presetLater")}
      </p>
    </FormDialog>
  );
}
