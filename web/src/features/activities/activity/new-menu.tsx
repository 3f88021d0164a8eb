/** The one menu that creates work of every kind. Each feature lists its entries in its `feature.ts`. */
import { useRouter } from "@tanstack/react-router";
import type { Course } from "../../../client/contract.ts";
import { newWork, newWorkIn } from "../../../shared/features.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { useLinkedDialog } from "../../../shared/links/linked-dialog.ts";
import { Menu } from "../../../ui/menu.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import "../staff-messages.ts";

const dialogs = new Map(
  newWork.flatMap(({ name, opens }) => (typeof opens === "string" ? [] : [[name, lazyPart(opens)] as const])),
);

export function NewMenu({ course }: { readonly course: Course }) {
  const { history } = useRouter();
  const { courseId } = course;
  const entries = newWorkIn(course);
  const [chosen, choose] = useLinkedDialog(entries.map(({ name }) => name));
  const Dialog = dialogs.get(chosen ?? "");
  return (
    <>
      <Menu
        label={text("work.new")}
        button={{ text: text("work.new"), icon: "plus", look: "primary" }}
        actions={entries.map(({ name, icon, opens }) => ({
          id: name,
          label: labelOf(`new.${name}`),
          icon,
          run: () =>
            typeof opens === "string" ? history.push(`/courses/${courseId}${opens}`) : choose(name),
        }))}
      />
      {chosen && Dialog && <Dialog courseId={courseId} entry={chosen} onClose={() => choose(null)} />}
    </>
  );
}
