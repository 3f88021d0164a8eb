/** Downloads a module: its materials, files and assignments, practice rounds, and the pages that lead there. */

import { loadFrame, loadPage } from "../../../app/head-start/run.ts";
import { contentsPaging } from "../../../shared/course/contents-paging.ts";
import { isReadAsDocument, kindOfMaterial } from "../../../shared/files/file-kind.ts";
import { places } from "../../../shared/links/place-link.tsx";
import { command } from "../../client.ts";
import type { Material } from "../../contract.ts";
import {
  type KeptModule,
  type KeptRound,
  keptModuleId,
  keptModules,
  type ModuleAddress,
  withRoom,
} from "./kept-modules.ts";
import { ModuleDownload, unlessRefused } from "./module-download.ts";
import { saveApp } from "./saved-app.ts";
import { removeSavedRead } from "./saved-reads.ts";

const roundsMax = 3;

export interface KeepOptions {
  readonly signal: AbortSignal;
  /** From 0 to 1. */
  readonly onProgress?: (fraction: number) => void;
}

/**
 * A module only counts as kept once everything has arrived. For one that is kept already, this downloads what has
 * changed, and removes what the person can no longer open. Rejects if the school is out of reach or the device is full.
 */
export function keepModule(address: ModuleAddress, options: KeepOptions): Promise<KeptModule> {
  return withRoom(async () => {
    const { courseId, moduleId, title } = address;
    const id = keptModuleId(address);
    const earlier = (await keptModules.load()).find((each) => each.id === id);
    const download = new ModuleDownload(courseId, options.signal);
    const course = await download.read("courses.getCourse", { courseId });
    const { person } = await download.read("identity.whoAmI", {});
    await saveCoursePages(download, courseId);
    const [leftOut] = await Promise.all([saveItems(download, address, options), saveApp()]);
    const rounds =
      course.myRole === "student" ? await saveRounds(download, address, earlier?.rounds ?? []) : [];
    options.signal.throwIfAborted();
    const module: KeptModule = {
      id,
      personId: person.id,
      courseId,
      moduleId,
      title,
      courseTitle: course.title,
      reads: [...download.reads],
      files: [...download.files.keys()],
      rounds,
      bytes: download.files.values().reduce((sum, bytes) => sum + bytes, 0),
      leftOut,
      updatedAt: Date.now(),
    };
    // People may have removed it while it was being updated.
    await (earlier === undefined ? keptModules.put(module) : keptModules.update(earlier, module));
    await removeUnneeded(earlier?.reads ?? []);
    return module;
  });
}

async function saveCoursePages(download: ModuleDownload, courseId: string): Promise<void> {
  const { read } = download;
  const pages = ["/", `/courses/${courseId}`, `/courses/${courseId}/home`, `/courses/${courseId}/work`];
  const reads = [
    ...loadFrame(download),
    ...pages.flatMap((path) => loadPage(path, download)),
    read("assignments.listAssignments", { courseId, filter: "all", sort: "due" }),
    read("practice.getGuide", { courseId }),
    read("practice.getStudy", { courseId }),
    read("forum.getForumSettings", { courseId }),
    read("forum.listThreads", { courseId, order: "recent", pinned: true }),
    read("forum.listThreads", { courseId, order: "recent", pinned: false }),
  ];
  await Promise.all(reads.map(unlessRefused));
}

/** Returns how many items were left out. */
async function saveItems(
  download: ModuleDownload,
  { courseId, moduleId }: ModuleAddress,
  { onProgress }: KeepOptions,
): Promise<number> {
  const isInModule = (item: { readonly moduleId: string | null }) => item.moduleId === moduleId;
  const contents = await download.items("materials.getCourseContents", { courseId, ...contentsPaging });
  const placed = await download.items("materials.listPlacedAssignments", { courseId });
  const placedIds = new Set(placed.filter(isInModule).map(({ assignmentId }) => assignmentId));
  const { items: activities } = await download.read("materials.listActivities", { courseId });
  if (moduleId !== null) await unlessRefused(download.read("practice.getGuide", { courseId, moduleId }));
  const tasks = [
    ...contents.filter(isInModule).map((material) => () => saveMaterial(download, material)),
    ...activities
      .filter(({ id }) => placedIds.has(id))
      .map(
        ({ id, kind }) =>
          async () =>
            kind === "assignment" && saveAssignment(download, courseId, id),
      ),
  ];
  let leftOut = 0;
  for (const [done, save] of tasks.entries()) {
    if (!(await unlessRefused(save()))) leftOut++;
    // The practice rounds are the last step.
    onProgress?.((done + 1) / (tasks.length + 1));
  }
  return leftOut;
}

/** Returns whether it can be read offline. */
async function saveMaterial(download: ModuleDownload, { materialId }: Pick<Material, "materialId">) {
  const { read } = download;
  const material = await read("materials.getMaterial", { materialId });
  const { revision, locks, file, captions } = material;
  const kind = kindOfMaterial(material);
  if (locks.length > 0 || kind === "link") return false;
  if (kind === "page")
    await download.images((await read("materials.getPage", { materialId, revision })).text);
  if (file !== null) await read("materials.getCourseMaterial", { materialId, revision });
  if (isReadAsDocument(kind)) await read("materials.getMaterialDocument", { materialId, revision });
  for (const { captionId } of captions) await read("materials.getCaptions", { materialId, captionId });
  return true;
}

async function saveAssignment(download: ModuleDownload, courseId: string, assignmentId: string) {
  const { instructions, attachments } = await download.read("assignments.getAssignment", { assignmentId });
  await Promise.all(loadPage(places.assignment(courseId, assignmentId), download).map(unlessRefused));
  await download.images(instructions);
  for (const { attachmentId } of attachments)
    await download.read("assignments.downloadAssignmentAttachment", { attachmentId });
  return true;
}

/**
 * A round for each of the module's skills that isn't mastered, or else one for the whole course. Rounds never have
 * questions of exams, and come without their answers. An earlier round is used until it's finished.
 */
async function saveRounds(
  download: ModuleDownload,
  { courseId, title }: ModuleAddress,
  earlier: readonly KeptRound[],
): Promise<KeptRound[]> {
  const overview = await unlessRefused(download.read("practice.getOverview", { courseId }));
  if (overview === null || overview.nextRound.questions === 0) return [];
  const skills = overview.skills.filter((skill) => skill.moduleTitle === title && skill.level !== "mastered");
  const skillIds = skills.length === 0 ? [null] : skills.slice(0, roundsMax).map(({ skillId }) => skillId);
  const hasQuestions = async ({ roundId }: Pick<KeptRound, "roundId">) => {
    const round = await unlessRefused(download.read("practice.getRound", { courseId, roundId }));
    return round?.questions.some(({ result }) => result === null) === true;
  };
  const rounds: KeptRound[] = [];
  for (const skillId of skillIds) {
    const begun = earlier.find((round) => round.skillId === skillId);
    const round =
      begun !== undefined && (await hasQuestions(begun))
        ? begun
        : await unlessRefused(command("practice.startRound", { courseId, skillId: skillId ?? undefined }));
    if (round !== null && (await hasQuestions(round))) rounds.push({ roundId: round.roundId, skillId });
  }
  return rounds;
}

/** Removes those of `paths` that no kept module has any longer: materials that were replaced, locked or deleted. */
async function removeUnneeded(paths: readonly string[]): Promise<void> {
  const modules = keptModules.items();
  const reads = new Set(modules.flatMap((module) => module.reads));
  const files = new Set(modules.flatMap((module) => module.files));
  for (const path of paths) if (!reads.has(path)) await removeSavedRead(path, files);
}
