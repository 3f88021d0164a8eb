/** Sets when and for whom a material opens. */
import { useState } from "react";
import type { Material } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ReleaseGroups } from "./release-groups.tsx";
import "../messages.ts";

const form = formFor("materials.setMaterialRelease", ["publishAt", "availableFrom", "availableUntil"]);

export interface MaterialReleaseDialogProps {
  readonly material: Material | null;
  readonly materials: readonly Material[];
  readonly onClose: () => void;
}

export function MaterialReleaseDialog({ material, materials, onClose }: MaterialReleaseDialogProps) {
  return material && <ReleaseForm material={material} materials={materials} onClose={onClose} />;
}

type ReleaseFormProps = MaterialReleaseDialogProps & { readonly material: Material };
type Prerequisite = NonNullable<Material["release"]>["after"][number];

const workKind = (waitsForAll: boolean): Prerequisite["kind"] => (waitsForAll ? "work_over" : "assignment");

function ReleaseForm({ material, materials, onClose }: ReleaseFormProps) {
  const { timeZone } = useCourse();
  const { materialId, version, courseId, release } = material;
  const activities = useRead("materials.listActivities", { courseId });
  const [after, setAfter] = useState<readonly Prerequisite[]>(release?.after ?? []);
  const [groupIds, setGroupIds] = useState<readonly string[]>(release?.groupIds ?? []);
  const work = after.filter(({ kind }) => kind !== "material");
  // Any material may have solutions, so by default it waits until the work is over for everyone.
  const waitsForAll = work.every(({ kind }) => kind === "work_over");
  const offered = [
    ...materials
      .filter((other) => other.materialId !== materialId)
      .map((other) => ({
        kind: "material" as const,
        id: other.materialId,
        label: text("release.readFirst", { title: other.title }),
      })),
    ...(activities.data?.items ?? []).map((each) => ({
      kind: workKind(waitsForAll),
      id: each.id,
      label: text(waitsForAll ? "release.overFirst" : "release.submitFirst", { title: each.title }),
    })),
  ];
  const missing = (activities.data === undefined ? [] : (release?.after ?? [])).filter(
    ({ id }) => !offered.some((each) => each.id === id),
  );
  const choices = [...missing.map((each) => ({ ...each, label: text("release.deletedFirst") })), ...offered];
  const dateField = (name: keyof ValuesOf<typeof form>) => (
    <CourseDateField
      {...form.field(name)}
      label={text(`release.${name}`)}
      at={release?.[name] ?? null}
      timeZone={timeZone}
    />
  );
  return (
    <FormDialog
      form={form}
      title={text("release.title")}
      onClose={onClose}
      draft={`release:${materialId}`}
      version={version}
      given={{
        materialId,
        version,
        after: after.map(({ kind, id }) => ({ kind, id })),
        groupIds: [...groupIds],
      }}
      onDone={() => toast(text("release.saved"))}
    >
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
      {work.length > 0 && (
        <div className="stack-tight">
          <Checkbox
            isSelected={!waitsForAll}
            onChange={(isChosen) =>
              setAfter(
                after.map((each) => (work.includes(each) ? { ...each, kind: workKind(!isChosen) } : each)),
              )
            }
          >
            {text("release.opensOnSubmit")}
          </Checkbox>
          <p className="faint">{text(waitsForAll ? "release.closedHint" : "release.earlyHint")}</p>
        </div>
      )}
      <ReleaseGroups courseId={courseId} chosen={groupIds} onChange={setGroupIds} />
    </FormDialog>
  );
}
