/** The proposed modules with their files. Instructors rename modules, and move or leave out files. */
import { useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Badge, bytesText } from "../../../ui/elements.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { type CourseSoFar, existingModule, type Plan, type PlannedFile } from "./folder-plan.ts";
import { nameKey } from "./propose-modules.ts";
import "../messages.ts";
import "./plan-messages.ts";

/** With more files, modules start closed, so that they can be seen together. */
const openFilesMax = 20;
const titleLengthMax = limitOf("courses.createModule", "title");

interface PlanProps {
  readonly plan: Plan;
  readonly course: CourseSoFar;
  readonly onChange: (plan: Plan) => void;
}

export function PlannedModules(props: PlanProps) {
  const byGroup = Map.groupBy(props.plan.files, ({ group }) => group);
  return (
    <div className="folder-plan">
      {[...byGroup]
        .sort(([one], [other]) => one - other)
        .map(([group, files]) => (
          <PlannedModule key={group} {...props} group={group} files={files} />
        ))}
    </div>
  );
}

function withFiles(plan: Plan, changed: readonly PlannedFile[], change: Partial<PlannedFile>): Plan {
  const ids = new Set(changed.map(({ id }) => id));
  return { ...plan, files: plan.files.map((file) => (ids.has(file.id) ? { ...file, ...change } : file)) };
}

interface ModuleProps extends PlanProps {
  readonly group: number;
  readonly files: readonly PlannedFile[];
}

function PlannedModule({ group, files, ...props }: ModuleProps) {
  const { plan, course, onChange } = props;
  const title = plan.titles[group] ?? "";
  // Its label stays the same while people type another name.
  const [label] = useState(title || text("module.general"));
  const [isOpen, setOpen] = useState(
    plan.files.length <= openFilesMax || files.some(({ id }) => id === plan.syllabusId),
  );
  const chosen = files.filter(({ isChosen }) => isChosen).length;
  return (
    <section aria-label={label}>
      <div className="folder-row folder-module">
        <label className="folder-choice">
          <input
            type="checkbox"
            aria-label={text("folder.include", { name: label })}
            checked={chosen > 0}
            ref={(input) => {
              if (input) input.indeterminate = chosen > 0 && chosen < files.length;
            }}
            onChange={({ target }) => onChange(withFiles(plan, files, { isChosen: target.checked }))}
          />
        </label>
        <div className="grow">
          <input
            className="input"
            dir="auto"
            aria-label={text("folder.moduleName", { name: label })}
            placeholder={text("module.general")}
            maxLength={titleLengthMax}
            value={title}
            onChange={({ target }) => onChange({ ...plan, titles: plan.titles.with(group, target.value) })}
          />
          {existingModule(course, title) && <p className="faint">{text("folder.existing")}</p>}
        </div>
        <Button
          look="quiet"
          icon={isOpen ? "down" : "next"}
          aria-expanded={isOpen}
          onPress={() => setOpen(!isOpen)}
        >
          {text("folder.files", { count: chosen })}
        </Button>
      </div>
      {isOpen && (
        <ul>
          {files.map((file) => (
            <FileRow key={file.id} {...props} planned={file} />
          ))}
        </ul>
      )}
    </section>
  );
}

function FileRow({ planned, ...props }: PlanProps & { readonly planned: PlannedFile }) {
  const { plan, onChange } = props;
  const { id, file, folder, isChosen, knownIn } = planned;
  const facts = [
    folder && `${folder}/`,
    bytesText(file.size),
    knownIn !== null && text("folder.knownIn", { name: knownIn || text("module.general") }),
  ];
  return (
    <li className="folder-row">
      <label className="folder-choice grow">
        <input
          type="checkbox"
          checked={isChosen}
          onChange={({ target }) => onChange(withFiles(plan, [planned], { isChosen: target.checked }))}
        />
        <span>
          <bdi>{file.name}</bdi> {id === plan.syllabusId && <Badge>{text("syllabus.label")}</Badge>}{" "}
          <bdi className="faint">{facts.filter(Boolean).join(" · ")}</bdi>
        </span>
      </label>
      <Menu label={text("actionsFor", { name: file.name })} actions={actionsOf(planned, props)} />
    </li>
  );
}

function actionsOf(planned: PlannedFile, { plan, course, onChange }: PlanProps): MenuAction[] {
  const isSyllabus = planned.id === plan.syllabusId;
  const keys = new Set(plan.titles.map(nameKey));
  const others = course.modules.map(({ title }) => title).filter((title) => !keys.has(nameKey(title)));
  const titles = [...plan.titles, ...others];
  return [
    {
      id: "syllabus",
      label: text(isSyllabus ? "syllabus.unmark" : "syllabus.mark"),
      run: () => onChange({ ...plan, syllabusId: isSyllabus ? null : planned.id }),
    },
    ...titles
      .map((title, group) => ({
        id: String(group),
        label: text("folder.moveTo", { name: title || text("module.general") }),
        run: () => onChange({ ...withFiles(plan, [planned], { group }), titles }),
      }))
      .toSpliced(planned.group, 1),
  ];
}
