/** Asks for the title and type of a new quiz, and opens it. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { useDefaultAssignTo } from "../../../shared/assign/default-assign-to.ts";
import { useIsLimited } from "../../../shared/course/if-open.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { quizPath, surveyPath } from "../../../shared/links/quiz-path.ts";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { ListedItem } from "../item-types.ts";
import "./messages.ts";

const form = formFor("quizzes.createQuiz", ["title"], { preset: "text" });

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

const quizTypes = ["graded", "practice", "exam"] as const;
const allTypes = [...quizTypes, "anonymous", "survey"] as const;

interface CreateQuizProps {
  readonly courseId: string;
  /** The questions that it starts with. */
  readonly items?: readonly Pick<ListedItem, "itemId" | "points">[];
  readonly suggestedTitle?: string;
  readonly onClose: () => void;
}

export function CreateQuiz({ courseId, items = [], suggestedTitle = "", onClose }: CreateQuizProps) {
  const router = useRouter();
  const isLimited = useIsLimited();
  const assigned = useDefaultAssignTo(courseId);
  const create = useCommand("quizzes.createQuiz");
  const createSurvey = useCommand("surveys.createSurvey");
  const [preset, setPreset] = useState<(typeof allTypes)[number]>("graded");
  const isSurvey = preset === "anonymous" || preset === "survey";
  const slots = items.map(({ itemId, points }) => ({ itemId, points }));
  const parts = slots.length === 0 ? [] : [{ slots }];
  return (
    <FormDialog
      form={form}
      title={text("quiz.create")}
      submitLabel={text("quiz.create")}
      draft={`quiz:new:${courseId}`}
      onClose={onClose}
      onSubmit={async ({ title }, key) => {
        if (isSurvey) {
          const survey = await createSurvey.run(
            { courseId, title, isAnonymous: preset === "anonymous" },
            key,
          );
          return router.history.push(surveyPath(survey));
        }
        const { quizId } = await create.run({ courseId, title, parts, ...presets[preset], ...assigned }, key);
        router.history.push(quizPath({ courseId, quizId }));
      }}
    >
      <TextField {...form.field("title")} label={text("title")} defaultValue={suggestedTitle} autoFocus />
      <Select
        {...form.field("preset")}
        label={text("quiz.preset")}
        value={preset}
        onChange={setPreset}
        options={(items.length === 0 && !isLimited ? allTypes : quizTypes).map((value) => ({
          value,
          label: text(`quiz.preset.${value}`),
        }))}
      />
      <p className="faint">
        {text(`quiz.presetHint.${preset}`)} {!isSurvey && text("quiz.presetLater")}
      </p>
    </FormDialog>
  );
}
