/** Lets an instructor give one question to teaching assistants for the whole class. */
import { useState } from "react";
import { useStaff } from "../../../shared/course/use-staff.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { useQuiz } from "../quiz/quiz-context.ts";
import "./messages.ts";

const form = formFor("quizzes.setQuestionGraders", []);

interface Props {
  readonly item: { readonly itemId: string; readonly graderIds: readonly string[] };
  readonly onClose: () => void;
}

export function QuestionGraders({ item, onClose }: Props) {
  const { quizId, courseId } = useQuiz();
  const assistants = useStaff(courseId).filter(({ role }) => role === "teaching_assistant");
  const [chosen, setChosen] = useState(item.graderIds);
  const graderIds = assistants.map(({ personId }) => personId).filter((id) => chosen.includes(id));
  return (
    <FormDialog
      form={form}
      title={text("results.graders")}
      draft={null}
      given={{ quizId, itemId: item.itemId, graderIds }}
      canSubmit={assistants.length > 0}
      onClose={onClose}
    >
      <p className="soft">{text("results.gradersHint")}</p>
      {assistants.map(({ personId, name }) => (
        <Checkbox
          key={personId}
          isKept={false}
          isSelected={chosen.includes(personId)}
          onChange={(isSelected) =>
            setChosen(isSelected ? [...chosen, personId] : chosen.filter((id) => id !== personId))
          }
        >
          {name}
        </Checkbox>
      ))}
    </FormDialog>
  );
}
