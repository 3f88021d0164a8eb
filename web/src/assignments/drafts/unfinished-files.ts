/** Remembers which files are being uploaded, so that the page can say after a reload which ones are incomplete. */
import { useEffect, useRef, useState } from "react";
import { draftOf, keepField } from "../../drafts.ts";
import type { UploadItem } from "../../materials/uploads/upload-queue.ts";

export interface UnfinishedFiles {
  /** The names of files from an earlier visit. */
  readonly names: readonly string[];
  readonly forget: (fileName: string) => void;
}

export function useUnfinishedFiles(assignmentId: string, items: readonly UploadItem[]): UnfinishedFiles {
  const draft = `uploads:${assignmentId}`;
  const [kept, setKept] = useState(() => Object.keys(draftOf(draft)));
  const current = items.filter(({ state }) => state !== "done").map(({ file }) => file.name);
  const before = useRef<readonly string[]>([]);
  // File names have no slashes. As text, the list only changes when a file is added or has arrived.
  const list = current.join("/");
  useEffect(() => {
    const now = list === "" ? [] : list.split("/");
    for (const name of now) keepField(draft, name, true);
    for (const name of before.current) if (!now.includes(name)) keepField(draft, name, undefined);
    before.current = now;
    setKept(Object.keys(draftOf(draft)));
  }, [draft, list]);
  return {
    names: kept.filter((name) => !current.includes(name)),
    forget(fileName) {
      keepField(draft, fileName, undefined);
      setKept(Object.keys(draftOf(draft)));
    },
  };
}
