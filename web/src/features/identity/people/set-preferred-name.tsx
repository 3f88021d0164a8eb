/** The name that a person goes by. */

import { useMe } from "../../../app/frame/me.ts";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";

export function PreferredNameForm() {
  const { person } = useMe();
  const { run } = useCommand("identity.setPreferredName");

  async function save({ preferredName = "" }: Readonly<Record<string, string>>) {
    await run({ preferredName: preferredName.trim() || null });
    toast(text("account.nameSaved"));
  }

  return (
    <Form draft="preferred-name" onSubmit={save}>
      {({ isPending }) => (
        <>
          <TextField
            label={text("account.preferredName")}
            hint={text("account.preferredNameHint", { name: person.sortName })}
            name="preferredName"
            defaultValue={person.name}
            autoComplete="name"
            maxLength={80}
          />
          <div>
            <Button type="submit" isPending={isPending}>
              {text("account.saveName")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}
