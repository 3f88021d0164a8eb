/** The fields for the settings of a quiz, and how to read them. */

import { useState } from "react";
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { AssignToField } from "../../../shared/assign/assign-to.tsx";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { instantOf } from "../../../shared/dates/course-time.ts";
import { courseImages } from "../../../shared/editor/course-images.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { hasAttempts, type Quiz, useQuiz } from "./quiz-context.ts";
import { reviewTimes } from "./review-times.ts";
import "./messages.ts";

export type Settings = Quiz["settings"];

const choices = {
  gradeMethod: ["highest", "latest", "first", "average"],
  feedback: ["deferred", "immediate", "interactive"],
  reviewGrade: reviewTimes,
  reviewAnswers: reviewTimes,
  reviewSolutions: reviewTimes,
} as const;
type Chosen = keyof typeof choices;

/** The settings in a submitted form. Hidden and locked fields keep their values. */
export function settingsIn(
  fields: Readonly<Record<string, string>>,
  begun: Settings,
  timeZone: string,
): Settings {
  const number = (name: keyof Settings) => (fields[name]?.trim() ? numberIn(fields[name]) : null);
  return {
    ...begun,
    ...Object.fromEntries(Object.entries(fields).filter(([name]) => name in choices)),
    title: fields.title ?? "",
    instructions: fields.instructions ?? "",
    isGraded: "isGraded" in fields,
    opensAt: instantOf(fields.opensAt ?? "", timeZone, begun.opensAt),
    closesAt: instantOf(fields.closesAt ?? "", timeZone, begun.closesAt),
    timeLimitMinutes: number("timeLimitMinutes"),
    attemptsMax: number("attemptsMax"),
    password: fields.password?.trim() || null,
    requiresExamBrowser: "requiresExamBrowser" in fields,
    requiresSchoolNetwork: "requiresSchoolNetwork" in fields,
    shuffleOptions: "shuffleOptions" in fields,
    triesMax: number("triesMax") ?? begun.triesMax,
    tryPenaltyPercent: number("tryPenaltyPercent") ?? begun.tryPenaltyPercent,
    asksCertainty: "feedback" in fields ? "asksCertainty" in fields : begun.asksCertainty,
  };
}

export function SettingsFields({ settings }: { readonly settings: Settings }) {
  const quiz = useQuiz();
  const { courseId, timeZone } = quiz;
  const inProgress = quiz.counts?.inProgress ?? 0;
  const [chosen, setChosen] = useState<Pick<Settings, Chosen>>(settings);
  const named = (name: keyof Settings) => ({ name, label: text(`quiz.field.${name}`) });
  const typed = (name: keyof Settings) => ({ ...named(name), defaultValue: String(settings[name] ?? "") });
  const select = (name: Chosen) => (
    <Select
      {...named(name)}
      value={chosen[name]}
      onChange={(value) => setChosen((before) => ({ ...before, [name]: value }))}
      options={choices[name].map((value) => ({ value, label: text(`quiz.choice.${value}`) }))}
    />
  );
  const checkbox = (
    name: "isGraded" | "shuffleOptions" | "asksCertainty" | "requiresExamBrowser" | "requiresSchoolNetwork",
  ) => (
    <Checkbox name={name} defaultSelected={settings[name]}>
      {text(`quiz.field.${name}`)}
    </Checkbox>
  );
  return (
    <>
      <div className="stack">
        <TextField {...typed("title")} isRequired />
        <RichTextField {...typed("instructions")} rows={4} images={courseImages(courseId)} />
        {checkbox("isGraded")}
      </div>
      <div className="stack">
        <h2>{text("quiz.group.time")}</h2>
        {inProgress > 0 && <Notice tone="warm">{text("quiz.hint.inProgress", { count: inProgress })}</Notice>}
        <div className="quiz-fields">
          <CourseDateField {...named("opensAt")} at={settings.opensAt} timeZone={timeZone} />
          <CourseDateField
            {...named("closesAt")}
            hint={text("quiz.hint.closesAt", { zone: timeZone })}
            at={settings.closesAt}
            timeZone={timeZone}
          />
          <NumberField {...typed("timeLimitMinutes")} hint={text("unlimited")} min={1} />
          <TextField
            {...typed("password")}
            hint={text("quiz.hint.password")}
            autoComplete="off"
            isKept={false}
          />
          <NumberField {...typed("attemptsMax")} hint={text("unlimited")} min={1} />
          {select("gradeMethod")}
        </div>
        <AssignToField
          courseId={courseId}
          activityId={quiz.quizId}
          dates={["opensAt", "closesAt"]}
          isAlwaysShown
        />
      </div>
      <div className="stack">
        <h2>{text("quiz.group.during")}</h2>
        {checkbox("shuffleOptions")}
        {hasAttempts(quiz) && <p className="faint">{text("quiz.hint.locked")}</p>}
        <fieldset className="bare stack" disabled={hasAttempts(quiz)}>
          {select("feedback")}
          {chosen.feedback === "interactive" && (
            <div className="quiz-fields">
              <NumberField {...typed("triesMax")} min={2} isRequired />
              <NumberField {...typed("tryPenaltyPercent")} min={0} max={100} isRequired />
            </div>
          )}
          <div>
            {checkbox("asksCertainty")}
            <p className="field-hint">{text("quiz.hint.certainty")}</p>
          </div>
        </fieldset>
      </div>
      <div className="stack">
        <h2>{text("quiz.group.room")}</h2>
        {checkbox("requiresExamBrowser")}
        {checkbox("requiresSchoolNetwork")}
        <p className="field-hint">{text("quiz.hint.room")}</p>
      </div>
      <div className="stack">
        <h2>{text("quiz.group.after")}</h2>
        {select("reviewGrade")}
        {select("reviewAnswers")}
        {select("reviewSolutions")}
        <p className="field-hint">{text("quiz.hint.review")}</p>
      </div>
    </>
  );
}
