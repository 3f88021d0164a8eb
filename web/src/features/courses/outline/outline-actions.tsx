/** The menu of a heading or module, for instructors. */
import { useState } from "react";
import type { Outline } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const form = formFor("courses.updateModule", ["title"]);

type Heading = Outline["headings"][number];
type Module = Outline["modules"][number];

export interface OutlineActionsProps {
  readonly outline: Outline;
  readonly heading?: Heading;
  readonly module?: Module;
}

export function OutlineActions({ outline, heading, module }: OutlineActionsProps) {
  const [isRenaming, setRenaming] = useState(false);
  const change = useChanges(heading, module);
  const thing = module ?? heading;
  if (thing === undefined) return null;
  const isDraft = thing.state === "draft";
  const sayFailed = (error: unknown) => toast(text("outline.failed", { reason: reasonOf(error) }));
  const attempt = (work: Promise<unknown>) => void work.catch(sayFailed);
  const publish: MenuAction = {
    id: "publish",
    label: text(isDraft ? "outline.publish" : "outline.unpublish"),
    icon: "check",
    run: () => attempt(change.update({ published: isDraft })),
  };
  const actions: MenuAction[] = [
    { id: "rename", label: text("rename"), icon: "task", run: () => setRenaming(true) },
    // Only headings have Publish in their menu. A module has a switch for it.
    ...(module === undefined ? [publish] : []),
    ...change
      .moves(outline)
      .map(({ id, label, run }) => ({ id, label: text(label), run: () => attempt(run()) })),
    ...headingsFor(outline, module).map(({ headingId, title }) => ({
      id: `under ${headingId}`,
      label: text("outline.moveInto", { heading: title ?? text("outline.noHeading") }),
      run: () => attempt(change.moveUnder(headingId)),
    })),
    {
      id: "remove",
      label: text("remove"),
      icon: "close",
      isDangerous: true,
      run: () => attempt(change.remove()),
    },
  ];
  return (
    <>
      <Menu label={text("actionsFor", { name: thing.title })} actions={actions} />
      <FormDialog
        form={form}
        title={text("rename")}
        isOpen={isRenaming}
        onClose={() => setRenaming(false)}
        draft={`outline:${module?.moduleId ?? heading?.headingId}`}
        onSubmit={(values, key) => change.update(values, key)}
      >
        <TextField {...form.field("title")} label={text("title")} defaultValue={thing.title} autoFocus />
      </FormDialog>
    </>
  );
}

function headingsFor(outline: Outline, module: Module | undefined) {
  if (module === undefined) return [];
  const all = [
    { headingId: null as string | null, title: null as string | null },
    ...outline.headings.map(({ headingId, title }) => ({ headingId, title })),
  ];
  return all.filter(({ headingId }) => headingId !== module.headingId);
}

/** The commands for one heading or module, with the versions that people saw. */
function useChanges(heading: Heading | undefined, module: Module | undefined) {
  const updateHeading = useCommand("courses.updateHeading");
  const updateModule = useCommand("courses.updateModule");
  const moveHeading = useCommand("courses.moveHeading");
  const moveModule = useCommand("courses.moveModule");
  const removeHeading = useCommand("courses.removeHeading");
  const removeModule = useCommand("courses.removeModule");
  const restoreModule = useCommand("courses.restoreModule");
  async function update(changes: { title?: string; published?: boolean }, key?: string) {
    if (module)
      await updateModule.run({ moduleId: module.moduleId, version: module.version, ...changes }, key);
    else if (heading)
      await updateHeading.run({ headingId: heading.headingId, version: heading.version, ...changes }, key);
  }
  async function remove() {
    if (module) {
      const { moduleId, title } = module;
      await removeModule.run({ moduleId });
      toast(text("outline.removed", { title }), () => void restoreModule.run({ moduleId }));
    } else if (heading) await removeHeading.run({ headingId: heading.headingId });
  }
  /** Finds the new neighbor of a heading or module that moves one step up or down. */
  function moves(outline: Outline) {
    const ownId = module?.moduleId ?? heading?.headingId;
    if (ownId === undefined) return [];
    const siblings = module
      ? (
          outline.headings.find(({ headingId }) => headingId === module.headingId)?.modules ?? outline.modules
        ).map(({ moduleId }) => moduleId)
      : outline.headings.map(({ headingId }) => headingId);
    const at = siblings.indexOf(ownId);
    const after = (id: string | null) => () =>
      module
        ? moveModule.run({ moduleId: module.moduleId, headingId: module.headingId, afterModuleId: id })
        : moveHeading.run({ headingId: ownId, afterHeadingId: id });
    return [
      ...(at > 0
        ? [{ id: "up", label: "outline.moveUp" as const, run: after(siblings[at - 2] ?? null) }]
        : []),
      ...(at < siblings.length - 1
        ? [{ id: "down", label: "outline.moveDown" as const, run: after(siblings[at + 1] ?? null) }]
        : []),
    ];
  }
  async function moveUnder(headingId: string | null) {
    if (module) await moveModule.run({ moduleId: module.moduleId, headingId, afterModuleId: null });
  }
  return { update, remove, moves, moveUnder };
}
