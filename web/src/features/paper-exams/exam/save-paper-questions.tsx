/** The instructor corrects the questions, points and regions that were proposed. */

import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { draftOf, forgetDraft, keepField } from "../../../client/drafts.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { draftsOf } from "../../../shared/grading/rubric-draft.ts";
import { canScale, ScaleChoice } from "../../../shared/grading/scale-choice.tsx";
import { SaveButton, useActivityPage } from "../../../shared/work/page-context.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { useExam } from "../exam-page.tsx";
import { BlankPage } from "./blank-page.tsx";
import type { Edited, Layout } from "./layout.ts";
import { editedOf, inputOf, pointsIn, questionsDraftOf, withQuestion } from "./layout.ts";
import { withNewQuestion } from "./new-question.ts";
import { QuestionFields } from "./question-fields.tsx";

export function QuestionEditor({ isHomework }: { readonly isHomework: boolean }) {
  const layout = useRead("paper-exams.getPaperExamLayout", { examId: useExam().examId });
  return (
    <Loaded of={layout}>
      {(saved) => <Editor key={saved.version} saved={saved} isHomework={isHomework} />}
    </Loaded>
  );
}

function Editor({ saved, isHomework }: { readonly saved: Layout; readonly isHomework: boolean }) {
  const { examId } = useExam();
  const { onSaved } = useActivityPage();
  const { version } = saved;
  const draft = questionsDraftOf(examId, version);
  // Every earlier state is kept, for Undo. The last one also outlives the page.
  const [history, setHistory] = useState<readonly Edited[]>(() =>
    [(draftOf(draft).edited as Edited | undefined) ?? []].flat(),
  );
  const first = editedOf(saved);
  // Homework without a sheet starts with one question to fill in.
  const start = isHomework && first.questions.length === 0 ? withNewQuestion(first, "first", null) : first;
  const edited = { ...start, ...history.at(-1) };
  const [selectedKey, select] = useState("");
  const saving = useCommand("paper-exams.savePaperQuestions");
  const { questions, numberGrid, regradeRequestDays } = edited;
  const selected = questions.find(({ key }) => key === selectedKey);
  const [isWrong, withoutPoints] = [
    questions.some((each) => pointsIn(each) === null),
    questions.filter((each) => pointsIn(each) === 0).length,
  ];
  const [scalesGrades, setScalesGrades] = useState(true);
  // One choice about rescaling covers all graded questions whose points change. The first of them is shown as the example.
  const [rescaled] = saved.questions.flatMap(({ questionId, points: before }) => {
    const typed = questions.find(({ key }) => key === questionId)?.points ?? "";
    return saved.gradedQuestionIds.includes(questionId) && canScale(before, typed) ? { before, typed } : [];
  });

  const savedRubric = (key: string) =>
    draftsOf(saved.questions.find(({ questionId }) => questionId === key)?.rubric ?? { criteria: [] });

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
    onSaved();
  }

  const dayOptions = [...new Set([3, 7, 14, 30, regradeRequestDays ?? 7])].sort((one, other) => one - other);
  return (
    <>
      <div className={isHomework ? "stack prose" : "paper-editor"}>
        {isHomework ? (
          <TextField
            label={text("paper.instructions")}
            rows={2}
            maxLength={limitOf("paper-exams.savePaperQuestions", "instructions")}
            value={edited.instructions}
            onChange={(instructions) => change({ ...edited, instructions })}
            isKept={false}
          />
        ) : (
          <div className="stack">
            <p className="soft">{text("paper.questionsLead.exam")}</p>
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
            <p id="region-keys" className="faint">
              {text("paper.regionKeys")}
            </p>
          </div>
        )}
        <div className="paper-editor-side stack">
          <ol className="paper-questions">
            {questions.map((question) => (
              <QuestionFields
                key={question.key}
                question={question}
                rubric={question.rubric ?? savedRubric(question.key)}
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
            <div className="row">
              <Button icon="plus" onPress={() => change(withNewQuestion(edited, crypto.randomUUID(), null))}>
                {text("paper.addQuestion")}
              </Button>
              <p className="faint">{text("paper.questionsLead.homework")}</p>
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
            <SaveButton
              draft={draft}
              isDisabled={isWrong}
              isPending={saving.isPending}
              onPress={() => void save().catch(() => {})}
            >
              {text("save")}
            </SaveButton>
            <Button look="quiet" isDisabled={history.length === 0} onPress={() => show(history.slice(0, -1))}>
              {text("undo")}
            </Button>
            <p className="grow" aria-live="polite">
              {text("paper.questionCount", {
                count: questions.length,
                points: pointsText(questions.reduce((sum, each) => sum + (pointsIn(each) ?? 0), 0)),
              })}{" "}
              {withoutPoints > 0 && (
                <Badge tone="warm">{text("paper.withoutPoints", { count: withoutPoints })}</Badge>
              )}
            </p>
          </div>
        </div>
      </IfOpen>
    </>
  );
}
