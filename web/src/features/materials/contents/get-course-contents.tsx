/** The contents of a course, module by module. Instructors can also add, sort, publish and remove them. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Course } from "../../../client/contract.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { places } from "../../../shared/links/place-link.tsx";
import { useRemembered } from "../../../shared/remembered.ts";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, Skeleton } from "../../../ui/elements.tsx";
import { useMedia } from "../../../ui/media.ts";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { keysHintId, type OpenDialog, useContentsEditor } from "./contents-editor.ts";
import type { ContentsGroup } from "./contents-order.ts";
import { ReadOnlyModule } from "./module-card.tsx";
import { SelectionBar } from "./selection-bar.tsx";
import { type Contents, useContents } from "./use-contents.ts";
import { useIndexingProblems } from "./use-indexing-problems.ts";
import "../messages.ts";
import "./contents.css";

const OutlineActions = lazyPart(
  async () => (await import("../../courses/outline/outline-actions.tsx")).OutlineActions,
);

const EditableModule = lazyPart(
  async () => (await import("./editable-module.tsx")).EditableModule,
  <Skeleton />,
);

const StartFromFolder = lazyPart(
  async () => (await import("../folder/start-from-folder.tsx")).StartFromFolder,
);
const FolderProgress = lazyPart(async () => (await import("../folder/folder-progress.tsx")).FolderProgress);

const ContentsDialog = lazyPart(async () => (await import("./contents-dialogs.tsx")).ContentsDialog);

export function ContentsPage() {
  const course = useCourse();
  const contents = useContents(course.courseId);
  return (
    <Loaded of={contents}>
      {(data) => (
        <>
          {!data.isComplete && <ErrorNotice error={contents.error} onRetry={() => void contents.refetch()} />}
          <Modules key={course.courseId} course={course} contents={data} />
        </>
      )}
    </Loaded>
  );
}

function Modules({ course, contents }: { readonly course: Course; readonly contents: Contents }) {
  const { courseId, mayTeach } = course;
  const { outline, parts, groups, items, isComplete } = contents;
  const mayChange = mayTeach && isOpen(course);
  const router = useRouter();
  const isNarrow = useMedia("(max-width: 40rem)");
  const indexingProblems = useIndexingProblems(courseId, mayTeach);
  const { isExpanded, setExpanded } = useExpansion(courseId, contents);
  const [dialog, openDialog] = useState<OpenDialog | null>(null);
  const [selectedIds, setSelectedIds] = useState<ReadonlySet<string>>(new Set());
  const editor = useContentsEditor(courseId, {
    contents,
    selectedIds,
    setSelectedIds,
    openDialog,
    isExpanded: (moduleId) => isExpanded(moduleId ?? ""),
    expand: (moduleId) => setExpanded([moduleId ?? ""], true),
  });
  const hasModules = groups.length > 1;
  if (!mayChange && items.length === 0) return <EmptyState icon="book" title={text("materials.empty")} />;

  const isEmpty = !hasModules && items.length === 0;
  const offersFolder = mayChange && !isEmpty;
  const isAnyExpanded = groups.some((group) => group.items.length > 0 && isExpanded(keyOfGroup(group)));
  const actions: (MenuAction | false)[] = [
    offersFolder &&
      isNarrow && {
        id: "folder",
        label: text("add.folder"),
        icon: "upload",
        run: () => openDialog({ about: "folder" }),
      },
    mayChange && {
      id: "heading",
      label: text("add.heading"),
      icon: "plus",
      run: () => openDialog({ about: "heading" }),
    },
    hasModules && {
      id: "expand",
      label: text(isAnyExpanded ? "module.collapseAll" : "module.expandAll"),
      icon: isAnyExpanded ? "up" : "down",
      run: () => setExpanded(groups.map(keyOfGroup), !isAnyExpanded),
    },
    mayTeach && {
      id: "readers",
      label: text("readers.open"),
      icon: "people",
      run: () => router.history.push(places.readers(courseId)),
    },
    contents.materials.some(({ locks }) => locks.length === 0) && {
      id: "download",
      label: text("zip.open"),
      icon: "download",
      run: () => openDialog({ about: "download" }),
    },
  ];
  const cardOf = (group: ContentsGroup, isUnderHeading: boolean) => {
    const key = keyOfGroup(group);
    const props = {
      ...group,
      isUnderHeading,
      isComplete,
      indexingProblems,
      isExpanded: isExpanded(key),
      onExpand: (expanded: boolean) => setExpanded([key], expanded),
    };
    if (!mayChange) return <ReadOnlyModule key={key} {...props} isStudying={course.myRole === "student"} />;
    return (
      <EditableModule
        key={key}
        {...props}
        editor={editor}
        outline={outline}
        selectedIds={selectedIds}
        isAlone={!hasModules}
      />
    );
  };
  const selected = items.filter(({ id }) => selectedIds.has(id));
  const neighbors = groups
    .filter((group) => group.items.some(({ id }) => selectedIds.has(id)))
    .flatMap((group) => group.items.map(({ id }) => id));
  return (
    <div className="stack">
      <div className="contents-bar">
        <p className="faint grow">{summaryOf(contents, mayChange)}</p>
        {offersFolder && !isNarrow && (
          <Button icon="upload" onPress={() => openDialog({ about: "folder" })}>
            {text("add.folder")}
          </Button>
        )}
        {mayChange && (
          <Button
            look={isEmpty ? "plain" : "primary"}
            icon="plus"
            onPress={() => openDialog({ about: "module" })}
          >
            {text("add.module")}
          </Button>
        )}
        <Menu label={text("materials.more")} actions={actions.filter((action) => action !== false)} />
      </div>
      {mayChange && <FolderProgress courseId={courseId} />}
      {mayChange && isEmpty && <StartFromFolder courseId={courseId} />}
      {parts.map(({ heading, groups: underHeading }) => (
        <div key={heading?.headingId ?? ""} className="stack contents-part">
          {heading !== null && (
            <div className="contents-bar">
              <h2 className="grow">
                <bdi>{heading.title}</bdi>
              </h2>
              {mayChange && <OutlineActions outline={outline} heading={heading} />}
            </div>
          )}
          {underHeading.map((group) => cardOf(group, heading !== null))}
        </div>
      ))}
      <p id={keysHintId} hidden>
        {text("materials.dragKeys")}
      </p>
      {selected.length > 0 && (
        <SelectionBar
          editor={editor}
          selected={selected}
          onSelectAll={neighbors.length > selected.length ? () => setSelectedIds(new Set(neighbors)) : null}
          onClear={() => setSelectedIds(new Set())}
        />
      )}
      {dialog !== null && (
        <ContentsDialog
          dialog={dialog}
          editor={editor}
          contents={contents}
          onClose={() => openDialog(null)}
        />
      )}
    </div>
  );
}

function summaryOf({ groups, items, isComplete }: Contents, mayChange: boolean): string {
  const modules = groups.length - 1;
  if (mayChange && modules + items.length === 0) return text("materials.emptyStaffHint");
  return [
    modules > 0 && text("module.modules", { count: modules }),
    isComplete && text("module.count", { count: items.length }),
  ]
    .filter(Boolean)
    .join(" · ");
}

const keyOfGroup = ({ module }: ContentsGroup) => module?.moduleId ?? "";

/** Which modules are open, by their ids. In a long course, they are closed until people open them. */
function useExpansion(courseId: string, { isLong: isLongNow, groups }: Contents) {
  const [remembered, remember] = useRemembered(`modules:${courseId}`);
  const [isLong] = useState(isLongNow && groups.length > 1);
  const chosen = new URLSearchParams(remembered);
  return {
    isExpanded: (key: string) => (chosen.get(key) ?? String(!isLong)) === "true",
    setExpanded(keys: readonly string[], isExpanded: boolean) {
      for (const key of keys) chosen.set(key, String(isExpanded));
      remember(String(chosen));
    },
  };
}
