/** Links to the sections that teach a skill. */
import type { ReadOutput } from "../../client/contract.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Icon } from "../../ui/icon.tsx";
import { text } from "../../ui/text.ts";

export function SkillMaterials({ materials }: Pick<ReadOutput<"skills.explainMastery">, "materials">) {
  if (materials.length === 0) return null;
  return (
    <section className="stack" aria-labelledby="taught-in">
      <h3 id="taught-in">{text("skills.taughtIn")}</h3>
      <ul className="list">
        {materials.map(({ title, path }) => (
          <li key={path}>
            <Icon name="book" />
            <PlaceLink href={path} className="grow item-title">
              {title}
            </PlaceLink>
          </li>
        ))}
      </ul>
    </section>
  );
}
