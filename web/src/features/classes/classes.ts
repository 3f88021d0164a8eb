/** What the pages about live classes share. */
import type { ReadOutput, Rooms } from "../../client/contract.ts";
import { dateTimeText, timeText } from "../../ui/elements.tsx";
import "./messages.ts";

export type ListedClass = ReadOutput<"classes.listClasses">["items"][number];
export type LiveClass = ReadOutput<"classes.getClass">;
export type ClassRoom = Rooms["classes.class"];
export type BoardChange = ClassRoom["event"];
export type Shape = BoardChange["shapes"][number];

export const classesPath = (courseId: string) => `/courses/${courseId}/classes`;
export const classPath = ({ courseId, classId }: ListedClass) => `${classesPath(courseId)}/${classId}`;

/** In the reader's time zone. */
export const whenText = ({ startsAt, endsAt }: ListedClass) =>
  `${dateTimeText(startsAt)} – ${timeText(endsAt)}`;
