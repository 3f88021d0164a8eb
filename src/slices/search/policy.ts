/** Who may search: everyone for what they may see, and in one course only its members. */
import { onlyMembers, optionalCoursePolicy } from "#slices/courses/api.ts";

/** The policies of the owning slices decide about each result. */
export const searches = optionalCoursePolicy(onlyMembers);
