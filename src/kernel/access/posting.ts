/**
 * Mutes and limits belong to the person. Whatever a student sends in a course counts as a post to the class, unless it
 * declares another `audience`. So a feature that doesn't think of mutes or floods is closed to both.
 */

import { minuteMs } from "#base/time-units.ts";
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "../contributions/point.ts";
import { Refusal } from "../declare/errors.ts";
import type { Permission, Question } from "../declare/policy.ts";
import type { AttemptLimiter } from "../declare/services.ts";
import type { Step } from "../declare/step.ts";
import type { GuardedQuestion } from "./guards.ts";

/**
 * Who reads what a student sends.
 *
 * - `class`: classmates. It's refused while they're muted, and counts as a post.
 * - `live`: the same, but not counted, for what is sent more often, such as chat.
 * - `private`: like `live`, but only for a partner or a group, so moderation doesn't read it.
 * - `staff`: only people who teach. It counts as a post.
 * - `none`: it's no post, such as a quiz answer, a vote or a setting.
 */
export type Audience = "class" | "live" | "private" | "staff" | "none";

/** For a command whose audience depends on its input, or on what its policy found. */
export type AudienceOf<Input, Found> = (
  call: Question<Input> & { readonly found: Found },
) => Audience | Promise<Audience>;

/** Says whether staff have muted this student in this course, or in any course if it's null. */
export const muting =
  contributionPoint<(database: Database, courseId: string | null, personId: string) => Promise<boolean>>();

/** The rate limit for a person's posts, in all features together. It's faster than anyone writes by hand. */
export const postLimit = { attemptsMax: 15, windowMs: minuteMs };

/** Posts to staff are counted apart, so that someone who has talked a lot can still ask for help. */
export const postsKey = (personId: string, audience: "class" | "staff") => `posts ${personId} ${audience}`;

export const mutedMessage =
  "An instructor has muted you in this course. You can still read, and write to your instructors.";

/** A post that its author wasn't allowed to send. `texts` are the text fields of its input. */
export interface MutedPost {
  readonly courseId: string;
  readonly authorId: string;
  readonly texts: readonly string[];
}

/**
 * Handlers for posts that a mute kept from the class, because one may be a cry for help. What the handlers write is kept,
 * although the command is refused.
 */
export const mutedPosts = contributionPoint<(step: Step<never>, post: MutedPost) => Promise<void>>();

/** The refusal for a muted student. `post` is null if it was private. */
export class Muted extends Refusal {
  readonly post: MutedPost | null;

  constructor(post: MutedPost | null) {
    super("muted", mutedMessage, { kind: "forbidden" });
    this.post = post;
  }
}

/** Whether the actor is muted in a course that this permission is about. */
export async function isMuted(
  { actor, database, slices }: GuardedQuestion,
  { courseIds, isStaff }: Permission,
): Promise<boolean> {
  if (actor.kind !== "person" || isStaff) return false;
  for (const isMutedIn of muting.of(slices))
    for (const courseId of new Set(courseIds))
      if (await isMutedIn(database, courseId, actor.personId)) return true;
  return false;
}

/** Refuses a muted student, and calls `count` if the command is a post. */
export async function admitPost(
  declared: Audience | AudienceOf<never, never> | null,
  question: GuardedQuestion,
  permission: Permission,
  count: (key: string) => void,
): Promise<void> {
  const { actor } = question;
  const {
    courseIds: [courseId],
    isStaff,
    found,
  } = permission;
  if (actor.kind !== "person" || isStaff || courseId === undefined) return;
  const audience =
    typeof declared === "function" ? await declared({ ...question, found } as never) : (declared ?? "class");
  if (audience !== "staff" && audience !== "none" && (await isMuted(question, permission))) {
    const texts = Object.values(question.input ?? {}).filter((value) => typeof value === "string");
    throw new Muted(audience === "private" ? null : { courseId, authorId: actor.personId, texts });
  }
  if (audience === "class" || audience === "staff") count(postsKey(actor.personId, audience));
}

/** The `count` for one command. It counts once, however often the transaction runs, and refuses a flood. */
export function postCounter(limiter: AttemptLimiter, now: number): (key: string) => void {
  let isCounted = false;
  return (key) => {
    if (isCounted) return;
    const retryAfterMs = limiter.wait(key, postLimit, now);
    if (retryAfterMs !== null)
      throw new Refusal("rate_limited", "You're posting very quickly. Wait a minute, then send it again.", {
        retryAfterMs,
      });
    limiter.count(key, now);
    isCounted = true;
  };
}
