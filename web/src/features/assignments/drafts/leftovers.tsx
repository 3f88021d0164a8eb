/** What is in a student's draft but can't be submitted, because the instructor has changed what the assignment accepts. */
import type { Assignment, MySubmission } from "../../../client/contract.ts";
import { CopyField } from "../../../shared/copy-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { DraftText } from "./draft-text.ts";

export interface LeftoversProps {
  readonly assignment: Assignment;
  readonly draft: MySubmission["draft"];
  readonly written: DraftText;
  readonly isReadOnly: boolean;
}

export function hasLeftovers({ assignment, draft, written }: Omit<LeftoversProps, "isReadOnly">): boolean {
  return hasUnwantedText(assignment, written) || draft.files.length > assignment.filesMax;
}

function hasUnwantedText({ acceptsText }: Assignment, { text }: DraftText): boolean {
  return !acceptsText && text.trim() !== "";
}

export function Leftovers({ assignment, draft, written, isReadOnly }: LeftoversProps) {
  const { acceptsText, filesMax } = assignment;
  return (
    <>
      {hasUnwantedText(assignment, written) && (
        <Notice tone="warm" title={text("submit.noText")}>
          <TextToCopy value={written.text} />
          <div>
            <Button isDisabled={isReadOnly} onPress={() => written.write("")}>
              {text("submit.removeText")}
            </Button>
          </div>
        </Notice>
      )}
      {!acceptsText && written.text === "" && <ErrorNotice error={written.error} />}
      {draft.files.length > filesMax && (
        <Notice
          tone="warm"
          title={filesMax === 0 ? text("submit.noFiles") : text("submit.fewerFiles", { count: filesMax })}
        />
      )}
    </>
  );
}

/** A text that can't be submitted, so that the student can keep it. */
export function TextToCopy({ value }: { readonly value: string }) {
  return <CopyField label={text("submit.answer")} value={value} action={text("submit.copyText")} rows={5} />;
}
