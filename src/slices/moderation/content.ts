/** How a slice lets people report its content, has it classified, and lets moderators hide it. */

import type { Viewing } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import type { EventRule } from "#kernel/declare/event.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Concern } from "./schema.ts";

/** One post or message, as it is now. */
export interface Content {
  readonly authorId: string;
  /** Plain text or Markdown. */
  readonly text: string;
  /** Where it's shown in the web app. */
  readonly path: string;
  readonly isHidden: boolean;
  /** For direct messages: it's never classified, and moderators only see it if someone reports it. */
  readonly isPrivate?: boolean;
}

export interface ModeratedContent {
  /** Stored and on the wire, so it never changes: `answer`. The app's label is `kind.<name>`. */
  readonly kind: string;
  /** What the classifier flags in it. */
  readonly looksFor: readonly Concern[];
  /** It's about students' work, so assistants who are limited to their sections don't moderate it. */
  readonly isCoursework?: true;
  /** The events after which content is new or edited. One event can name up to 200 ids. */
  readonly written: EventRule<{ readonly courseId: string; readonly ids: readonly string[] }>;
  /** Those of `ids` that exist in the course, by id. `ids` is never empty. */
  load(database: Database, courseId: string, ids: readonly string[]): Promise<ReadonlyMap<string, Content>>;
  /** Those of `ids` that the actor may read, and so may report. Must decide like the slice's own reads. */
  seenBy(viewing: Viewing, courseId: string, ids: readonly string[]): Promise<ReadonlySet<string>>;
  /** Hides it from students, or shows it again, in a moderator's command. The slice stores this itself. */
  setHidden(
    step: Omit<Step<never>, "tx"> & { readonly tx: Database },
    address: { readonly courseId: string; readonly id: string },
    isHidden: boolean,
  ): Promise<void>;
}

/** Declares a kind of content that people write for each other. */
export const moderatedContent = contributionPoint<ModeratedContent>();

/** Names one post or message. */
export interface ContentAddress {
  readonly courseId: string;
  readonly kind: string;
  readonly contentId: string;
}

/** The content and the declaration of its kind. Null if it doesn't exist. */
export async function findContent(
  database: Database,
  slices: Contributors,
  { courseId, kind, contentId }: ContentAddress,
): Promise<{ readonly source: ModeratedContent; readonly content: Content } | null> {
  const source = moderatedContent.of(slices).find((each) => each.kind === kind);
  const content = (await source?.load(database, courseId, [contentId]))?.get(contentId);
  return source === undefined || content === undefined ? null : { source, content };
}
