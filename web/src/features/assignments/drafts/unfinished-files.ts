/** Remembers which files are being uploaded, so that the page can say after a reload which ones are incomplete. */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { isRefusal } from "../../../client/client.ts";
import type { MySubmission } from "../../../client/contract.ts";
import { draftOf, keepField } from "../../../client/drafts.ts";
import type { UploadItem } from "../../../shared/files/upload-queue.ts";

export interface UnfinishedFiles {
  /** The names of files from an earlier visit. */
  readonly names: readonly string[];
  readonly forget: (fileName: string) => void;
}

export function useUnfinishedFiles(
  assignmentId: string,
  items: readonly UploadItem[],
  saved: MySubmission["draft"]["files"],
): UnfinishedFiles {
  const draft = `uploads:${assignmentId}`;
  const [kept, setKept] = useState(() => Object.keys(draftOf(draft)));
  // A file that the server has refused isn't incomplete, and choosing it again wouldn't help.
  const current = items
    .filter(({ state, error }) => state !== "done" && !isRefusal(error))
    .map(({ file }) => file.name);
  const before = useRef<readonly string[]>([]);
  // File names have no slashes. As text, the list only changes when a file is added or has arrived.
  const list = current.join("/");
  // A file can reach the draft without the page hearing of it. So we note which files were there before.
  const remember = useEffectEvent((name: string) =>
    keepField(
      draft,
      name,
      saved.map(({ fileId }) => fileId),
    ),
  );
  const hasArrived = (name: string) => {
    const earlier = draftOf(draft)[name];
    return (
      Array.isArray(earlier) &&
      saved.some(({ fileId, file }) => file.fileName === name && !earlier.includes(fileId))
    );
  };
  const fromEarlierVisit = kept.filter((name) => !current.includes(name));
  const arrived = fromEarlierVisit.find(hasArrived);
  useEffect(() => {
    const now = list === "" ? [] : list.split("/");
    for (const name of now) remember(name);
    for (const name of before.current) if (!now.includes(name)) keepField(draft, name, undefined);
    if (arrived !== undefined) keepField(draft, arrived, undefined);
    before.current = now;
    setKept(Object.keys(draftOf(draft)));
  }, [draft, list, arrived]);
  return {
    names: fromEarlierVisit.filter((name) => !hasArrived(name)),
    forget(fileName) {
      keepField(draft, fileName, undefined);
      setKept(Object.keys(draftOf(draft)));
    },
  };
}
