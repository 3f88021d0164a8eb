/** The networks to which instructors can limit a quiz. */

import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const form = formFor("identity.setSchoolNetworks", ["networks"]);

export function SchoolNetworks() {
  const stored = useRead("identity.getSchoolNetworks", {});
  const set = useCommand("identity.setSchoolNetworks");
  async function save({ networks }: ValuesOf<typeof form>, key: string) {
    await set.run({ networks: networks.flatMap((line) => line.split(/[\s,]+/)).filter(Boolean) }, key);
    toast(text("school.saved"));
  }
  return (
    <section className="section" aria-labelledby="networks">
      <h2 id="networks">{text("networks.title")}</h2>
      <Loaded of={stored}>
        {({ networks, address, isInside }) => (
          <div className="card prose">
            <Form form={form} draft="school-networks" onSubmit={save}>
              {({ isPending }) => (
                <>
                  <TextField
                    {...form.field("networks")}
                    label={text("networks.field")}
                    hint={text("networks.hint")}
                    rows={3}
                    defaultValue={networks.join("\n")}
                  />
                  <p className="soft">
                    {text(isInside ? "networks.inside" : "networks.outside", { address: address ?? "" })}
                  </p>
                  <div>
                    <Button type="submit" isPending={isPending}>
                      {text("networks.save")}
                    </Button>
                  </div>
                </>
              )}
            </Form>
          </div>
        )}
      </Loaded>
    </section>
  );
}
