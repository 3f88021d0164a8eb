/** Checkboxes for the roles in the school. */
import type { SchoolRole } from "../../../client/contract.ts";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";

const roles: readonly SchoolRole[] = ["student", "instructor", "admin"];

export interface RoleChoicesProps {
  readonly chosen: readonly SchoolRole[];
  readonly onChange: (change: (chosen: readonly SchoolRole[]) => readonly SchoolRole[]) => void;
}

/** Shows an error if nothing is selected. The form must also refuse to send that. */
export function RoleChoices({ chosen, onChange }: RoleChoicesProps) {
  return (
    <fieldset className="people-roles">
      <legend className="field-label">{text("person.roles")}</legend>
      {roles.map((role) => (
        <Checkbox
          key={role}
          isSelected={chosen.includes(role)}
          value={role}
          onChange={(isChosen) =>
            onChange((before) => roles.filter((each) => (each === role ? isChosen : before.includes(each))))
          }
        >
          {text(`role.${role}`)} <span className="faint">{text(`person.roleHint.${role}`)}</span>
        </Checkbox>
      ))}
      <p className="field-error" role="alert">
        {chosen.length === 0 && text("person.roleMissing")}
      </p>
    </fieldset>
  );
}
