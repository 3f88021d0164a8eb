/** The school's rule for direct messages. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { SystemPath } from "../../../shared/system-path.tsx";
import { Button } from "../../../ui/button.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const rules = ["off", "with_staff", "everyone"] as const;

export function ChatSettingsPage() {
  const settings = useRead("chat.getChatSettings", {});
  return (
    <>
      <PageHead
        title={text("rooms.settings")}
        path={<SystemPath />}
        lead={<p className="soft prose">{text("rooms.settingsLead")}</p>}
      />
      <Loaded of={settings}>{(data) => <SettingsForm settings={data} />}</Loaded>
    </>
  );
}

function SettingsForm({ settings }: { readonly settings: ReadOutput<"chat.getChatSettings"> }) {
  const { run } = useCommand("chat.updateChatSettings");
  const [directMessages, setDirectMessages] = useState(settings.directMessages);
  async function submit(_fields: unknown, key: string) {
    await run({ directMessages }, key);
    toast(text("rooms.saved"));
  }
  return (
    <Form draft="chat-settings" onSubmit={submit}>
      {({ isPending }) => (
        <div className="card prose stack">
          <Select
            label={text("rooms.directRule")}
            options={rules.map((value) => ({ value, label: text(`rooms.rule.${value}`) }))}
            value={directMessages}
            onChange={setDirectMessages}
          />
          <div>
            <Button type="submit" look="primary" isPending={isPending}>
              {text("save")}
            </Button>
          </div>
        </div>
      )}
    </Form>
  );
}
