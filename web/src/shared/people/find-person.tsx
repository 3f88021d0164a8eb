/** Lets admins search for anyone in the school by name or email. */
import { useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { useSettled } from "../../ui/settled.ts";

type Found = ReadOutput<"identity.listPeople">["items"][number];

export interface FindPersonProps {
  readonly label: string;
  readonly hint: string;
  /** The text for no results. */
  readonly none: string;
  readonly onChoose: (person: Found) => void;
}

const shownMax = 6;

export function FindPerson({ label, hint, none, onChoose }: FindPersonProps) {
  const [wanted, setWanted] = useState("");
  const search = useSettled(wanted.trim());
  const people = useRead("identity.listPeople", { search, limit: shownMax }, { enabled: search !== "" });
  return (
    <div className="stack-tight">
      <TextField
        label={label}
        hint={hint}
        type="search"
        autoComplete="off"
        value={wanted}
        onChange={setWanted}
      />
      {search !== "" && people.data !== undefined && (
        <div className="row" role="status">
          {people.data.items.length === 0 && <p className="soft">{none}</p>}
          {people.data.items.map((person) => (
            <Button
              key={person.id}
              onPress={() => {
                setWanted("");
                onChoose(person);
              }}
            >
              {person.name}
            </Button>
          ))}
        </div>
      )}
    </div>
  );
}
