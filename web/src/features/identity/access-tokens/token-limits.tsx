/** Limits a new access token to some areas or courses. */
import { usePages } from "../../../client/data.ts";
import { tokenAreas } from "../../../shared/features.ts";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { labelOf, text } from "../../../ui/text.ts";

export interface ChosenLimits {
  readonly areas: readonly string[];
  readonly courseIds: readonly string[];
}

export interface TokenLimitsFieldsProps {
  readonly value: ChosenLimits;
  readonly onChange: (value: ChosenLimits) => void;
}

export function TokenLimitsFields({ value, onChange }: TokenLimitsFieldsProps) {
  const courses = usePages("courses.listCourses", {});
  const mine = courses.data?.pages.flatMap(({ items }) => items) ?? [];
  const toggled = (list: readonly string[], one: string, isChosen: boolean) =>
    isChosen ? [...list, one] : list.filter((each) => each !== one);
  return (
    <details>
      <summary>{text("tokens.limits")}</summary>
      <div className="stack">
        <fieldset className="stack-tight">
          <legend className="field-label">{text("tokens.areas")}</legend>
          <p className="faint">{text("tokens.areasHint")}</p>
          {tokenAreas.map((area) => (
            <Checkbox
              key={area}
              isSelected={value.areas.includes(area)}
              onChange={(isChosen) => onChange({ ...value, areas: toggled(value.areas, area, isChosen) })}
            >
              {labelOf(`tokens.area.${area}`)}
            </Checkbox>
          ))}
        </fieldset>
        {mine.length > 0 && (
          <fieldset className="stack-tight">
            <legend className="field-label">{text("tokens.courses")}</legend>
            <p className="faint">{text("tokens.areasHint")}</p>
            {mine.map(({ courseId, code, title }) => (
              <Checkbox
                key={courseId}
                isSelected={value.courseIds.includes(courseId)}
                onChange={(isChosen) =>
                  onChange({ ...value, courseIds: toggled(value.courseIds, courseId, isChosen) })
                }
              >
                {code} {title}
              </Checkbox>
            ))}
          </fieldset>
        )}
      </div>
    </details>
  );
}
