/** The groups that can see a material. If none are selected, everyone can. */

import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export interface ReleaseGroupsProps {
  readonly courseId: string;
  readonly chosen: readonly string[];
  readonly onChange: (change: (groupIds: readonly string[]) => readonly string[]) => void;
}

export function ReleaseGroups({ courseId, chosen, onChange }: ReleaseGroupsProps) {
  const sets = useRead("courses.listGroupSets", { courseId });
  return (
    <fieldset className="stack-tight release-after">
      <legend className="field-label">{text("release.groups")}</legend>
      <p className="faint">{text("release.groupsHint")}</p>
      <Loaded of={sets}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="faint">{text("release.noGroups")}</p>
          ) : (
            items.map(({ groupSetId, name }) => (
              <GroupsOfSet
                key={groupSetId}
                groupSetId={groupSetId}
                name={name}
                chosen={chosen}
                onChange={onChange}
              />
            ))
          )
        }
      </Loaded>
    </fieldset>
  );
}

interface GroupsOfSetProps extends Omit<ReleaseGroupsProps, "courseId"> {
  readonly groupSetId: string;
  readonly name: string;
}

/** A group set can't have more groups than this. */
const groupsShownMax = 100;

function GroupsOfSet({ groupSetId, name, chosen, onChange }: GroupsOfSetProps) {
  const groups = useRead("courses.listGroups", { groupSetId, limit: groupsShownMax });
  return (
    <Loaded of={groups}>
      {({ items }) => (
        <>
          {items.map(({ groupId, name: group }) => (
            <Checkbox
              key={groupId}
              isSelected={chosen.includes(groupId)}
              onChange={(isChosen) =>
                onChange((before) =>
                  isChosen ? [...before, groupId] : before.filter((id) => id !== groupId),
                )
              }
            >
              {`${name}: ${group}`}
            </Checkbox>
          ))}
        </>
      )}
    </Loaded>
  );
}
