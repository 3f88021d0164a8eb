/** The sections of a course, for instructors to add, rename and delete. */
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { useSections } from "../../../shared/course/section-filter.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const form = formFor("courses.createSection", ["name"]);

type Section = ReadOutput<"courses.listSections">["items"][number];

/** Hidden if the course has no sections. */
export function SectionList({ courseId }: { readonly courseId: string }) {
  const sections = useSections(courseId);
  const { run: remove } = useCommand("courses.deleteSection");
  const [renamed, setRenamed] = useState<Section | null>(null);
  const [deleted, setDeleted] = useState<Section | null>(null);
  if (sections.length === 0) return null;
  return (
    <section className="section" aria-labelledby="sections">
      <h2 id="sections">{text("sections.title")}</h2>
      <ul className="course-sections">
        {sections.map((section) => (
          <li key={section.sectionId} className="card">
            <span className="person-lines">
              <span className="item-title">{section.name}</span>
              <span className="faint">{text("sections.students", { total: section.studentCount })}</span>
            </span>
            <Menu
              label={text("actionsFor", { name: section.name })}
              actions={[
                { id: "rename", label: text("rename"), run: () => setRenamed(section) },
                {
                  id: "delete",
                  label: text("sections.delete"),
                  isDangerous: true,
                  run: () => setDeleted(section),
                },
              ]}
            />
          </li>
        ))}
      </ul>
      {renamed !== null && (
        <SectionDialog courseId={courseId} section={renamed} onClose={() => setRenamed(null)} />
      )}
      {deleted !== null && (
        <ConfirmDialog
          title={text("sections.deleteTitle", { name: deleted.name })}
          isOpen
          onClose={() => setDeleted(null)}
          confirmLabel={text("sections.delete")}
          cancelLabel={text("cancel")}
          isDanger
          onConfirm={async (key) => {
            await remove({ sectionId: deleted.sectionId }, key);
            toast(text("sections.saved"));
          }}
        >
          <p>{text("sections.deleteText")}</p>
        </ConfirmDialog>
      )}
    </section>
  );
}

interface SectionDialogProps {
  readonly courseId: string;
  /** The section to rename. Without it, the dialog adds one. */
  readonly section?: Section;
  readonly onClose: () => void;
}

export function SectionDialog({ courseId, section, onClose }: SectionDialogProps) {
  const { run: create } = useCommand("courses.createSection");
  const { run: rename } = useCommand("courses.renameSection");
  return (
    <FormDialog
      form={form}
      title={text(section === undefined ? "sections.add" : "rename")}
      submitLabel={text("save")}
      draft={`section:${section?.sectionId ?? courseId}`}
      onClose={onClose}
      onSubmit={async ({ name }, key) => {
        await (section === undefined
          ? create({ courseId, name }, key)
          : rename({ sectionId: section.sectionId, name }, key));
        toast(text("sections.saved"));
      }}
    >
      <TextField
        {...form.field("name")}
        label={text("name")}
        hint={text("sections.nameHint")}
        defaultValue={section?.name ?? ""}
        autoFocus
      />
    </FormDialog>
  );
}
