/** What someone is in a course, as contributions are told. The courses slice decides it. */
import { z } from "zod";

export const courseRoles = ["instructor", "teaching_assistant", "student", "observer"] as const;
/** Someone's role in a course. Observers see its contents, but no submissions or questions. */
export const CourseRole = z.enum(courseRoles).meta({ id: "CourseRole" });
export type CourseRole = z.output<typeof CourseRole>;

/** What someone is in a course: an outsider, a member with a role, or an admin of the school. */
export type CourseAccess =
  /** `hasLeft`: used to be in the course, so we can say so. */
  | { readonly kind: "outsider"; readonly hasLeft?: true }
  /** `limitedId`: their own id, if they're a teaching assistant who is limited to their sections. */
  | { readonly kind: "member"; readonly role: CourseRole; readonly limitedId?: string }
  | { readonly kind: "administration"; readonly role: CourseRole | null };

export interface AttendedCourse {
  readonly courseId: string;
  readonly code: string;
  readonly title: string;
  readonly timeZone: string;
  readonly isArchived: boolean;
  readonly teaches: boolean;
  /** Whether they can also release grades and change the course. Assistants can't. */
  readonly manages: boolean;
  readonly studies: boolean;
  /** Their role, which decides what they can read. */
  readonly access: CourseAccess;
}

/** Some students of a course, at some time. */
export interface ClassQuestion {
  readonly courseId: string;
  readonly studentIds: readonly string[];
  readonly now: number;
}
