/** Adds a platform by giving it our registration URL or by hand, and changes its settings. */
import { useEffect, useState } from "react";
import { command } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { CopyField } from "../../../shared/copy-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";

const form = formFor("lti.savePlatform", [
  "issuer",
  "clientId",
  "authUrl",
  "tokenUrl",
  "tokenAudience",
  "name",
  "isEnabled",
  "trustsEmail",
  "jwksUrl",
  "deploymentIds",
]);

export type Platform = ReadOutput<"lti.listRegistrations">["platforms"][number];

export function AddPlatformDialog({ onClose }: { readonly onClose: () => void }) {
  const [url, setUrl] = useState("");
  const [error, setError] = useState<unknown>(null);
  const [isByHand, setByHand] = useState(false);
  useEffect(() => {
    command("lti.beginPlatformRegistration", {}).then((begun) => setUrl(begun.url), setError);
  }, []);
  if (isByHand) return <PlatformDialog platform={null} onClose={onClose} />;
  return (
    <Dialog title={text("lti.platforms.add")} isOpen isLive onClose={onClose}>
      <div className="stack">
        <p>{text("lti.platforms.paste")}</p>
        <ErrorNotice error={error} />
        <CopyField label={text("lti.tools.registrationUrl")} value={url} action={text("lti.copy")} />
        <p className="faint">{text("lti.platforms.canvas")}</p>
        <p className="faint">{text("lti.platforms.moodle")}</p>
        <div className="dialog-actions">
          <Button look="link" onPress={() => setByHand(true)}>
            {text("lti.byHand")}
          </Button>
          <Button onPress={onClose}>{text("lti.close")}</Button>
        </div>
      </div>
    </Dialog>
  );
}

interface PlatformDialogProps {
  readonly platform: Platform | null;
  readonly onClose: () => void;
}

export function PlatformDialog({ platform, onClose }: PlatformDialogProps) {
  return (
    <FormDialog
      form={form}
      title={platform?.name ?? text("lti.platforms.add")}
      draft={`lti-platform ${platform?.platformId ?? "new"}`}
      given={{ platformId: platform?.platformId, version: platform?.version }}
      onClose={onClose}
    >
      <TextField {...form.field("name")} label={text("lti.name")} defaultValue={platform?.name ?? ""} />
      <div className="stack-tight">
        <Checkbox {...form.field("isEnabled")} defaultSelected={platform?.isEnabled ?? true}>
          {text("lti.platforms.isEnabled")}
        </Checkbox>
        <Checkbox {...form.field("trustsEmail")} defaultSelected={platform?.trustsEmail ?? false}>
          {text("lti.platforms.trustsEmail")}
        </Checkbox>
        <p className="field-hint">{text("lti.platforms.trustsEmailHint")}</p>
      </div>
      {(["issuer", "clientId", "authUrl", "tokenUrl", "tokenAudience"] as const).map((name) => (
        <TextField
          key={name}
          {...form.field(name)}
          label={text(`lti.platforms.${name}`)}
          defaultValue={platform?.[name] ?? ""}
        />
      ))}
      <TextField
        {...form.field("jwksUrl")}
        type="url"
        label={text("lti.jwksUrl")}
        defaultValue={platform?.jwksUrl ?? ""}
      />
      <TextField
        {...form.field("deploymentIds")}
        label={text("lti.platforms.deploymentIds")}
        hint={text("lti.platforms.deploymentHint")}
        rows={2}
        defaultValue={platform?.deploymentIds.join("\n") ?? ""}
      />
    </FormDialog>
  );
}
