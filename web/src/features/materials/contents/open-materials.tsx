/** What students can use during closed-book work or an exam in a room. Instructors choose the materials. */
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { MaterialPicker } from "./material-picker.tsx";
import "../messages.ts";

const form = formFor("materials.setOpenMaterials", []);

type Open = ReadOutput<"materials.getOpenMaterials">;

interface Props {
  readonly courseId: string;
  readonly activityId: string;
  readonly isInRoom: boolean;
  readonly mayTeach: boolean;
  readonly mayChange: boolean;
}

export function OpenMaterials({ courseId, activityId, isInRoom, mayTeach, mayChange }: Props) {
  const [isChoosing, setChoosing] = useState(false);
  const open = useRead("materials.getOpenMaterials", { activityId }).data;
  if (open === undefined) return null;
  const { allMaterials, materials } = open;
  const summary = allMaterials ? "all" : materials.length === 0 ? "none" : "some";
  return (
    <section className="section" aria-labelledby="open-materials">
      <h2 id="open-materials">{text("openMaterials.title")}</h2>
      <div className="stack-tight">
        <div className="row">
          <p className="grow">{text(`openMaterials.${summary}`)}</p>
          {mayChange && <Button onPress={() => setChoosing(true)}>{text("openMaterials.choose")}</Button>}
        </div>
        {!allMaterials && <MaterialLinks courseId={courseId} open={open} />}
        {isInRoom && <p className="soft">{text("openMaterials.inRoom")}</p>}
        {mayTeach && (
          <details>
            <summary>{text("openMaterials.rest")}</summary>
            <ul className="list">
              {(isInRoom ? open.alsoInExamRoom : open.alsoInClosedBook).map((each) => (
                <li key={each}>{each}</li>
              ))}
            </ul>
          </details>
        )}
      </div>
      {isChoosing && (
        <Choose courseId={courseId} activityId={activityId} open={open} onClose={() => setChoosing(false)} />
      )}
    </section>
  );
}

export function MaterialLinks({ courseId, open }: { readonly courseId: string; readonly open: Open }) {
  if (open.materials.length === 0) return null;
  return (
    <ul>
      {open.materials.map(({ materialId, title, state }) => (
        <li key={materialId}>
          <PlaceLink href={places.material(courseId, materialId)}>{title}</PlaceLink>{" "}
          {state !== "published" && (
            <Badge tone="warm">{text(state === "draft" ? "materials.draft" : "materials.scheduled")}</Badge>
          )}
        </li>
      ))}
    </ul>
  );
}

function Choose({
  courseId,
  activityId,
  open,
  onClose,
}: Pick<Props, "courseId" | "activityId"> & { readonly open: Open; readonly onClose: () => void }) {
  const [allMaterials, setAll] = useState(open.allMaterials);
  const [materialIds, setIds] = useState(
    open.allMaterials ? [] : open.materials.map(({ materialId }) => materialId),
  );
  return (
    <FormDialog
      form={form}
      title={text("openMaterials.choose")}
      draft={null}
      given={{ activityId, allMaterials, materialIds }}
      onClose={onClose}
    >
      <Checkbox isKept={false} isSelected={allMaterials} onChange={setAll}>
        {text("openMaterials.chooseAll")}
      </Checkbox>
      {!allMaterials && (
        <MaterialPicker courseId={courseId} value={materialIds} onChange={setIds} offersAll />
      )}
    </FormDialog>
  );
}
