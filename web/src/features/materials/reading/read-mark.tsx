/** Shows if the person has read a material, and lets them change that. */
import type { Material } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import "../messages.ts";

export function ReadMark({ material }: { readonly material: Material }) {
  const mark = useCommand("materials.markMaterialRead");
  const isRead = (material.myReading?.readAt ?? null) !== null;
  return (
    <Button
      look="quiet"
      aria-pressed={isRead}
      isPending={mark.isPending}
      {...(isRead ? { icon: "check" } : {})}
      onPress={() =>
        void mark
          .run({ materialId: material.materialId, read: !isRead })
          .catch((error: unknown) => toast(text("materials.failed", { reason: reasonOf(error) })))
      }
    >
      {text(isRead ? "reader.read" : "reader.markRead")}
    </Button>
  );
}
