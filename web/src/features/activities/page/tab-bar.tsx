/** The tabs of an activity's page, the sections of the open one, and the counts of the class. */
import type { Activity } from "../../../client/contract.ts";
import { Figures } from "../../../shared/work/figures.tsx";
import { releaseDialogs } from "../../../shared/work/release-dialogs.ts";
import { locale, text } from "../../../ui/text.ts";
import { NavLink } from "../../courses/places/place-links.tsx";
import type { PlacedSection } from "./tabs.ts";
import "../staff-messages.ts";

export const pathOf = ({ path }: Activity, address: string): string =>
  address === "" ? path : `${path}/${address}`;

interface TabBarProps {
  readonly activity: Activity;
  readonly sections: readonly PlacedSection[];
  readonly open: PlacedSection;
}

export function TabBar({ activity, sections, open }: TabBarProps) {
  const byTab = Map.groupBy(sections, ({ tab }) => tab);
  const siblings = byTab.get(open.tab) ?? [];
  return (
    <div className="stack">
      <nav className="tabs work-tabs" aria-label={text("work.tabs")}>
        {[...byTab].map(([tab, [first]]) => (
          <NavLink
            key={tab}
            className="tab"
            href={pathOf(activity, first?.address ?? "")}
            isCurrent={tab === open.tab}
          >
            {text(`work.tab.${tab}`)}
          </NavLink>
        ))}
      </nav>
      {siblings.length > 1 && (
        <nav className="segments" aria-label={text(`work.tab.${open.tab}`)}>
          {siblings.map((section) => (
            <NavLink
              key={section.address}
              className="segment"
              href={pathOf(activity, section.address)}
              isCurrent={section === open}
            >
              {section.label ?? text(open.tab === "setUp" ? "work.section.details" : "work.section.list")}
            </NavLink>
          ))}
        </nav>
      )}
    </div>
  );
}

/** The counts of the class's work. Shows nothing for a draft that no one has worked on. */
export function WorkFigures({ activity: { counts, isPublished, kind } }: { readonly activity: Activity }) {
  if (counts === null || (!isPublished && counts.submitted === 0)) return null;
  const { submitted, expected, toGrade, toRelease, missing } = counts;
  const figure = (name: "toGrade" | "toRelease" | "missing", count: number) =>
    [text(`work.figure.${name}`), count.toLocaleString(locale)] as const;
  return (
    <Figures
      of={[
        [text("work.figure.submitted"), text("work.figure.of", { count: submitted, total: expected })],
        ...(releaseDialogs.has(kind) ? [figure("toGrade", toGrade), figure("toRelease", toRelease)] : []),
        figure("missing", missing),
      ]}
    />
  );
}
