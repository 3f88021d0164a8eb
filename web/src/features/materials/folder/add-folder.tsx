/** Shows the modules that a folder would become, and adds them once the instructor accepts. */
import { useEffect, useState } from "react";
import { materialBytesMax, materialsMax, moduleItemsMax } from "../../../../../src/shared/material-limits.ts";
import { useRead } from "../../../client/data.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { bytesText } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { ProgressBar } from "../../../ui/progress.tsx";
import { text } from "../../../ui/text.ts";
import { type Contents, useContents } from "../contents/use-contents.ts";
import { FolderDrop } from "./folder-drop.tsx";
import {
  type CourseSoFar,
  destinationsOf,
  exceededLimit,
  firstPlan,
  fullModule,
  newModulesMax,
} from "./folder-plan.ts";
import { addFolder, filesOnTheirWay } from "./folder-uploads.ts";
import type { PickedFile } from "./picked-files.ts";
import { PlannedModules } from "./planned-modules.tsx";
import { byPath } from "./propose-modules.ts";
import { type Folder, readFolder, type SkippedFile, unpackedBytesMax } from "./read-folder.ts";
import "../messages.ts";
import "./plan-messages.ts";

/** More names of skipped files are folded away, so that the modules stay in view. */
const namesShownMax = 5;

interface AddFolderProps {
  readonly courseId: string;
  /** The files that were already chosen. Without them, the dialog asks for files first. */
  readonly picked?: readonly PickedFile[];
  readonly onClose: () => void;
}

export function AddFolderDialog({ courseId, onClose, ...given }: AddFolderProps) {
  const [picked, setPicked] = useState(given.picked);
  const [read, setRead] = useState<{
    readonly folder?: Folder;
    readonly error?: unknown;
    readonly percent?: number;
  }>({});
  useEffect(() => {
    if (picked === undefined) return;
    const stop = new AbortController();
    setRead({});
    readFolder(picked, {
      language: navigator.language,
      signal: stop.signal,
      onProgress: (percent) => setRead({ percent }),
    }).then(
      (folder) => stop.signal.aborted || setRead({ folder }),
      (error: unknown) => stop.signal.aborted || setRead({ error }),
    );
    return () => stop.abort();
  }, [picked]);
  const contents = useContents(courseId);
  const storage = useRead("courses.getCourseStorage", { courseId });
  const { folder } = read;
  const error = read.error ?? contents.error ?? storage.error;
  const needsFiles = picked === undefined || folder?.files.length === 0;
  return (
    <Dialog title={text("folder.title")} isOpen onClose={onClose}>
      {folder && !needsFiles && contents.data?.isComplete && storage.data ? (
        <Proposal
          courseId={courseId}
          folder={folder}
          course={courseSoFar(courseId, contents.data, storage.data.bytesLeft)}
          onClose={onClose}
        />
      ) : (
        <>
          {folder && <Skipped files={folder.skipped} />}
          {needsFiles && <FolderDrop onFiles={setPicked} />}
          <ErrorNotice error={error} />
          {!needsFiles && error === null && (
            <ProgressBar label={text("folder.reading")} percent={folder ? 100 : (read.percent ?? 0)} />
          )}
          <div className="dialog-actions">
            <Button onPress={onClose}>{text("cancel")}</Button>
          </div>
        </>
      )}
    </Dialog>
  );
}

function courseSoFar(courseId: string, { groups, materials }: Contents, bytesLeft: number): CourseSoFar {
  const files = materials.flatMap(({ file, moduleId }) =>
    file ? { name: file.fileName, size: file.bytes, moduleId } : [],
  );
  return {
    modules: groups.flatMap(({ module, items }) => (module ? { ...module, items: items.length } : [])),
    files: [...files, ...filesOnTheirWay(courseId)],
    materials: materials.length,
    hasSyllabus: materials.some(({ isSyllabus }) => isSyllabus),
    bytesLeft,
  };
}

interface ProposalProps extends Omit<AddFolderProps, "picked"> {
  readonly folder: Folder;
  readonly course: CourseSoFar;
}

function Proposal({ courseId, folder, course, onClose }: ProposalProps) {
  const [plan, setPlan] = useState(() => firstPlan(folder.files, course));
  const [keys] = useState(() => new Map<string, string>());
  const [error, setError] = useState<unknown>(null);
  const [isPending, setPending] = useState(false);
  const destinations = destinationsOf(plan, course);
  const count = destinations.flatMap(({ files }) => files).length;
  const newModules = destinations.filter(({ isNew }) => isNew).length;
  const known = plan.files.filter(({ knownIn }) => knownIn !== null).length;
  const limit = exceededLimit(destinations, course);
  const limits = {
    storage: bytesText(course.bytesLeft),
    materials: materialsMax,
    modules: newModulesMax,
    moduleItems: moduleItemsMax,
  };

  async function accept() {
    setPending(true);
    setError(null);
    try {
      await addFolder(courseId, { destinations, syllabusId: plan.syllabusId, keys });
      onClose();
    } catch (failure) {
      askIfSignedOut(failure);
      setError(failure);
    } finally {
      setPending(false);
    }
  }

  return (
    <>
      <p className="soft">
        {text("folder.lead")} {known > 0 && text("folder.known", { count: known })}
      </p>
      <Skipped files={folder.skipped} />
      <PlannedModules plan={plan} course={course} onChange={setPlan} />
      <div className="folder-accept stack-tight">
        {limit !== null && (
          <Notice tone="danger">
            {text(`folder.limit.${limit}`, {
              max: limits[limit],
              name: fullModule(destinations)?.title || text("module.general"),
            })}
          </Notice>
        )}
        <ErrorNotice error={error} />
        <p className="soft">
          {text("folder.drafts")} {newModules > 0 && text("folder.newModules", { count: newModules })}
        </p>
        <div className="dialog-actions">
          <Button onPress={onClose} isDisabled={isPending}>
            {text("cancel")}
          </Button>
          <Button
            look="primary"
            isPending={isPending}
            isDisabled={count === 0 || limit !== null}
            onPress={() => void accept()}
          >
            {text("folder.accept", { count })}
          </Button>
        </div>
      </div>
    </>
  );
}

/** One line for each reason, because a ZIP with a password has the same one for all its files. */
function Skipped({ files }: { readonly files: readonly SkippedFile[] }) {
  if (files.length === 0) return null;
  const limits = { files: materialsMax, file: bytesText(materialBytesMax), zip: bytesText(unpackedBytesMax) };
  return (
    <Notice tone="warm" title={text("folder.skipped", { count: files.length })}>
      {[...Map.groupBy(files, ({ reason }) => reason)].map(([reason, same]) => (
        <details key={reason} className="folder-skipped" open={same.length <= namesShownMax}>
          <summary>{text(`folder.skipped.${reason}`, limits)}</summary>
          <bdi>
            {same
              .map(({ path }) => path)
              .sort(byPath)
              .map((path) => path.slice(-2).join("/"))
              .join(", ")}
          </bdi>
        </details>
      ))}
    </Notice>
  );
}
