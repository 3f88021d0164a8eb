/** Binds the tools of the pipeline to one person and one course, so that the pipeline can reach nothing else. */

import { present } from "#base/assert.ts";
import { practiceOffers, practiceProblems } from "#contributions/practice.ts";
import { requireArea } from "#kernel/access/token-limits.ts";
import { searchable } from "#kernel/declare/indexed-source.ts";
import type { StreamContext } from "#kernel/declare/stream.ts";
import { placeAddress } from "#shared/place-address.ts";
import { type InCourse, outlineOf } from "#slices/courses/api.ts";
import { materialSubject, openMaterials, quoteStudents } from "#slices/materials/api.ts";
import { neighborsOf, readablePassages, retrieve } from "#slices/search/api.ts";
import type { LessonTools } from "../lesson/tools.ts";
import {
  answerKinds,
  endorsedAnswerKind,
  type OutlineEntry,
  problemKind,
  webPageKind,
} from "../pipeline/tools.ts";
import type { TutorTables } from "../tables.ts";
import { problemPassages, readableSources } from "./readable-sources.ts";
import type { AskInput, SourceVersion } from "./schema.ts";
import { schoolFacts } from "./school-facts.ts";
import { slidePictures } from "./slide-pictures.ts";
import type { Reading } from "./turns.ts";

export type AskContext = StreamContext<TutorTables, AskInput, InCourse>;

/** What the tools need of a stream. A job can put it together too. */
export interface ToolContext extends Pick<AskContext, "actor" | "clock" | "read" | "services" | "signal"> {
  readonly input: Pick<AskInput, "courseId" | "timeZone">;
}

interface Models extends Pick<LessonTools, "chat" | "can" | "webSearch" | "coach" | "affordableTokens"> {
  /** The people whose words the chat model must not get. */
  readonly refusing?: () => Promise<ReadonlySet<string>>;
}

/** Only what instructors wrote, endorsed or added. */
const kinds = [materialSubject.kind, ...answerKinds, "announcement", webPageKind];
const kindsByInstructors = kinds.filter((kind) => kind !== endorsedAnswerKind);
const topicsMax = 6;
/** Enough to get past drafts and locked materials. */
const topicCandidates = 50;

const outlineMaterialsMax = 500;

