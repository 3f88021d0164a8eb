/** Asks for the title of a new survey and whether it's anonymous, which can't change later. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import type { NewWorkProps } from "../../shared/feature.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import "./messages.ts";

const form = formFor("surveys.createSurvey", ["title", "isAnonymous"]);

export function CreateSurvey({ courseId, onClose }: NewWorkProps) {
  const { history } = useRouter();
  const [isAnonymous, setAnonymous] = useState(true);
  return (
    <FormDialog
      form={form}
      title={text("surveys.create")}
      submitLabel={text("surveys.create")}
      draft={`survey:new:${courseId}`}
      given={{ courseId }}
      onDone={({ surveyId }) => history.push(`/courses/${courseId}/quizzes/surveys/${surveyId}`)}
      onClose={onClose}
    >
      <TextField {...form.field("title")} label={text("title")} autoFocus />
      <Checkbox {...form.field("isAnonymous")} isSelected={isAnonymous} onChange={setAnonymous}>
        {text("surveys.isAnonymous")}
      </Checkbox>
      <p className="faint">{text(`surveys.createHint.${isAnonymous ? "anonymous" : "named"}`)}</p>
    </FormDialog>
  );
}
