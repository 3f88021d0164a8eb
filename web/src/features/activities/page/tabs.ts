/** The tabs of an activity's page. Every kind has the same ones in the same order, or leaves some out. */
import type { ReactNode } from "react";

const tabNames = ["overview", "setUp", "submissions", "grade", "statistics"] as const;
export type TabName = (typeof tabNames)[number];

/** What a tab shows. If it has several sections, there is a row of links to them. */
export interface Section {
  /** Follows the activity's path. One section of each tab leaves it out, and has the tab's usual address. */
  readonly address?: string;
  /** Needed with an `address`. */
  readonly label?: string;
  readonly content: ReactNode;
  /**
   * Whether the section has its own main button. Once people edit, that button is highlighted instead of the next step's, unless
   * the next step is Publish.
   */
  readonly hasMainButton?: boolean;
  /** Its main button is filled even instead of Publish. */
  readonly comesBeforePublishing?: boolean;
  /** The name of its form's draft, so that Publish can warn of changes that aren't saved. */
  readonly draft?: string;
}

/** `false` leaves a section out. */
export type Tabs = { readonly [Name in TabName]?: readonly (Section | false)[] };

const usualAddresses: Readonly<Record<TabName, string>> = {
  overview: "",
  setUp: "settings",
  submissions: "submissions",
  grade: "grading",
  statistics: "statistics",
};

export type PlacedSection = Section & { readonly tab: TabName; readonly address: string };

/** All sections in their order, each with its tab and its address. */
export function sectionsOf(tabs: Tabs): PlacedSection[] {
  return tabNames.flatMap((tab) =>
    (tabs[tab] ?? []).flatMap((section) =>
      section ? { address: usualAddresses[tab], ...section, tab } : [],
    ),
  );
}
