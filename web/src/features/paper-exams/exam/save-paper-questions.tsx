/** The instructor corrects the questions, points and regions that were proposed. */

import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { draftOf, forgetDraft, keepField } from "../../../client/drafts.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { canScale, ScaleChoice } from "../../../shared/grading/scale-choice.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { StepHead, useExam } from "../exam-page.tsx";
import { BlankPage } from "./blank-page.tsx";
import type { Area, Edited, Layout, Question } from "./layout.ts";
import {
  boxesFor,
  editedOf,
  inputOf,
  letterOfBox,
  nextBox,
  pointsIn,
  withNewQuestion,
  withQuestion,
} from "./layout.ts";

export function QuestionsPage() {
  const { examId, found } = useExam();
  const layout = useRead("paper-exams.getPaperExamLayout", { examId });
  const isHomework = found.data?.isHomework;
  return (
    <>
      <StepHead
        title={text("paper.questions")}
        lead={text(isHomework ? "paper.questionsLead.homework" : "paper.questionsLead.exam")}
      />
      <Loaded of={layout}>
        {(saved) =>
          isHomework !== undefined && <Editor key={saved.version} saved={saved} isHomework={isHomework} />
        }
      </Loaded>
    </>
  );
}

function Editor({ saved, isHomework }: { readonly saved: Layout; readonly isHomework: boolean }) {
  const { examId, path } = useExam();
  const { history: router } = useRouter();
  const { version } = saved;
  const draft = `paper-questions:${examId}:${version}`;
  // Every earlier state is kept, for Undo. The last one also outlives the page.
  const [history, setHistory] = useState<readonly Edited[]>(() =>
    [(draftOf(draft).edited as Edited | undefined) ?? []].flat(),
  );
  const edited = history.at(-1) ?? editedOf(saved);
  const [selectedKey, select] = useState("");
  const saving = useCommand("paper-exams.savePaperQuestions");
  const { questions, numberGrid, regradeRequestDays } = edited;
  const selected = questions.find(({ key }) => key === selectedKey);
  const [isWrong, withoutPoints] = [
    questions.some((each) => pointsIn(each) === null),
    questions.filter((each) => pointsIn(each) === 0).length,
  ];
  const [scalesGrades, setScalesGrades] = useState(true);
  // One choice covers all graded questions whose points change. The first is its example.
  const [rescaled] = saved.questions.flatMap(({ questionId, points: before }) => {
    const typed = questions.find(({ key }) => key === questionId)?.points ?? "";
    return saved.gradedQuestionIds.includes(questionId) && canScale(before, typed) ? { before, typed } : [];
  });

  function show(next: readonly Edited[]) {
    setHistory(next);
    if (next.length > 0) keepField(draft, "edited", next.at(-1));
    else forgetDraft(draft);
  }
  const change = (next: Edited) => show([...history, next]);

  async function save() {
    await saving.run({ examId, version, ...inputOf(edited), ...(rescaled && { scalesGrades }) });
    forgetDraft(draft);
    toast(text("paper.saved"));
    router.push(path);
  }

  const dayOptions = [...new Set([3, 7, 14, 30, regradeRequestDays ?? 7])].sort((one, other) => one - other);
  return (
    <>
      <div className={isHomework ? "stack prose" : "paper-editor"}>
        {!isHomework && (
          <div className="stack-wide">
            <p id="paper-region-keys" className="faint">
              {text("paper.regionKeys")}
            </p>
            {saved.pages.map((page, at) => (
              <BlankPage
                key={page.file.fileName}
                page={page}
                number={at + 1}
                edited={edited}
                selected={selected}
                onSelect={select}
                onChange={change}
              />
            ))}
          </div>
        )}
        <div className="paper-editor-side stack">
          <ol className="paper-questions">
            {questions.map((question) => (
              <QuestionFields
                key={question.key}
                question={question}
                foundBoxes={isHomework ? null : saved.foundBoxes}
                isSelected={question === selected}
                onSelect={() => select(question.key)}
                onChange={(changes) => change(withQuestion(edited, question.key, changes))}
                onRemove={() =>
                  change({ ...edited, questions: questions.filter((each) => each !== question) })
                }
              />
            ))}
          </ol>
          {isHomework && (
            <div>
              <Button icon="plus" onPress={() => change(withNewQuestion(edited, crypto.randomUUID(), null))}>
                {text("paper.addQuestion")}
              </Button>
            </div>
          )}
          {numberGrid !== null && (
            <Select
              label={text("paper.gridDigits")}
              options={Array.from({ length: 12 }, (_, at) => ({
                value: String(at + 1),
                label: pointsText(at + 1),
              }))}
              value={String(numberGrid.digits)}
              onChange={(digits) =>
                change({ ...edited, numberGrid: { ...numberGrid, digits: Number(digits) } })
              }
            />
          )}
          <Select
            label={text("grading.regradeRequests")}
            options={[
              { value: "0", label: text("paper.noRegrades") },
              ...dayOptions.map((count) => ({
                value: String(count),
                label: text("paper.regradeDays", { count }),
              })),
            ]}
            value={String(regradeRequestDays ?? 0)}
            onChange={(days) => change({ ...edited, regradeRequestDays: Number(days) || null })}
          />
        </div>
      </div>
      <IfOpen>
        <div className="paper-footer stack-tight">
          <ErrorNotice error={saving.error} />
          {rescaled && (
            <div className="prose">
              <ScaleChoice {...rescaled} scales={scalesGrades} onChange={setScalesGrades} />
            </div>
          )}
          <div className="row">
            <p className="grow" aria-live="polite">
              {text("paper.questionCount", {
                count: questions.length,
                points: pointsText(questions.reduce((sum, each) => sum + (pointsIn(each) ?? 0), 0)),
              })}{" "}
              {withoutPoints > 0 && (
                <Badge tone="warm">{text("paper.withoutPoints", { count: withoutPoints })}</Badge>
              )}
            </p>
            <Button look="quiet" isDisabled={history.length === 0} onPress={() => show(history.slice(0, -1))}>
              {text("undo")}
            </Button>
            <Button
              look="primary"
              isDisabled={isWrong}
              isPending={saving.isPending}
              onPress={() => void save().catch(() => {})}
            >
              {text("save")}
            </Button>
          </div>
        </div>
      </IfOpen>
    </>
  );
}

