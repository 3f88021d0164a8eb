import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { searchable } from "#kernel/declare/indexed-source.ts";
import { encodeCursor, offsetOf, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { placeAddress } from "#shared/place-address.ts";
import { belongsToCourse, courseIdField, idField } from "#slices/courses/api.ts";
import { readableOf, type Search, versionsOf } from "./access.ts";
import { progressOf } from "./find.ts";
import { IndexProgress } from "./schema.ts";
import { operation } from "./tables.ts";

const Input = z.strictObject({
  courseId: courseIdField,
  sourceId: idField("the material, or of another search result"),
  after: z
    .string()
    .max(200)
    .optional()
    .meta({ description: "The id of a passage, to get only the one that follows it." }),
  before: z
    .string()
    .max(200)
    .optional()
    .meta({ description: "The id of a passage, to get only the one before it. It's ignored with `after`." }),
  ...pageFields,
});

const SourcePassage = z
  .object({
    place: z.string().meta({ description: "Such as page=3, slide=2 or time=90. Can be empty." }),
    heading: z.string(),
    text: z.string().meta({ description: "In Markdown." }),
    path: pathField,
    passageId: z.string(),
  })
  .meta({ id: "SourcePassage" });

/** The text as search and the tutor know it, for programs that can't open the file. */
export const readPassages = operation({
  name: "search.readPassages",
  summary: "Returns the text of a material, passage by passage.",
  kind: "read",
  tool: true,
  input: Input,
  output: pageOf(SourcePassage).extend({ title: z.string(), index: IndexProgress }),
  policy: belongsToCourse,
  async prepare(context) {
    const { input, read, textIndex } = context;
    const { source } = await read((database) => requireSource(database, context, input));
    const index = await progressOf(context, { wait: false });
    const side = input.after === undefined ? "before" : "after";
    const passageId = input[side];
    if (passageId !== undefined) {
      const address = { ...source, textKey: passageId.slice(source.sourceId.length + 1) };
      const around = await Promise.all(
        source.versions.map((sha256) => textIndex.neighbors({ ...address, sha256 })),
      );
      return { index, entries: around.flatMap((neighbors) => neighbors[side] ?? []).slice(0, 1) };
    }
    return {
      index,
      entries: await textIndex.entries(source, { offset: offsetOf(input), limit: input.limit + 1 }),
    };
  },
  async handle(context) {
    const { input, db, facts } = context;
    const { source, title, path } = await requireSource(db, context, input);
    const items = facts.entries
      .slice(0, input.limit)
      .filter(({ sha256 }) => source.versions.includes(sha256))
      .map(({ place, heading, body, markdown, textKey }) => ({
        passageId: `${source.sourceId}/${textKey}`,
        place,
        heading,
        text: markdown ?? body,
        path: placeAddress(path, place),
      }));
    const nextCursor =
      facts.entries.length > input.limit ? encodeCursor([offsetOf(input) + input.limit]) : null;
    return { title, items, nextCursor, index: facts.index };
  },
});

async function requireSource(
  database: Database,
  { actor, now, slices }: Pick<Search, "actor" | "now" | "slices">,
  { courseId, sourceId }: z.output<typeof Input>,
) {
  const asking = { database, actor, now, slices };
  for (const { kind, path } of searchable.of(slices)) {
    const found = (await readableOf(database, asking, [{ kind, sourceId }])).get(kind)?.get(sourceId);
    if (found?.courseId === courseId)
      return {
        source: { kind, sourceId, versions: versionsOf(found) },
        title: found.title,
        path: path({ courseId, id: sourceId }),
      };
  }
  throw refusalOfDecision(denyNotFound("material"));
}
