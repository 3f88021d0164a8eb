/** The first step in an empty course. */
import { useState } from "react";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { FolderDrop } from "./folder-drop.tsx";
import type { PickedFile } from "./picked-files.ts";

const AddFolderDialog = lazyPart(async () => (await import("./add-folder.tsx")).AddFolderDialog);

export function StartFromFolder({ courseId }: { readonly courseId: string }) {
  const [picked, setPicked] = useState<readonly PickedFile[] | null>(null);
  return (
    <>
      <FolderDrop onFiles={setPicked} />
      {picked !== null && (
        <AddFolderDialog courseId={courseId} picked={picked} onClose={() => setPicked(null)} />
      )}
    </>
  );
}
