/** What the pages about live classes share. */
import type { ReadOutput, Rooms } from "../../client/contract.ts";
import { dateTimeText, timeText } from "../../ui/elements.tsx";
import "./messages.ts";

export type ListedClass = ReadOutput<"live-classes.listClasses">["items"][number];
export type LiveClass = ReadOutput<"live-classes.getClass">;
export type ClassRoom = Rooms["live-classes.class"];
export type BoardChange = ClassRoom["event"];
export type Shape = BoardChange["shapes"][number];

export const classesPath = (courseId: string) => `/courses/${courseId}/live-classes`;
export const classPath = ({ courseId, classId }: ListedClass) => `${classesPath(courseId)}/${classId}`;

/** In the reader's time zone. */
export const whenText = ({ startsAt, endsAt }: ListedClass) =>
  `${dateTimeText(startsAt)} – ${timeText(endsAt)}`;
