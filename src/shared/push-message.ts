/** What the server pushes to the service worker, as JSON. Workers of an older release read it too, so only add fields. */
export interface PushMessage {
  readonly title: string;
  readonly body: string;
  /** The page that a click opens. */
  readonly path: string;
  /** A message replaces an earlier one with the same tag. */
  readonly tag: string;
  /** The notification that a click marks as read. Null if it's about several. */
  readonly notificationId: string | null;
  /** The ids of what the message is about. The message is closed once none of them has an unread notification. */
  readonly subjectIds: readonly string[];
}
