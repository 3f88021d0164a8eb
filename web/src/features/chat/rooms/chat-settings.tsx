/** The school's rule for direct messages. */
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { SystemPath } from "../../../shared/system-path.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const form = formFor("chat.updateChatSettings", ["directMessages"]);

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
  return (
    <Form form={form} draft="chat-settings" given={{}} onDone={() => toast(text("rooms.saved"))}>
      {({ isPending }) => (
        <div className="card prose stack">
          <Select
            {...form.choice("directMessages", (value) => text(`rooms.rule.${value}`))}
            label={text("rooms.directRule")}
            defaultValue={settings.directMessages}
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