interface QuestionFieldsProps {
  readonly question: Question;
  /** Null for homework, which has no choice questions. */
  readonly foundBoxes: readonly Area[] | null;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
  readonly onChange: (changes: Partial<Question>) => void;
  readonly onRemove: () => void;
}

function QuestionFields({
  question,
  foundBoxes,
  isSelected,
  onSelect,
  onChange,
  onRemove,
}: QuestionFieldsProps) {
  const { label, points, areas, boxes, correct } = question;
  const [last] = boxes.slice(-1);
  const actions = [
    foundBoxes !== null &&
      last === undefined && {
        id: "choice",
        label: text("paper.makeChoice"),
        run: () => onChange({ boxes: boxesFor(question, foundBoxes) }),
      },
    last &&
      boxes.length < 12 && {
        id: "box",
        label: text("paper.addBox"),
        run: () => onChange({ boxes: [...boxes, nextBox(last)] }),
      },
    last && { id: "hand", label: text("paper.removeBoxes"), run: () => onChange({ boxes: [], correct: [] }) },
    areas.length > 1 && {
      id: "region",
      label: text("paper.removeRegion"),
      run: () => onChange({ areas: areas.slice(0, -1) }),
    },
    { id: "remove", label: text("paper.removeQuestion"), isDangerous: true, run: onRemove },
  ].flatMap((each) => each || []);
  return (
    <li className="stack-tight" {...(isSelected && { "data-selected": "" })} onFocus={onSelect}>
      <fieldset className="bare paper-question" aria-label={text("paper.question", { label })}>
        <TextField
          label={text("paper.label")}
          maxLength={limitOf("paper-exams.savePaperQuestions", "questions.label")}
          isKept={false}
          isRequired
          value={label}
          onChange={(next) => onChange({ label: next })}
        />
        <NumberField
          label={text("grading.points")}
          min={0}
          max={limitOf("paper-exams.savePaperQuestions", "questions.points")}
          step={0.01}
          isKept={false}
          isRequired
          value={points}
          onChange={(next) => onChange({ points: next })}
        />
        <Menu label={text("paper.questionMenu", { label })} actions={actions} />
      </fieldset>
      {foundBoxes === null && (
        <TextField
          label={text("paper.topic")}
          maxLength={limitOf("paper-exams.savePaperQuestions", "questions.text")}
          isKept={false}
          value={question.text}
          onChange={(next) => onChange({ text: next })}
        />
      )}
      {last !== undefined && (
        <fieldset className="bare row" aria-label={text("paper.rightBoxes")}>
          <span className="faint">{text("paper.rightBoxes")}</span>
          {boxes.map((_, at) => (
            <Checkbox
              key={letterOfBox(at)}
              isKept={false}
              isSelected={correct.includes(at)}
              onChange={(isRight) =>
                onChange({ correct: isRight ? [...correct, at] : correct.filter((each) => each !== at) })
              }
            >
              {letterOfBox(at)}
            </Checkbox>
          ))}
        </fieldset>
      )}
    </li>
  );
}
