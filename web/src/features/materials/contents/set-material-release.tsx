/** Sets when and for whom a material opens. */
import { useState } from "react";
import type { Material } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { instantOf } from "../../../shared/dates/course-time.ts";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ReleaseGroups } from "./release-groups.tsx";
import "../messages.ts";

export interface MaterialReleaseDialogProps {
  readonly material: Material | null;
  readonly materials: readonly Material[];
  readonly onClose: () => void;
}

export function MaterialReleaseDialog({ material, materials, onClose }: MaterialReleaseDialogProps) {
  return (
    <Dialog title={text("release.title")} isOpen={material !== null} onClose={onClose}>
      {material && <ReleaseForm material={material} materials={materials} onClose={onClose} />}
    </Dialog>
  );
}

type ReleaseFormProps = MaterialReleaseDialogProps & { readonly material: Material };
type ReleaseDate = "publishAt" | "availableFrom" | "availableUntil";
type Prerequisite = NonNullable<Material["release"]>["after"][number];

function ReleaseForm({ material, materials, onClose }: ReleaseFormProps) {
  const { timeZone } = useCourse();
  const { materialId, version, courseId, release } = material;
  const set = useCommand("materials.setMaterialRelease");
  const activities = useRead("materials.listActivities", { courseId });
  const [after, setAfter] = useState<readonly Prerequisite[]>(release?.after ?? []);
  const [groupIds, setGroupIds] = useState<readonly string[]>(release?.groupIds ?? []);
  const choices = [
    ...materials
      .filter((other) => other.materialId !== materialId)
      .map((other) => ({
        kind: "material" as const,
        id: other.materialId,
        label: text("release.readFirst", { title: other.title }),
      })),
    ...(activities.data?.items ?? []).map((each) => ({
      kind: "assignment" as const,
      id: each.id,
      label: text("release.submitFirst", { title: each.title }),
    })),
  ];
  const dateIn = (fields: Readonly<Record<string, string>>, name: ReleaseDate) =>
    instantOf(fields[name] ?? "", timeZone, release?.[name] ?? null);
  async function save(fields: Readonly<Record<string, string>>, key: string) {
    await set.run(
      {
        materialId,
        version,
        publishAt: dateIn(fields, "publishAt"),
        availableFrom: dateIn(fields, "availableFrom"),
        availableUntil: dateIn(fields, "availableUntil"),
        after: after.map(({ kind, id }) => ({ kind, id })),
        groupIds: [...groupIds],
      },
      key,
    );
    onClose();
    toast(text("release.saved"));
  }
  const dateField = (name: ReleaseDate) => (
    <CourseDateField
      name={name}
      label={text(`release.${name}`)}
      at={release?.[name] ?? null}
      timeZone={timeZone}
    />
  );
  return (
    <Form draft={`release:${materialId}`} version={version} onSubmit={save}>
      {({ isPending }) => (
        <>
          {material.state !== "published" && dateField("publishAt")}
          {dateField("availableFrom")}
          {dateField("availableUntil")}
          <fieldset className="stack-tight release-after">
            <legend className="field-label">{text("release.after")}</legend>
            {choices.length === 0 && <p className="faint">{text("release.nothingBefore")}</p>}
            {choices.map(({ kind, id, label }) => (
              <Checkbox
                key={id}
                isSelected={after.some((each) => each.id === id)}
                onChange={(isChosen) =>
                  setAfter((before) =>
                    isChosen ? [...before, { kind, id }] : before.filter((each) => each.id !== id),
                  )
                }
              >
                {label}
              </Checkbox>
            ))}
          </fieldset>
          <ReleaseGroups courseId={courseId} chosen={groupIds} onChange={setGroupIds} />
          <DialogActions isPending={isPending} onCancel={onClose} />
        </>
      )}
    </Form>
  );
}
