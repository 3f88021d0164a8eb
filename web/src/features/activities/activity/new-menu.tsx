/** The one menu that creates work of every kind. Each feature lists its entries in its `feature.ts`. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import type { Course } from "../../../client/contract.ts";
import { newWork } from "../../../shared/features.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Menu } from "../../../ui/menu.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import "../staff-messages.ts";

const dialogs = new Map(
  newWork.flatMap(({ name, opens }) => (typeof opens === "string" ? [] : [[name, lazyPart(opens)] as const])),
);

export function NewMenu({ course: { courseId, isLimited } }: { readonly course: Course }) {
  const { history } = useRouter();
  const [chosen, choose] = useState("");
  const Dialog = dialogs.get(chosen);
  return (
    <>
      <Menu
        label={text("work.new")}
        button={{ text: text("work.new"), icon: "plus", look: "primary" }}
        actions={newWork
          .filter(({ needsWholeCourse }) => !(isLimited && needsWholeCourse))
          .map(({ name, icon, opens }) => ({
            id: name,
            label: labelOf(`new.${name}`),
            icon,
            run: () =>
              typeof opens === "string" ? history.push(`/courses/${courseId}${opens}`) : choose(name),
          }))}
      />
      {Dialog && <Dialog courseId={courseId} entry={chosen} onClose={() => choose("")} />}
    </>
  );
}
