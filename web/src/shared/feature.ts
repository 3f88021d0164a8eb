/**
 * What a feature adds to pages that it doesn't own. It exports this as `feature` from its `feature.ts`, with texts in
 * its `en/labels.json`. Both load with every page, so they hold no code: a dialog is imported when it opens.
 * Links come from the server.
 *
 * The label `tokens.area.<slice>` offers the slice as a limit for access tokens, and `data.area.<slice>` names
 * its data when a person is erased.
 */

import type { ComponentType, ReactNode } from "react";
import type { Tone } from "../ui/elements.tsx";
import type { IconName } from "../ui/icon.tsx";
import type { NewKind } from "./work/new-kind.ts";

type ByName<Value> = Readonly<Record<string, Value>>;

/** The places of a course, in their order. `people` and `settings` are shown apart from the other six. Label: `place.<name>`. */
export type Place = "home" | "content" | "work" | "study" | "discuss" | "grades" | "people" | "settings";

export interface CourseTab {
  /** Follows the course's own path. Pages below it belong to the same tab. */
  readonly path: string;
  readonly place: Place;
  /** Within its place. A place opens with its first tab. */
  readonly order: number;
  /** The name of another tab. This is then no tab itself, but a link next to the tabs while that one is open. */
  readonly under?: string;
  /** The paths of other pages that belong to it. */
  readonly includes?: readonly string[];
  /** `participants` are students and staff, without observers. `wholeCourse` is staff who aren't limited to sections. */
  readonly shownTo: "everyone" | "participants" | "students" | "staff" | "wholeCourse" | "managers";
  /** Only staff see it until one of these parts has something in it (`courseParts` on the server). */
  readonly needs?: readonly string[];
  /** It's rarely needed, so staff find it under "More", unless one of `needs` is filled. */
  readonly isExtra?: boolean;
}

export interface NewWorkProps {
  readonly courseId: string;
  readonly onClose: () => void;
}

type NewWork = {
  /** The entry of the New menu that offers it, or `more`. Without this, it's an entry itself. */
  readonly under?: string;
  readonly order: number;
  readonly icon: IconName;
  /** Hides it from assistants who are limited to their sections. */
  readonly needsWholeCourse?: boolean;
} & (
  | {
      /** Loads what this kind adds to the short form with which all new work begins. */
      readonly fills: () => Promise<NewKind>;
    }
  | {
      /** For work that is made from something else, such as a file: its own dialog. */
      readonly opens: () => Promise<ComponentType<NewWorkProps>>;
    }
);

interface CourseAction extends Pick<CourseTab, "shownTo"> {
  /** Follows the course's path. A fragment names a heading, or a dialog (`useLinkedDialog`). */
  readonly path: string;
  /** Offers it for each piece of work of this kind. `path` then follows that work's path. */
  readonly kind?: string;
}

export interface ReleaseProps {
  readonly activityId: string;
  /** What to show instead if there is nothing to release. */
  readonly fallback: ReactNode;
  readonly onClose: () => void;
}

export interface StudentPanelProps {
  readonly courseId: string;
  readonly studentId: string;
  readonly onClose: () => void;
}

export interface Feature {
  /** Tabs in the places of a course. Label: `course.<name>`. */
  readonly tabs?: ByName<CourseTab>;
  /** The places of its pages that aren't below a tab, by what follows the course's path. */
  readonly coursePaths?: ByName<Place>;
  /** Pages outside courses that the command palette offers. Label: `page.<name>`. */
  readonly pages?: ByName<{ readonly path: string; readonly shownTo: "everyone" | "instructors" | "admins" }>;
  /** What staff do in a course, for the command palette. Label: `action.<name>`, in the words that they would search for. */
  readonly actions?: ByName<CourseAction>;
  /** Tabs of the admin page "Integrations", with routes below `integrations`. Label: `integration.<name>`. */
  readonly integrations?: ByName<{ readonly path: string; readonly order: number }>;
  /** What it adds to the New menu of Work. Label: `new.<name>`. */
  readonly newWork?: ByName<NewWork>;
  /** What instructors see at the top of Work. Each draws nothing unless it has something to say. */
  readonly workNotices?: ByName<{
    readonly load: () => Promise<ComponentType<{ readonly courseId: string }>>;
  }>;
  /** What a student's name opens on pages for staff. Only one feature has it. */
  readonly studentPanel?: () => Promise<ComponentType<StudentPanelProps>>;
  /** The problem sheets on the instructor's Practice page. Only one feature has them. */
  readonly problemSheets?: () => Promise<ComponentType>;
  /** Its kinds of things. Label: `kind.<name>`. */
  readonly things?: ByName<{
    readonly icon?: IconName;
    /** Its position among the filters of search. Label: `search.kind.<name>`. */
    readonly searchOrder?: number;
    /** What comes before its id in an address, if access to it can be explained. */
    readonly beforeId?: string;
    /** For an activity that the list of work shows in its parent's row. */
    readonly isPartOfParent?: boolean;
    /** The dialog that releases its grades, on its page and in the gradebook. */
    readonly release?: () => Promise<ComponentType<ReleaseProps>>;
  }>;
  /** `role` is its section in the settings. Labels: `notifications.kind.<name>`, `notifications.reason.<name>`. */
  readonly notifications?: ByName<{
    readonly icon: IconName;
    readonly role: "anybody" | "student" | "teacher";
  }>;
  /** The colors of news on the home page. Label: `today.kind.<name>`. */
  readonly news?: ByName<{ readonly tone: Tone }>;
  /** Choices when a course is copied. Label: `copy.<name>`. */
  readonly copyChoices?: ByName<{ readonly order: number; readonly isDefault: boolean }>;
}
