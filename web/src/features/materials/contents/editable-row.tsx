/** A row of the contents for instructors. They move it by dragging, with the arrow keys, or from its menu. */

import { type KeyboardEvent, memo, useRef } from "react";
import { UnlessLimited } from "../../../shared/course/if-open.tsx";
import { kindOfMaterial } from "../../../shared/files/file-kind.ts";
import type { UploadQueue } from "../../../shared/files/upload-queue.ts";
import { IconButton } from "../../../ui/button.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { text } from "../../../ui/text.ts";
import type { ContentsEditor } from "./contents-editor.ts";
import { keysHintId } from "./contents-editor.ts";
import type { ContentsItem } from "./contents-order.ts";
import { focusMovedRow, handleIdOf, useDropTarget, useItemDrag } from "./drag-and-drop.ts";
import { ItemSummary, type ItemSummaryProps } from "./item-summary.tsx";
import "../messages.ts";

interface EditableRowProps extends ItemSummaryProps {
  readonly editor: ContentsEditor;
  /** The uploads of its module. */
  readonly queue: UploadQueue;
  /** The module that shows it. An item of a removed module still names that one. */
  readonly shownModuleId: string | null;
  readonly nextId: string | null;
  readonly isSelected: boolean;
}

export const EditableRow = memo(function EditableRow(props: EditableRowProps) {
  const { editor, queue, shownModuleId, nextId, isSelected, id, title, isPublished } = props;
  const row = useRef<HTMLLIElement>(null);
  const { dragProps, isDragging } = useItemDrag(editor, id);
  const dropProps = useDropTarget(row, {
    editor,
    queue,
    positionAt: (half) => ({ moduleId: shownModuleId, beforeId: half === "upper" ? id : nextId }),
  });

  function onKeyDown(event: KeyboardEvent) {
    const direction = event.key === "ArrowUp" ? "up" : event.key === "ArrowDown" ? "down" : null;
    const isOnHandle = event.target === document.getElementById(handleIdOf(id));
    if (direction === null || !(event.altKey || isOnHandle)) return;
    event.preventDefault();
    void editor.step(id, direction).then(() => focusMovedRow(id));
  }

  const publishSwitch = (
    <PublishSwitch title={title} isOn={isPublished} onChange={(isOn) => editor.publish([id], isOn)} />
  );
  return (
    <li
      ref={row}
      className="contents-row"
      {...dragProps}
      {...dropProps}
      data-selected={isSelected ? "" : undefined}
      data-dragging={isDragging ? "" : undefined}
      onKeyDown={onKeyDown}
    >
      <span className="contents-handle">
        <IconButton
          aria-describedby={keysHintId}
          onPress={() => editor.open({ about: "move", ids: editor.draggedWith(id) })}
          id={handleIdOf(id)}
          icon="grip"
          label={text("materials.drag", { title })}
        />
      </span>
      <label className="contents-select">
        <input
          type="checkbox"
          aria-label={text("materials.select", { title })}
          checked={isSelected}
          onChange={({ target, nativeEvent }) =>
            editor.select(id, target.checked, nativeEvent instanceof MouseEvent && nativeEvent.shiftKey)
          }
        />
      </label>
      <ItemSummary {...props} isInRemovedModule={props.moduleId !== shownModuleId} />
      {props.canPublish &&
        (props.material === null ? (
          <UnlessLimited activityId={id}>{publishSwitch}</UnlessLimited>
        ) : (
          publishSwitch
        ))}
      <Menu label={text("actionsFor", { name: title })} actions={actionsOf(editor, props)} />
    </li>
  );
});

interface PublishSwitchProps {
  readonly title: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => Promise<void>;
}

export function PublishSwitch({ title, isOn, onChange }: PublishSwitchProps) {
  return (
    <Switch
      label={text("materials.publishOne", { title })}
      tooltip={text(isOn ? "materials.isPublished" : "materials.isHidden")}
      isOn={isOn}
      onChange={onChange}
    />
  );
}

function actionsOf(editor: ContentsEditor, { id, material }: ContentsItem): MenuAction[] {
  const moves: MenuAction[] = [
    { id: "up", label: text("materials.moveUp"), icon: "up", run: () => void editor.step(id, "up") },
    { id: "down", label: text("materials.moveDown"), icon: "down", run: () => void editor.step(id, "down") },
    {
      id: "move",
      label: text("materials.moveTo"),
      icon: "next",
      run: () => editor.open({ about: "move", ids: [id] }),
    },
  ];
  const remove = { id: "remove", icon: "close", run: () => void editor.remove([id]) } as const;
  if (material === null) return [...moves, { ...remove, label: text("materials.takeOut") }];
  const dialogs = [
    { about: "edit", label: text("edit"), icon: "edit" },
    { about: "release", label: text("release.action"), icon: "clock" },
    { about: "history", label: text("history.action"), icon: "again" },
    { about: "captions", label: text("captions.action"), icon: "play" },
  ] as const;
  const isRecording = ["audio", "video"].includes(kindOfMaterial(material));
  return [
    ...dialogs
      .filter(({ about }) => about !== "captions" || isRecording)
      .map(({ about, label, icon }) => ({
        id: about,
        label,
        icon,
        run: () => editor.open({ about, material }),
      })),
    {
      id: "syllabus",
      label: text(material.isSyllabus ? "syllabus.unmark" : "syllabus.mark"),
      icon: "book",
      run: () => void editor.toggleSyllabus(material),
    },
    ...moves,
    { ...remove, label: text("remove"), isDangerous: true },
  ];
}
