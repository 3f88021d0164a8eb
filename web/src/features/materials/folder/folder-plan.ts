/** What will be added to a course from a folder, while the instructor changes it. Pure functions. */
import { materialsMax, moduleItemsMax } from "../../../../../src/shared/material-limits.ts";
import type { PickedFile } from "./picked-files.ts";
import { nameKey, proposeModules } from "./propose-modules.ts";

/** The most modules that one folder can add. More suggest the wrong folder, and would use up the modules that a course can have. */
export const newModulesMax = 100;

export interface PlannedFile extends PickedFile {
  readonly id: number;
  /** Where it was below its module's folder. */
  readonly folder: string;
  /** An index into the plan's titles. */
  readonly group: number;
  readonly isChosen: boolean;
  /** The title of the module in which the course has a file of this name and size. Empty outside all modules. */
  readonly knownIn: string | null;
}

export interface Plan {
  /** The first is empty, and stands for the files outside all modules. */
  readonly titles: readonly string[];
  readonly files: readonly PlannedFile[];
  readonly syllabusId: number | null;
}

type NamedFile = Pick<File, "name" | "size">;

/** The course as it is. */
export interface CourseSoFar {
  readonly modules: readonly { readonly moduleId: string; readonly title: string; readonly items: number }[];
  /** Includes those that are still on their way. */
  readonly files: readonly (NamedFile & { readonly moduleId: string | null })[];
  readonly materials: number;
  readonly hasSyllabus: boolean;
  readonly bytesLeft: number;
}

const fileKey = ({ name, size }: NamedFile) => `${size}:${name.normalize()}`;

/** Leaves out what the course already has, so that adding a folder again only adds the rest. */
export function firstPlan(picked: readonly PickedFile[], course: CourseSoFar): Plan {
  const modules = proposeModules(
    picked,
    course.modules.map(({ title }) => title),
  );
  const titles = [...new Set(["", ...modules.map(({ title }) => title)])];
  const placed = modules.flatMap(({ title, files }) =>
    files.map((file) => ({ ...file, group: titles.indexOf(title) })),
  );
  const knownIn = findKnown(placed, titles, course);
  const files = placed.map((file, id) => ({
    ...file,
    id,
    knownIn: knownIn[id] ?? null,
    isChosen: knownIn[id] === undefined,
  }));
  const named = files.filter(
    ({ file, isChosen }) => isChosen && /s[iíy]ll?ab(us|o)(?!\p{Ll})/iu.test(file.name),
  );
  // "Week 1/Syllabus quiz" and "Old/Syllabus" are less likely than a short name at the top.
  const lengthOf = ({ file }: PickedFile) => file.name.replace(/\.\w+$/, "").length;
  const isPdf = ({ file }: PickedFile) => Number(/\.pdf$/i.test(file.name));
  const [syllabus] = named.sort(
    (one, other) =>
      one.path.length - other.path.length || lengthOf(one) - lengthOf(other) || isPdf(other) - isPdf(one),
  );
  return { titles, files, syllabusId: course.hasSyllabus ? null : (syllabus?.id ?? null) };
}

/**
 * For each file, the title of the module that already has it. Every week may have its own `data.csv`, so each of the course's
 * files stands for only one, and first for the one of its own module. The others may have been moved, or their module renamed.
 */
function findKnown(
  files: readonly Pick<PlannedFile, "file" | "group">[],
  titles: readonly string[],
  course: CourseSoFar,
) {
  const titleOf = new Map<string | null, string>(
    course.modules.map(({ moduleId, title }) => [moduleId, title]),
  );
  const left = Map.groupBy(course.files, fileKey);
  function take(file: File, title?: string): string | undefined {
    const same = left.get(fileKey(file)) ?? [];
    const places = same.map(({ moduleId }) => titleOf.get(moduleId) ?? "");
    const at = places.findIndex((place) => title === undefined || nameKey(place) === nameKey(title));
    if (at !== -1) same.splice(at, 1);
    return places[at];
  }
  const inOwn = files.map(({ file, group }) => take(file, titles[group]));
  return files.map(({ file }, at) => inOwn[at] ?? take(file));
}

export function existingModule({ modules }: CourseSoFar, title: string) {
  return modules.find((module) => nameKey(module.title) === nameKey(title));
}

/** The chosen files by where they go. Groups with the same name are one module, and those without a name have none. */
export function destinationsOf({ titles, files }: Plan, course: CourseSoFar) {
  const chosen = files.filter(({ isChosen }) => isChosen).sort((one, other) => one.group - other.group);
  const keys = titles.map(nameKey);
  return [...Map.groupBy(chosen, ({ group }) => keys[group] ?? "")].map(([key, files]) => {
    const title = key === "" ? "" : (titles[keys.indexOf(key)] ?? "").trim();
    const existing = key === "" ? undefined : existingModule(course, title);
    return { title, existing, isNew: key !== "" && existing === undefined, files };
  });
}

export type Destination = ReturnType<typeof destinationsOf>[number];

/** The limit that would stop the uploads halfway, if there is one. */
export function exceededLimit(destinations: readonly Destination[], course: CourseSoFar) {
  const files = destinations.flatMap((each) => each.files);
  if (files.reduce((sum, { file }) => sum + file.size, 0) > course.bytesLeft) return "storage";
  if (files.length + course.materials > materialsMax) return "materials";
  if (destinations.filter(({ isNew }) => isNew).length > newModulesMax) return "modules";
  return fullModule(destinations) ? "moduleItems" : null;
}

export function fullModule(destinations: readonly Destination[]): Destination | undefined {
  return destinations.find(({ existing, files }) => (existing?.items ?? 0) + files.length > moduleItemsMax);
}
