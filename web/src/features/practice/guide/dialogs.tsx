/** Writing a term, and splitting a topic. */
import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { MappedSkill } from "../../skills/map/skill-dialog.tsx";
import type { Term } from "./use-changes.ts";

const termForm = formFor("practice.saveTerm", ["term", "definition"]);
const splitForm = formFor("skills.splitSkill", ["sectionId"]);

interface TermDialogProps {
  /** The term to edit, or the topic to add one to. */
  readonly of: Pick<Term, "termId" | "term" | "definition"> | { readonly skillId: string };
  readonly onClose: () => void;
}

export function TermDialog({ of, onClose }: TermDialogProps) {
  const { courseId } = useCourse();
  const { run } = useCommand("practice.saveTerm");
  const [old, which] = "termId" in of ? [of, { termId: of.termId }] : [null, of];
  async function save({ term, definition }: ValuesOf<typeof termForm>, key: string) {
    await run({ courseId, ...which, term, definition: definition.replaceAll(/\s+/g, " ") }, key);
  }
  return (
    <FormDialog
      form={termForm}
      title={text(old === null ? "guide.addTerm" : "guide.editTerm")}
      draft={`term:${courseId}:${Object.values(which).join()}`}
      onSubmit={save}
      onClose={onClose}
    >
      <TextField
        {...termForm.field("term")}
        label={text("guide.term")}
        defaultValue={old?.term ?? ""}
        autoFocus
      />
      <TextField
        {...termForm.field("definition")}
        label={text("guide.definition")}
        defaultValue={old?.definition ?? ""}
        rows={4}
      />
    </FormDialog>
  );
}

export function SplitDialog({
  skill: { skillId, sections },
  onClose,
}: {
  readonly skill: MappedSkill;
  readonly onClose: () => void;
}) {
  return (
    <FormDialog
      form={splitForm}
      title={text("guide.split")}
      submitLabel={text("guide.split")}
      draft={`split:${skillId}`}
      given={{ skillId }}
      onClose={onClose}
    >
      <Select
        {...splitForm.field("sectionId")}
        label={text("guide.splitAt")}
        options={sections.map(({ id, title }) => ({ value: id, label: title }))}
      />
    </FormDialog>
  );
}
