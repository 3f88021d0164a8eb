/** Moves people between sections, and limits teaching assistants to theirs. */
import { useState } from "react";
import { batchesOf } from "../../../../../src/base/batches.ts";
import type { Enrollment } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { useSections } from "../../../shared/course/section-filter.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

/** The most that one command takes. */
const peopleAtOnce = 50;

interface Props {
  readonly courseId: string;
  readonly people: readonly Enrollment[];
  readonly onSaved: () => void;
  readonly onClose: () => void;
}

export function ChangeSectionsDialog({ courseId, people, onSaved, onClose }: Props) {
  const sections = useSections(courseId);
  const { run: place } = useCommand("courses.setSectionsOfPeople");
  const { run: limit } = useCommand("courses.limitAssistant");
  const assistants = people.filter(({ role }) => role === "teaching_assistant");
  const shared = people[0]?.sectionIds.filter((id) => people.every((each) => each.sectionIds.includes(id)));
  const [sectionIds, setSectionIds] = useState(shared ?? []);
  const [isLimited, setLimited] = useState(assistants.some((each) => each.isLimited));

  // Both commands set a state, so repeating them after a failure does no harm.
  async function save(wanted: readonly Enrollment[]) {
    for (const batch of batchesOf(wanted, peopleAtOnce))
      await place({
        courseId,
        people: batch.map((each) => ({ personId: each.personId, sectionIds: each.sectionIds })),
      });
    for (const each of wanted)
      if (each.role === "teaching_assistant")
        await limit({ enrollmentId: each.enrollmentId, isLimited: each.isLimited });
  }

  return (
    <FormDialog
      title={text("sections.change")}
      submitLabel={text("save")}
      draft={`sections-of-people:${courseId}`}
      onClose={onClose}
      onSubmit={async () => {
        await save(people.map((each) => ({ ...each, sectionIds, isLimited })));
        toast(text("sections.saved"), () => void save(people).catch((error: Error) => toast(error.message)));
        onSaved();
      }}
    >
      <p className="item-title">
        {people.length === 1 ? people[0]?.name : text("people.count", { count: people.length })}
      </p>
      <p className="soft">{text("sections.changeHint")}</p>
      <div className="stack-tight">
        {sections.map(({ sectionId, name }) => (
          <Checkbox
            key={sectionId}
            isKept={false}
            isSelected={sectionIds.includes(sectionId)}
            onChange={(isOn) =>
              setSectionIds(isOn ? [...sectionIds, sectionId] : sectionIds.filter((id) => id !== sectionId))
            }
          >
            {name}
          </Checkbox>
        ))}
      </div>
      {assistants.length > 0 && (
        <Checkbox isKept={false} isSelected={isLimited} onChange={setLimited}>
          {text("sections.limit")}
        </Checkbox>
      )}
    </FormDialog>
  );
}
