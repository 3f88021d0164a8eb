/** A skill's menu on the map, and the way back for removed skills. */
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { type CourseMap, type MappedSkill, SkillDialog } from "./skill-dialog.tsx";

function useRemoval() {
  const { run } = useCommand("skills.setSkillRemoved");
  return function setRemoved(skillId: string, isRemoved: boolean): void {
    run({ skillId, isRemoved }).then(
      () =>
        isRemoved
          ? toast(text("skills.removed"), () => setRemoved(skillId, false))
          : toast(text("skills.restored")),
      (error: unknown) => toast(reasonOf(error)),
    );
  };
}

export function SkillMenu({ map, skill }: { readonly map: CourseMap; readonly skill: MappedSkill }) {
  const setRemoved = useRemoval();
  const [isEditing, setEditing] = useState(false);
  return (
    <IfOpen>
      <Menu
        label={text("skills.actions", { title: skill.title })}
        actions={[
          { id: "edit", label: text("skills.edit"), run: () => setEditing(true) },
          {
            id: "remove",
            label: text("skills.remove"),
            isDangerous: true,
            run: () => setRemoved(skill.skillId, true),
          },
        ]}
      />
      {isEditing && <SkillDialog map={map} skill={skill} onClose={() => setEditing(false)} />}
    </IfOpen>
  );
}

export function RemovedSkills({
  removed,
  title: heading,
}: Pick<CourseMap, "removed"> & { readonly title: string }) {
  const setRemoved = useRemoval();
  if (removed.length === 0) return null;
  return (
    <section className="stack" aria-labelledby="removed-skills">
      <h3 id="removed-skills">{heading}</h3>
      <ul className="list">
        {removed.map(({ id, title }) => (
          <li key={id}>
            <span className="grow">{title}</span>
            <IfOpen>
              <Button aria-label={text("skills.restoreOne", { title })} onPress={() => setRemoved(id, false)}>
                {text("skills.restore")}
              </Button>
            </IfOpen>
          </li>
        ))}
      </ul>
    </section>
  );
}
