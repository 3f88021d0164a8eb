/** Keeps this node's index up to date. After an event, its subject is read again and replaced as a whole. */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { LoggedEvent } from "#kernel/declare/event.ts";
import { type IndexedKind, type SourceChange, searchable } from "#kernel/declare/indexed-source.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { LocalSubscriber, NodeDependencies } from "#kernel/declare/subscriber.ts";
import {
  audienceOfCourse,
  audienceOfStaff,
  contentImported,
  courseCopied,
  courseDeleted,
} from "#slices/courses/api.ts";
import { indexRebuildAsked } from "./events.ts";
import { indexAllLanguages, indexLanguagesAfter, languageEvents } from "./index-languages.ts";
import { indexVersion } from "./kinds.ts";
import { readSources } from "./read-sources.ts";

/** Things to index at a time. */
const chunkMax = 100;
/** Things to read before requests get their turn. */
const readAtOnce = 2;

export const indexEvents: LocalSubscriber = {
  where: "every-node",
  name: "search.indexEvents",
  events: (slices) => [
    ...searchable.of(slices).flatMap(({ changed }) => changed.events),
    ...languageEvents,
    contentImported,
    courseDeleted,
    indexRebuildAsked,
  ],
  position: ({ textIndex, slices }) => textIndex.position(indexVersion(slices)),
  async take({ services, read, log, events, upTo }) {
    const { textIndex, slices } = services;
    // An index without a version hasn't been built. The next step builds it, including these events.
    if (events.some((event) => isToRebuild(event, services))) return textIndex.startOver(noVersion);
    await indexLanguagesAfter({ services, read }, events);
    // Copies have no events for their contents, and imports only for some.
    for (const { data } of [
      ...events.filter(courseCopied.matches),
      ...events.filter(contentImported.matches),
    ])
      await indexAll({ services, read, log, courseId: data.courseId });
    await textIndex.apply(await changesAfter({ read, log }, slices, events), upTo);
  },
  pass: (upTo, { textIndex }) => textIndex.hasSeen(upTo),
  async rebuild({ services, read, log, position }) {
    const { textIndex, slices } = services;
    await textIndex.startOver(indexVersion(slices));
    await indexAllLanguages({ services, read });
    await indexAll({ services, read, log });
    await textIndex.apply([], position);
  },
};

const noVersion = 0;

function isToRebuild(event: LoggedEvent, { cluster }: NodeDependencies["services"]): boolean {
  if (!indexRebuildAsked.matches(event)) return false;
  return event.data.nodeId === null || event.data.nodeId === (cluster?.view().selfId ?? null);
}

/** Indexes everything, or everything in one course. */
async function indexAll({
  services: { textIndex, slices },
  read,
  log,
  courseId,
}: NodeDependencies & {
  readonly log: Log;
  readonly courseId?: string;
}): Promise<void> {
  for (const kind of searchable.of(slices)) {
    let after: string | undefined = "";
    while (after !== undefined) {
      const range = { after, limit: chunkMax, courseId };
      const ids: readonly string[] = await read((database) => kind.idsAfter(database, range));
      await textIndex.apply(await readInSteps({ read, log }, kind, ids), null);
      after = ids.at(-1);
    }
  }
}

interface Reading {
  readonly read: NodeDependencies["read"];
  readonly log: Log;
}

async function readInSteps(
  { read, log }: Reading,
  kind: IndexedKind,
  ids: readonly string[],
): Promise<SourceChange[]> {
  const changes: SourceChange[] = [];
  const count = kind.hasLongTexts ? 1 : readAtOnce;
  for (let from = 0; from < ids.length; from += count) {
    if (from > 0) await nextTurn();
    const some = ids.slice(from, from + count);
    changes.push(...(await read((database) => readSources(kind, some, { database, log }))));
  }
  return changes;
}

async function changesAfter(
  reading: Reading,
  slices: Contributors,
  events: readonly LoggedEvent[],
): Promise<SourceChange[]> {
  const changes: SourceChange[] = [];
  for (const kind of searchable.of(slices)) {
    const ids = [...new Set(events.flatMap((event) => kind.changed.read(event) ?? []))];
    changes.push(...(await readInSteps(reading, kind, ids)));
  }
  // Comes last, so that nothing of a deleted course is left.
  for (const { data } of events.filter(courseDeleted.matches))
    for (const audience of [audienceOfCourse, audienceOfStaff])
      changes.push({ change: "forget", audience: audience(data.courseId) });
  return changes;
}