/** The tools, and the sources that they have handed out so far. */
export function bindTools(
  context: ToolContext,
  { refusing, ...models }: Models,
): {
  tools: LessonTools;
  sources: ReadonlyMap<string, SourceVersion>;
} {
  const { actor, clock, read, services, signal } = context;
  const { courseId } = context.input;
  const search = () => ({ ...services, read, actor, now: clock.now() });
  const kindOf = (name: string) =>
    present(
      searchable.of(services.slices).find(({ kind }) => kind === name),
      `${name} is searchable`,
    );
  const sources = new Map<string, SourceVersion>();
  const note = (seen: readonly SourceVersion[]) => {
    for (const { kind, sourceId, version } of seen)
      sources.set(sourceId + version, { kind, sourceId, version });
  };
  /** Whether one of these is an endorsed answer with the words of someone who doesn't allow the chat model. */
  async function lacksConsent(passages: readonly SourceVersion[]): Promise<boolean> {
    const ids = passages.filter(({ kind }) => kind === endorsedAnswerKind).map(({ sourceId }) => sourceId);
    if (!models.chat || refusing === undefined || ids.length === 0) return false;
    const authors = await read(async (database) => kindOf(endorsedAnswerKind).authorsOf?.(database, ids));
    return !(await refusing()).isDisjointFrom(new Set(authors));
  }
  const tools: LessonTools = {
    ...models,
    clock,
    signal,
    embedder: services.embedder,
    reranker: services.reranker,
    async retrieve(question, limit, expansion = "") {
      const wanted = { courseId, question, kinds, limit, expansion };
      let retrieved = await retrieve(search(), wanted);
      // Search again, because the relevance of the result rests on its best passages.
      if (await lacksConsent(retrieved.passages))
        retrieved = await retrieve(search(), { ...wanted, kinds: kindsByInstructors });
      note(retrieved.passages);
      return retrieved;
    },
    stillReadable: (passages) => readAs(context, (reading) => readableSources(reading, courseId, passages)),
    noteSources: note,
    problems: () => readAs(context, (reading) => problemPassages(reading, courseId)),
    browse: (sourceId, limit) =>
      readablePassages(search(), { courseId, kind: materialSubject.kind, sourceId }, limit),
    quotesStudents(passages) {
      const ofMaterials = passages.filter(({ kind }) => kind === materialSubject.kind);
      return read((database) => quoteStudents(database, courseId, ofMaterials));
    },
    neighborsOf: (passage) => neighborsOf(services, passage),
    picturesOf: (slides) => slidePictures(context, slides),
    pathOf: ({ kind, sourceId, place }, quote) =>
      kind === problemKind
        ? present(practiceProblems.of(services.slices)[0], "a slice has problems").path({
            courseId,
            id: sourceId,
          })
        : placeAddress(kindOf(kind).path({ courseId, id: sourceId }), place, quote),
    outline: () =>
      readAs(context, async (reading) => {
        const range = { courseId, after: "", limit: outlineMaterialsMax };
        const materialIds = await kindOf(materialSubject.kind).idsAfter(reading.database, range);
        return outlineFor(reading, courseId, materialIds);
      }),
    topics: () =>
      readAs(context, async (reading) => {
        const { kind, idsAfter, readable } = kindOf(materialSubject.kind);
        const ids = await idsAfter(reading.database, { courseId, after: "", limit: topicCandidates });
        const open = await readable(reading, ids);
        const first = [...open].sort(([a], [b]) => ids.indexOf(a) - ids.indexOf(b)).slice(0, topicsMax);
        note(first.map(([sourceId, { edition = "" }]) => ({ kind, sourceId, version: edition })));
        return first.map(([, { title }]) => title);
      }),
    offerRound: (places) =>
      readAs(context, async (reading) => {
        const [offer] = practiceOffers.of(reading.slices);
        return offer?.(reading, { courseId, places }) ?? null;
      }),
    async schoolFacts(topic) {
      requireArea(actor, topic === "grade" ? "grades" : topic === "instructor" ? "courses" : "assignments");
      return readAs(context, (reading) => schoolFacts(reading, context.input));
    },
  };
  return { tools, sources };
}

/** Those of the materials that the reader can open, in the order of the course's modules. */
async function outlineFor(
  { database, actor, now, slices }: Reading,
  courseId: string,
  materialIds: readonly string[],
): Promise<OutlineEntry[]> {
  const open = [...(await openMaterials(database, actor, { materialIds, now, slices })).values()];
  const { modules, headings } = await outlineOf(database, courseId, { drafts: false });
  const places = [
    { moduleId: null, within: [] },
    ...modules.map(({ moduleId, title }) => ({ moduleId, within: [title] })),
    ...headings.flatMap((heading) =>
      heading.modules.map(({ moduleId, title }) => ({ moduleId, within: [title, heading.title] })),
    ),
  ];
  return places.flatMap(({ moduleId, within }) =>
    open
      .filter((material) => material.moduleId === moduleId)
      .sort((one, other) => one.order - other.order)
      .map(({ materialId, title, description, isSyllabus }) => ({
        materialId,
        title,
        description,
        isSyllabus,
        within,
      })),
  );
}

/** Reads as the asker, with the rights that they have at this moment. */
export function readAs<Result>(
  { read, clock, services }: Pick<ToolContext, "read" | "clock" | "services">,
  work: (reading: Reading) => Promise<Result>,
): Promise<Result> {
  return read((database, actor) => work({ database, actor, now: clock.now(), slices: services.slices }));
}
