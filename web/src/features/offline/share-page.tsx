/** Asks which assignment the files are for that another app has shared, and adds them to its draft. */
import { useQuery } from "@tanstack/react-query";
import { useRouter, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded, Paged } from "../../app/frame/loaded.tsx";
import { cacheNames } from "../../app/service-worker/storage.ts";
import type { Assignment } from "../../client/contract.ts";
import { usePages } from "../../client/data.ts";
import { enqueue } from "../../client/offline/outbox/outbox.ts";
import { places } from "../../shared/links/place-link.tsx";
import { Button } from "../../ui/button.tsx";
import { bytesText, dateTimeText, EmptyState, PageHead } from "../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "../../client/offline/messages.ts";

export function SharePage() {
  const { failed } = useSearch({ strict: false });
  const shared = useQuery({ queryKey: ["shared files"], queryFn: loadSharedFiles, gcTime: 0 });
  return (
    <>
      <PageHead title={text("share.title")} />
      {failed ? (
        <Notice tone="danger">{text("share.failed")}</Notice>
      ) : (
        <Loaded of={shared}>
          {(files) =>
            files.length === 0 ? (
              <EmptyState icon="file" title={text("share.empty")} hint={text("share.emptyHint")} />
            ) : (
              <Chooser files={files} />
            )
          }
        </Loaded>
      )}
    </>
  );
}

/** What the service worker has received. */
async function loadSharedFiles(): Promise<File[]> {
  if (!("caches" in window) || !(await caches.has(cacheNames.shared))) return [];
  const cache = await caches.open(cacheNames.shared);
  const files: File[] = [];
  for (const { url } of await cache.keys()) {
    const content = await (await cache.match(url))?.blob();
    const name = new URL(url).searchParams.get("name") ?? "";
    if (content !== undefined) files.push(new File([content], name, { type: content.type }));
  }
  return files;
}

function Chooser({ files }: { readonly files: readonly File[] }) {
  const router = useRouter();
  const courses = usePages("courses.listCourses", {});
  const [error, setError] = useState<unknown>(null);
  const [isAdding, setAdding] = useState(false);

  /** Through the outbox, so that it also works without a network. */
  async function addTo({ courseId, assignmentId }: Assignment) {
    const path = places.assignment(courseId, assignmentId);
    setAdding(true);
    try {
      for (const file of files)
        await enqueue({ title: file.name, path, file, work: { kind: "draftFile", assignmentId } });
      await caches.delete(cacheNames.shared);
      router.history.replace(path);
    } catch (failure) {
      setError(failure);
      setAdding(false);
    }
  }

  return (
    <div className="stack">
      <ul className="list" aria-label={text("share.files")}>
        {files.map(({ name, size }) => (
          <li key={`${name} ${size}`}>
            <bdi className="grow item-title">{name}</bdi>
            <span className="faint">{bytesText(size)}</span>
          </li>
        ))}
      </ul>
      <p className="soft">{text("share.hint")}</p>
      <ErrorNotice error={error} />
      <Paged of={courses}>
        {(all) => {
          const studied = all.filter(({ myRole }) => myRole === "student");
          if (studied.length === 0) return <EmptyState icon="task" title={text("share.noCourses")} />;
          return studied.map(({ courseId, title }) => (
            <section key={courseId} className="stack-tight" aria-label={title}>
              <h2>
                <bdi>{title}</bdi>
              </h2>
              <OpenAssignments
                courseId={courseId}
                isDisabled={isAdding}
                onChoose={(each) => void addTo(each)}
              />
            </section>
          ));
        }}
      </Paged>
    </div>
  );
}

interface OpenAssignmentsProps {
  readonly courseId: string;
  readonly isDisabled: boolean;
  readonly onChoose: (assignment: Assignment) => void;
}

function OpenAssignments({ courseId, isDisabled, onChoose }: OpenAssignmentsProps) {
  // The list that is saved with a module for offline use.
  const assignments = usePages("assignments.listAssignments", { courseId, filter: "all", sort: "due" });
  return (
    <Paged of={assignments}>
      {(all) => {
        const open = all.filter(acceptsFiles);
        if (open.length === 0) return <p className="soft">{text("share.noAssignments")}</p>;
        return (
          <ul className="list">
            {open.map((assignment) => {
              const { assignmentId, title, mine } = assignment;
              return (
                <li key={assignmentId}>
                  <div className="grow">
                    <p className="item-title">{title}</p>
                    {mine?.dueAt && (
                      <p className="faint">{text("share.due", { when: dateTimeText(mine.dueAt) })}</p>
                    )}
                  </div>
                  <Button
                    aria-label={text("share.addTo", { title })}
                    isDisabled={isDisabled}
                    onPress={() => onChoose(assignment)}
                  >
                    {text("share.add")}
                  </Button>
                </li>
              );
            })}
          </ul>
        );
      }}
    </Paged>
  );
}

function acceptsFiles({ filesMax, mine, resubmission }: Assignment): boolean {
  if (filesMax === 0 || mine === null || mine.state === "upcoming") return false;
  const isClosed = mine.untilAt !== null && mine.untilAt < Date.now();
  return !isClosed && (mine.state !== "graded" || resubmission === "after_release");
}
