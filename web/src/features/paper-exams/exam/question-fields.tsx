/** One question in the editor: its label, its points, its right boxes and its rubric. */

import { useState } from "react";
import type { CriterionDraft } from "../../../shared/grading/rubric-draft.ts";
import { RubricGrid } from "../../../shared/grading/rubric-grid.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import type { Area, Question } from "./layout.ts";
import { boxesFor, letterOfBox, nextBox, pointsIn } from "./layout.ts";
import { needsTopic } from "./new-question.ts";
import "./question-fields.css";

interface QuestionFieldsProps {
  readonly question: Question;
  /** Empty if it has none. */
  readonly rubric: readonly CriterionDraft[];
  /** Null for homework, which has no choice questions. */
  readonly foundBoxes: readonly Area[] | null;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
  readonly onChange: (changes: Partial<Question>) => void;
  readonly onRemove: () => void;
}

export function QuestionFields({
  question,
  rubric,
  foundBoxes,
  isSelected,
  onSelect,
  onChange,
  onRemove,
}: QuestionFieldsProps) {
  const { label, points, areas, boxes, correct } = question;
  const boxesMax = limitOf("paper-exams.savePaperQuestions", "questions.boxes.length");
  const [last] = boxes.slice(-1);
  const [editsRubric, setEditsRubric] = useState(false);
  // Decided once, so that the field stays while a topic is typed.
  const [showsTopic] = useState(needsTopic(question, { isHomework: foundBoxes === null }));
  const actions = [
    rubric.length === 0 && { id: "rubric", label: text("paper.addRubric"), run: () => setEditsRubric(true) },
    foundBoxes !== null &&
      last === undefined && {
        id: "choice",
        label: text("paper.makeChoice"),
        run: () => onChange({ boxes: boxesFor(question, foundBoxes, boxesMax) }),
      },
    last &&
      boxes.length < boxesMax && {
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
      {showsTopic && (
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
      {rubric.length > 0 && (
        <div>
          <Button look="quiet" onPress={() => setEditsRubric(true)}>
            {text("paper.editRubric")}
          </Button>
        </div>
      )}
      {editsRubric && (
        <RubricDialog
          question={question}
          rubric={rubric}
          onChange={onChange}
          onClose={() => setEditsRubric(false)}
        />
      )}
    </li>
  );
}

interface RubricDialogProps extends Pick<QuestionFieldsProps, "question" | "rubric" | "onChange"> {
  readonly onClose: () => void;
}

/** The rubric is saved later, with the questions. */
function RubricDialog({ question, rubric, onChange, onClose }: RubricDialogProps) {
  const [criteria, setCriteria] = useState(rubric);
  return (
    <Dialog title={text("paper.rubricOf", { label: question.label })} isOpen onClose={onClose}>
      <form
        className="stack paper-rubric"
        onSubmit={(event) => {
          event.preventDefault();
          onChange({ rubric: criteria });
          onClose();
        }}
      >
        <p className="field-hint">{text("paper.rubricHint")}</p>
        <RubricGrid criteria={criteria} onChange={setCriteria} points={pointsIn(question) ?? 0} />
        <DialogActions isPending={false} onCancel={onClose}>
          {text("done")}
        </DialogActions>
      </form>
    </Dialog>
  );
}
