/** Writing a term, and splitting a topic. */
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { text } from "../../../ui/text.ts";
import type { MappedSkill } from "../../skills/map/skill-dialog.tsx";
import type { Term } from "./use-changes.ts";

interface TermDialogProps {
  /** The term to edit, or the topic to add one to. */
  readonly of: Pick<Term, "termId" | "term" | "definition"> | { readonly skillId: string };
  readonly onClose: () => void;
}

export function TermDialog({ of, onClose }: TermDialogProps) {
  const { courseId } = useCourse();
  const { run } = useCommand("practice.saveTerm");
  const [old, which] = "termId" in of ? [of, { termId: of.termId }] : [null, of];
  async function save({ term = "", definition = "" }: Readonly<Record<string, string>>, key: string) {
    await run({ courseId, ...which, term, definition: definition.replaceAll(/\s+/g, " ") }, key);
  }
  return (
    <FormDialog
      title={text(old === null ? "guide.addTerm" : "guide.editTerm")}
      draft={`term:${courseId}:${Object.values(which).join()}`}
      onSubmit={save}
      onClose={onClose}
    >
      <TextField
        name="term"
        label={text("guide.term")}
        defaultValue={old?.term ?? ""}
        maxLength={80}
        autoFocus
        isRequired
      />
      <TextField
        name="definition"
        label={text("guide.definition")}
        defaultValue={old?.definition ?? ""}
        maxLength={600}
        rows={4}
        isRequired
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
  const { run } = useCommand("skills.splitSkill");
  const [sectionId, setSectionId] = useState(sections[0]?.id ?? "");
  async function split(_fields: unknown, key: string) {
    await run({ skillId, sectionId }, key);
  }
  return (
    <FormDialog
      title={text("guide.split")}
      submitLabel={text("guide.split")}
      draft={`split:${skillId}`}
      onSubmit={split}
      onClose={onClose}
    >
      <Select
        label={text("guide.splitAt")}
        options={sections.map(({ id, title }) => ({ value: id, label: title }))}
        value={sectionId}
        onChange={setSectionId}
      />
    </FormDialog>
  );
}
