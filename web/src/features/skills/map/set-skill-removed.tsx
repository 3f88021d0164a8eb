/** Lets instructors restore removed skills. */
import { useCommand } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { Folded } from "../../../ui/folded.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import type { CourseMap } from "./skill-dialog.tsx";

export function RemovedSkills({ removed }: Pick<CourseMap, "removed">) {
  const { run } = useCommand("skills.setSkillRemoved");
  const restore = (skillId: string) =>
    run({ skillId, isRemoved: false }).then(
      () => toast(text("skills.restored")),
      (error: unknown) => toast(reasonOf(error)),
    );
  if (removed.length === 0) return null;
  return (
    <Folded id="removed" title={text("skills.removedTopics")}>
      <ul className="list">
        {removed.map(({ id, title }) => (
          <li key={id}>
            <span className="grow">{title}</span>
            <IfOpen>
              <Button aria-label={text("skills.restoreOne", { title })} onPress={() => void restore(id)}>
                {text("skills.restore")}
              </Button>
            </IfOpen>
          </li>
        ))}
      </ul>
    </Folded>
  );
}
