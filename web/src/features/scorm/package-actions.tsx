/** What instructors can do with a package: publish, edit and delete it. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { command } from "../../client/client.ts";
import type { ReadOutput } from "../../client/contract.ts";
import { refresh, useCommand } from "../../client/data.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { places } from "../../shared/links/place-link.tsx";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { Menu } from "../../ui/menu.tsx";
import { text } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";

const form = formFor("scorm.updateScormPackage", ["title", "description", "isGraded", "pointsMax"]);

export function PackageActions({ one }: { readonly one: ReadOutput<"scorm.getScormPackage"> }) {
  const router = useRouter();
  const { packageId, courseId, version, title, published } = one;
  const [dialog, setDialog] = useState<"edit" | "delete" | null>(null);
  const update = useCommand("scorm.updateScormPackage");
  const close = () => setDialog(null);
  return (
    <>
      <Button
        isPending={update.isPending}
        onPress={() =>
          void update
            .run({ packageId, version, published: !published })
            .catch((error) => toast(reasonOf(error)))
        }
      >
        {text(published ? "scorm.unpublish" : "scorm.publish")}
      </Button>
      <Menu
        label={text("scorm.more")}
        actions={[
          { id: "edit", label: text("edit"), icon: "edit", run: () => setDialog("edit") },
          {
            id: "delete",
            label: text("scorm.delete"),
            icon: "close",
            isDangerous: true,
            run: () => setDialog("delete"),
          },
        ]}
      />
      {dialog === "edit" && (
        <FormDialog
          form={form}
          title={text("scorm.editTitle")}
          draft={`scorm:${packageId}`}
          onClose={close}
          given={{ packageId, version }}
        >
          <TextField {...form.field("title")} label={text("scorm.title")} defaultValue={title} />
          <TextField
            {...form.field("description")}
            label={text("scorm.description")}
            defaultValue={one.description}
            rows={4}
          />
          <div className="stack-tight">
            <Checkbox {...form.field("isGraded")} defaultSelected={one.isGraded}>
              {text("scorm.isGraded")}
            </Checkbox>
            <p className="faint">{text("scorm.isGradedHint")}</p>
          </div>
          <NumberField
            {...form.field("pointsMax")}
            label={text("scorm.points")}
            defaultValue={String(one.pointsMax || 100)}
            // The schema also takes 0, which would make every score worth nothing.
            min={0.01}
          />
        </FormDialog>
      )}
      <ConfirmDialog
        title={text("scorm.deleteTitle", { title })}
        isOpen={dialog === "delete"}
        onClose={close}
        confirmLabel={text("scorm.delete")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          await command("scorm.deleteScormPackage", { packageId }, key);
          router.history.push(places.contents(courseId));
          await refresh();
        }}
      >
        <p>{text("scorm.deleteLoss")}</p>
      </ConfirmDialog>
    </>
  );
}
