/** Marks the items of a course that won't open, while the app is offline. */
import { useEffect, useState } from "react";
import { isReadAsDocument, kindOfMaterial } from "../../shared/files/file-kind.ts";
import { Badge } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import type { Material, ReadInput, ReadName } from "../contract.ts";
import { hasFile } from "./saved/saved-files.ts";
import { findSavedRead, savedReadPath } from "./saved/saved-reads.ts";
import { useIsOffline } from "./use-device.ts";
import "./messages.ts";

interface CourseItem {
  readonly id: string;
  /** `material`, or the kind of the activity. */
  readonly kind: string;
  /** Null for activities. */
  readonly material: Material | null;
}

export function UnsavedBadge({ id, kind, material }: CourseItem) {
  const isOffline = useIsOffline();
  const [isMissing, setMissing] = useState(false);
  useEffect(() => {
    if (!isOffline) return;
    // A damaged store is like an empty one.
    isSaved({ id, kind, material }).then(
      (isThere) => setMissing(!isThere),
      () => setMissing(true),
    );
  }, [isOffline, id, kind, material]);
  return isOffline && isMissing && <Badge tone="warm">{text("offline.unsaved")}</Badge>;
}

/** Whether the device has what the item's page shows. A large file can be missing even if its page was opened. */
async function isSaved({ id, kind, material }: CourseItem): Promise<boolean> {
  if (material === null)
    return kind === "assignment" && hasRead("assignments.getAssignment", { assignmentId: id });
  const { materialId, revision, file } = material;
  if (!(await hasRead("materials.getMaterial", { materialId }))) return false;
  const fileKind = kindOfMaterial(material);
  if (fileKind === "page") return hasRead("materials.getPage", { materialId, revision });
  if (isReadAsDocument(fileKind)) return hasRead("materials.getMaterialDocument", { materialId, revision });
  return file !== null && hasFile(file.sha256);
}

async function hasRead<Name extends ReadName>(name: Name, input: ReadInput<Name>): Promise<boolean> {
  return (await findSavedRead(savedReadPath(name, input))) !== undefined;
}
