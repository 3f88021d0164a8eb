/** Adds a tool with its registration URL or by hand, and changes what it may do. */
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { CopyField } from "../../../shared/copy-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { parametersIn } from "../custom-parameters.ts";

const form = formFor(
  "lti.saveTool",
  [
    "isEnabled",
    "sharesIdentity",
    "sendsGrades",
    "readsMembers",
    "loginUrl",
    "launchUrl",
    "deepLinkUrl",
    "name",
    "redirectUrls",
    "jwksUrl",
  ],
  { custom: "list" },
);
const registrationForm = formFor("lti.beginToolRegistration", ["registrationUrl"]);

export type Tool = ReadOutput<"lti.listRegistrations">["tools"][number];

export function AddToolDialog({ onClose }: { readonly onClose: () => void }) {
  const [isByHand, setByHand] = useState(false);
  if (isByHand) return <ToolDialog tool={null} onClose={onClose} />;
  return (
    <FormDialog
      form={registrationForm}
      title={text("lti.tools.add")}
      submitLabel={text("lti.tools.register")}
      draft={null}
      onClose={onClose}
      given={{}}
      onDone={({ url }) => location.assign(url)}
    >
      <TextField
        {...registrationForm.field("registrationUrl")}
        type="url"
        // The URL isn't kept as a draft, because it often contains a token.
        isKept={false}
        label={text("lti.tools.registrationUrl")}
        hint={text("lti.tools.registrationHint")}
      />
      <div>
        <Button look="link" onPress={() => setByHand(true)}>
          {text("lti.byHand")}
        </Button>
      </div>
    </FormDialog>
  );
}

const permissions = ["isEnabled", "sharesIdentity", "sendsGrades", "readsMembers"] as const;

export function ToolDialog({ tool, onClose }: { readonly tool: Tool | null; readonly onClose: () => void }) {
  const { run } = useCommand("lti.saveTool");
  async function save({ custom, ...values }: ValuesOf<typeof form>, key: string) {
    await run({ toolId: tool?.toolId, version: tool?.version, ...values, custom: parametersIn(custom) }, key);
  }
  return (
    <FormDialog
      form={form}
      title={tool?.name ?? text("lti.tools.add")}
      draft={`lti-tool ${tool?.toolId ?? "new"}`}
      onSubmit={save}
      onClose={onClose}
    >
      <TextField {...form.field("name")} label={text("lti.name")} defaultValue={tool?.name ?? ""} />
      <div className="stack-tight">
        {permissions.map((name) => (
          <Checkbox key={name} {...form.field(name)} defaultSelected={tool?.[name] ?? name === "isEnabled"}>
            {text(`lti.tools.${name}`)}
          </Checkbox>
        ))}
      </div>
      {(["loginUrl", "launchUrl", "deepLinkUrl"] as const).map((name) => (
        <TextField
          key={name}
          {...form.field(name)}
          type="url"
          label={text(`lti.tools.${name}`)}
          defaultValue={tool?.[name] ?? ""}
        />
      ))}
      <TextField
        {...form.field("redirectUrls")}
        label={text("lti.tools.redirectUrls")}
        hint={text("lti.tools.redirectHint")}
        rows={2}
        defaultValue={tool?.redirectUrls.join("\n") ?? ""}
      />
      <TextField
        {...form.field("jwksUrl")}
        type="url"
        label={text("lti.jwksUrl")}
        defaultValue={tool?.jwksUrl ?? ""}
      />
      <TextField
        {...form.field("custom")}
        label={text("lti.tools.custom")}
        hint={text("lti.tools.customHint")}
        rows={2}
        defaultValue={tool?.custom.map(({ name, value }) => `${name}=${value}`).join("\n") ?? ""}
      />
      {tool && (
        <CopyField label={text("lti.tools.clientId")} value={tool.toolId} action={text("lti.tools.copyId")} />
      )}
    </FormDialog>
  );
}
