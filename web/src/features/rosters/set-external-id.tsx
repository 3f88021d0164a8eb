/** Shows admins the external id of a person or course, and lets them change it. */
import { useState } from "react";
import { useRead } from "../../client/data.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { IconButton } from "../../ui/button.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import "./messages.ts";

const form = formFor("rosters.setExternalId", ["externalId"]);

export function ExternalId({ kind, id }: { readonly kind: "person" | "course"; readonly id: string }) {
  const found = useRead("rosters.listExternalIds", { kind, id }).data;
  const [isEditing, setEditing] = useState(false);
  if (found === undefined) return null;
  const externalIds = found.items.map(({ externalId }) => externalId);
  return (
    <div className="row">
      <span className="soft">{text("rosters.externalId")}</span>
      <span className={externalIds.length > 0 ? "mono" : "faint"}>
        {externalIds.join(", ") || text("rosters.noExternalId")}
      </span>
      <IconButton icon="edit" label={text("rosters.edit")} onPress={() => setEditing(true)} />
      {isEditing && (
        <FormDialog
          form={form}
          title={text("rosters.edit")}
          draft={`external-id ${id}`}
          onClose={() => setEditing(false)}
          given={{ kind, id }}
        >
          <TextField
            {...form.field("externalId")}
            label={text("rosters.externalId")}
            hint={text("rosters.externalIdHint")}
            defaultValue={externalIds[0] ?? ""}
          />
        </FormDialog>
      )}
    </div>
  );
}
