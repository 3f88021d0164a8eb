/** The name that a person goes by. */

import { useMe } from "../../../app/frame/me.ts";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";

const form = formFor("identity.setPreferredName", ["preferredName"]);

export function PreferredNameForm() {
  const { person } = useMe();

  return (
    <Form form={form} draft="preferred-name" given={{}} onDone={() => toast(text("account.nameSaved"))}>
      {({ isPending }) => (
        <>
          <TextField
            {...form.field("preferredName")}
            label={text("account.preferredName")}
            hint={text("account.preferredNameHint", { name: person.sortName })}
            defaultValue={person.name}
            autoComplete="name"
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
