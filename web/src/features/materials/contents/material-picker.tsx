/** Chooses the materials that questions or slides are made from, or that an exam allows. */

import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { usePages, useRead } from "../../../client/data.ts";
import { useWhole } from "../../../shared/use-whole.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { useKeptField } from "../../../ui/forms/kept-field.tsx";
import { listText } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";
import "./material-picker.css";

/** A shorter list needs no filter. */
const filterFrom = 9;

interface Props {
  readonly courseId: string;
  readonly value: readonly string[];
  /** Gets the ids in the order of the course. */
  readonly onChange: (materialIds: string[]) => void;
  /** By default, it only offers materials whose text has been read. */
  readonly offersAll?: boolean;
}

export function MaterialPicker({ courseId, value, onChange, offersAll = false }: Props) {
  const [filter, setFilter] = useState("");
  const outline = useRead("courses.getOutline", { courseId }).data;
  const index = useRead("search.getCourseIndex", { courseId, kind: "material" });
  const contents = usePages("materials.getCourseContents", { courseId });
  useWhole(contents);
  const { change, keeper } = useKeptField({
    field: "materialIds",
    value: value.join(),
    onChange: (ids) => onChange(ids === "" ? [] : ids.split(",")),
  });
  const states = new Map(index.data?.sources.map(({ sourceId, state }) => [sourceId, state]));
  const materials = contents.data?.pages.flatMap((page) => page.items) ?? [];
  const inState = (...wanted: string[]) =>
    materials.filter(
      ({ kind, materialId }) => kind !== "link" && wanted.includes(states.get(materialId) ?? ""),
    );
  const byModule = Map.groupBy(
    offersAll ? materials : inState("words", "meaning"),
    ({ moduleId }) => moduleId,
  );
  const modules = [...(outline?.modules ?? []), ...(outline?.headings.flatMap((each) => each.modules) ?? [])];
  const offered = [{ moduleId: null, title: "" }, ...modules].flatMap(({ moduleId, title: module }) =>
    (byModule.get(moduleId) ?? []).map(({ materialId, title }) => ({ materialId, title, module })),
  );
  const shown = offered.filter(({ module, title }) =>
    `${module} ${title}`.toLowerCase().includes(filter.trim().toLowerCase()),
  );
  const waiting = offersAll ? [] : inState("waiting", "scanning").map(({ title }) => title);

  function select(those: typeof offered, isSelected: boolean) {
    const chosen = offered.filter((each) =>
      those.includes(each) ? isSelected : value.includes(each.materialId),
    );
    change(chosen.map(({ materialId }) => materialId).join());
  }

  const list = () =>
    shown.length === 0 ? (
      <p className="soft">
        {text(offered.length === 0 ? "materials.picker.none" : "materials.picker.noMatch")}
      </p>
    ) : (
      <div className="material-picker-list">
        {[...Map.groupBy(shown, ({ module }) => module)].map(([module, those]) => {
          const hasAll = those.every(({ materialId }) => value.includes(materialId));
          const action = text(hasAll ? "materials.picker.clear" : "materials.picker.all");
          return (
            <div key={module}>
              <div className="row row-apart">
                <strong className="soft">{module}</strong>
                {those.length > 1 && (
                  <Button
                    look="link"
                    aria-label={`${action} ${module}`}
                    onPress={() => select(those, !hasAll)}
                  >
                    {action}
                  </Button>
                )}
              </div>
              {those.map((each) => (
                <Checkbox
                  key={each.materialId}
                  isKept={false}
                  isSelected={value.includes(each.materialId)}
                  onChange={(isSelected) => select([each], isSelected)}
                >
                  {each.title}
                </Checkbox>
              ))}
            </div>
          );
        })}
      </div>
    );

  return (
    <fieldset className="material-picker stack-tight">
      <legend className="field-label">{text("materials.picker.label")}</legend>
      {keeper}
      {offered.length >= filterFrom && (
        <input
          className="input"
          type="search"
          aria-label={text("materials.picker.filter")}
          placeholder={text("materials.picker.filter")}
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
          onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
        />
      )}
      <Loaded of={index}>{() => <Loaded of={contents}>{list}</Loaded>}</Loaded>
      <p className="field-hint" role="status">
        {text("materials.picker.chosen", { chosen: value.length })}
        {waiting.length > 0 && ` · ${text("materials.picker.reading", { titles: listText(waiting) })}`}
      </p>
    </fieldset>
  );
}
