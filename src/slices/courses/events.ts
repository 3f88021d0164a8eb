/** Events about courses and enrollments. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

export const courseCreated = eventType<{ courseId: string }>("course.created");
export const courseUpdated = eventType<{ courseId: string }>("course.updated");
/** Published, unpublished, archived, reopened, moved to the trash or restored. Read the course to see which. */
export const courseStateChanged = eventType<{ courseId: string }>("course.state_changed");
/** A draft was published. It follows `course.state_changed`. */
export const coursePublished = eventType<{ courseId: string; publishedBy: string }>("course.published");
/** The copy of a course is complete. */
export const courseCopied = eventType<{ courseId: string; sourceId: string }>("course.copied");
/** An import has added content that has no events of its own. */
export const contentImported = eventType<{ courseId: string }>("course.content-imported");
/** A course was permanently deleted with everything in it. */
export const courseDeleted = eventType<{ courseId: string }>("course.deleted");
/** Headings or modules were added, changed, moved, removed or restored. */
export const outlineChanged = eventType<{ courseId: string }>("course.outline_changed");
/** Students can now see these modules, which were drafts, under a draft heading, or removed. */
export const modulesShown = eventType<{ courseId: string; moduleIds: string[] }>("course.modules_shown");
/** People joined or left sections, so their work and dates may have changed. */
export const sectionsChanged = eventType<{ courseId: string }>("course.sections_changed");
export const joinCodeRenewed = eventType<{ courseId: string }>("join_code.renewed");

/** The join code was turned on or off. */
export const joinCodeSwitched = eventType<{ courseId: string }>("join_code.switched");
/** Someone waits to be admitted. `day` counts days since 1970, so that instructors are notified once a day. */
export const joinRequested = eventType<{ courseId: string; day: number }>("join_request.made");
/** An instructor has created a link that sets a student's password. */
export const studentResetCreated = eventType<{ courseId: string; personId: string }>("student_reset.created");
type LinkFacts = { linkId: string; courseId: string };
export const courseLinkCreated = eventType<LinkFacts>("course_link.created");
export const courseLinkRevoked = eventType<LinkFacts>("course_link.revoked");
type ImportFacts = { importId: string; courseId: string };
/** An import of members is complete. */
export const membersImported = eventType<ImportFacts>("roster.imported");

type EnrollmentFacts = { enrollmentId: string; courseId: string; personId: string };
/** Someone joined a course, for the first time or again. */
export const enrollmentStarted = eventType<
  EnrollmentFacts & { role: string; origin: string; isFirst: boolean }
>("enrollment.started");
export const enrollmentRoleChanged = eventType<EnrollmentFacts & { role: string }>("enrollment.role_changed");
type AnnouncementFacts = { announcementId: string; courseId: string };
export const announcementPosted = eventType<AnnouncementFacts & { postedBy: string }>("announcement.posted");
/** An announcement was posted to only some students. It's a separate event, because the course's topic must not carry it. */
export const announcementPostedToSome = eventType<AnnouncementFacts & { postedBy: string }>(
  "announcement.posted_to_some",
);
/** Scheduled for later. Only instructors can see it. */
export const announcementScheduled = eventType<AnnouncementFacts>("announcement.scheduled");
/** Its text, files, position or time has changed. */
export const announcementUpdated = eventType<AnnouncementFacts>("announcement.updated");
export const announcementRemoved = eventType<AnnouncementFacts>("announcement.removed");
export const announcementRestored = eventType<AnnouncementFacts>("announcement.restored");
/** Someone lost access to a course. Their work is kept. */
export const enrollmentEnded = eventType<EnrollmentFacts>("enrollment.ended");

type GroupFacts = { groupId: string; groupSetId: string; courseId: string; personId: string };
/** Someone joined a group. If they were in another one of the set, they have left that before. */
export const groupJoined = eventType<GroupFacts>("group.joined");
export const groupLeft = eventType<GroupFacts>("group.left");
export const groupRemoved = eventType<{ groupId: string; groupSetId: string; courseId: string }>(
  "group.removed",
);
type GroupSetFacts = { groupSetId: string; courseId: string };
export const groupSetCreated = eventType<GroupSetFacts>("group_set.created");
export const groupSetUpdated = eventType<GroupSetFacts>("group_set.updated");
export const groupSetRemoved = eventType<GroupSetFacts>("group_set.removed");
export const groupSetRestored = eventType<GroupSetFacts>("group_set.restored");
