/** Adds a tool with its registration URL or by hand, and changes what it may do. */
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { CopyField } from "../../../shared/copy-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { text } from "../../../ui/text.ts";
import { linesIn, parametersIn } from "../typed-lists.ts";

export type Tool = ReadOutput<"lti.listRegistrations">["tools"][number];

export function AddToolDialog({ onClose }: { readonly onClose: () => void }) {
  const { run } = useCommand("lti.beginToolRegistration");
  const [isByHand, setByHand] = useState(false);
  if (isByHand) return <ToolDialog tool={null} onClose={onClose} />;
  return (
    <FormDialog
      title={text("lti.tools.add")}
      submitLabel={text("lti.tools.register")}
      draft={null}
      onClose={onClose}
      onSubmit={async ({ registrationUrl = "" }, key) =>
        location.assign((await run({ registrationUrl }, key)).url)
      }
    >
      <TextField
        name="registrationUrl"
        type="url"
        label={text("lti.tools.registrationUrl")}
        hint={text("lti.tools.registrationHint")}
        isRequired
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
  async function save(fields: Readonly<Record<string, string>>, key: string) {
    const { name = "", loginUrl = "", launchUrl = "", jwksUrl = "" } = fields;
    const input = {
      ...(tool && { toolId: tool.toolId, version: tool.version }),
      name,
      loginUrl,
      launchUrl,
      jwksUrl,
      deepLinkUrl: fields.deepLinkUrl || null,
      redirectUrls: linesIn(fields.redirectUrls),
      custom: parametersIn(fields.custom),
      ...Object.fromEntries(permissions.map((permission) => [permission, permission in fields])),
    };
    await run(input, key);
  }
  return (
    <FormDialog
      title={tool?.name ?? text("lti.tools.add")}
      draft={`lti-tool ${tool?.toolId ?? "new"}`}
      onSubmit={save}
      onClose={onClose}
    >
      <TextField
        name="name"
        label={text("lti.name")}
        defaultValue={tool?.name ?? ""}
        maxLength={200}
        isRequired
      />
      <div className="stack-tight">
        {permissions.map((name) => (
          <Checkbox key={name} name={name} defaultSelected={tool?.[name] ?? name === "isEnabled"}>
            {text(`lti.tools.${name}`)}
          </Checkbox>
        ))}
      </div>
      {(["loginUrl", "launchUrl", "deepLinkUrl"] as const).map((name) => (
        <TextField
          key={name}
          name={name}
          type="url"
          label={text(`lti.tools.${name}`)}
          defaultValue={tool?.[name] ?? ""}
          isRequired={name !== "deepLinkUrl"}
        />
      ))}
      <TextField
        name="redirectUrls"
        label={text("lti.tools.redirectUrls")}
        hint={text("lti.tools.redirectHint")}
        rows={2}
        defaultValue={tool?.redirectUrls.join("\n") ?? ""}
      />
      <TextField
        name="jwksUrl"
        type="url"
        label={text("lti.jwksUrl")}
        defaultValue={tool?.jwksUrl ?? ""}
        isRequired
      />
      <TextField
        name="custom"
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
