/** For admins: whether a student is a minor, and who decides for them. */
import { useState } from "react";
import { useCommand } from "../../client/data.ts";
import { dayText } from "../../shared/dates/day-text.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { FindPerson } from "../../shared/people/find-person.tsx";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import { guardiansText, type Privacy } from "./set-choice.tsx";

const form = formFor("consent.setGuardians", ["adultOn"]);

export function GuardiansSection({ privacy }: { readonly privacy: Privacy }) {
  const [isEditing, setEditing] = useState(false);
  const { person, adultOn, guardians } = privacy;
  return (
    <section className="section" aria-labelledby="guardians">
      <div className="row row-apart">
        <h2 id="guardians">{text("privacy.guardians")}</h2>
        <Button onPress={() => setEditing(true)}>
          {text(adultOn === null ? "privacy.markMinor" : "privacy.editGuardians")}
        </Button>
      </div>
      <p className="soft">
        {adultOn === null ? (
          text("privacy.adult", person)
        ) : (
          <>
            {text("privacy.minorOf", { name: person.name, day: dayText(adultOn) })} {guardiansText(guardians)}
          </>
        )}
      </p>
      {isEditing && <GuardiansDialog privacy={privacy} onClose={() => setEditing(false)} />}
    </section>
  );
}

function GuardiansDialog({ privacy, onClose }: { readonly privacy: Privacy; readonly onClose: () => void }) {
  const { run } = useCommand("consent.setGuardians");
  const [guardians, setGuardians] = useState(privacy.guardians);
  const { personId } = privacy.person;
  const without = (id: string) => guardians.filter((guardian) => guardian.personId !== id);
  const guardianIds = guardians.map((guardian) => guardian.personId);
  return (
    <FormDialog
      form={form}
      title={text("privacy.guardians")}
      draft={`guardians ${personId}`}
      onSubmit={async ({ adultOn }, key) => {
        // Clearing the date of adulthood ends the guardianship. But a new guardian without that date is a mistake, which the
        // server points out.
        const isEnding = !adultOn && privacy.adultOn !== null;
        await run({ personId, adultOn, guardianIds: isEnding ? [] : guardianIds }, key);
      }}
      onClose={onClose}
    >
      <p className="soft">{text("privacy.guardiansText")}</p>
      <TextField
        {...form.field("adultOn")}
        type="date"
        label={text("privacy.adultOn")}
        hint={text("privacy.adultOnHint")}
        defaultValue={privacy.adultOn ?? ""}
      />
      {guardians.length > 0 && (
        <ul className="list">
          {guardians.map((guardian) => (
            <li key={guardian.personId}>
              <p className="grow item-title">{guardian.name}</p>
              <Button
                aria-label={text("privacy.removeGuardian", guardian)}
                onPress={() => setGuardians(without(guardian.personId))}
              >
                {text("remove")}
              </Button>
            </li>
          ))}
        </ul>
      )}
      <FindPerson
        label={text("privacy.addGuardian")}
        hint={text("privacy.addGuardianHint")}
        none={text("noOneFound")}
        onChoose={({ id, name }) => setGuardians([...without(id), { personId: id, name }])}
      />
    </FormDialog>
  );
}
