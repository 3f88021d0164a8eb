/** Who used what, for the evaluation of recommendations: real logs without texts, or real texts with simulated readers. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { seededRandom } from "#base/random.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import { contentSignals } from "#slices/recommendations/ranking/signals.ts";
import { type Document, openCourse } from "./course.ts";
import type { Report } from "./figures.ts";
import { BadInput, readFolder } from "./inputs.ts";
import { evaluateRecommendations, type Learner } from "./recommendations.ts";
import { readStudents } from "./tracing.ts";

/** `folder` has a log as for knowledge tracing, or the files of a course. */
export async function evaluateUsage(folder: string, embedder: Embedder): Promise<Report> {
  return existsSync(join(folder, "train.csv")) ? evaluateLog(folder) : evaluateCourse(folder, embedder);
}

/** Each skill is an item, and a student's first answer to it is its use. */
async function evaluateLog(folder: string): Promise<Report> {
  const learnersIn = async (file: string): Promise<Learner[]> =>
    (await readStudents(join(folder, file))).map((answers) => ({
      history: [...new Set(answers.map(({ skillId }) => skillId))],
      interests: [],
    }));
  const [train, test] = [await learnersIn("train.csv"), await learnersIn("test.csv")];
  const items = [...new Set([...train, ...test].flatMap(({ history }) => history))];
  const title = `${basename(folder)}: real students, ${items.length} items without texts`;
  return evaluateRecommendations({ title, items, train, test });
}

const simulated = { train: 60, test: 100 };

async function evaluateCourse(folder: string, embedder: Embedder): Promise<Report> {
  const documents = (await readFolder(folder, "")).filter(({ module }) => module !== undefined);
  if (documents.length < 20)
    throw new BadInput(`${folder} needs train.csv and test.csv, or 20 files with names like 03-01-loops.md.`);
  await using course = await openCourse(basename(folder), documents, embedder);
  const titles = new Map(documents.map(({ id, title }) => [id, title]));
  const sourceOf = (sourceId: string) => ({ kind: "material", sourceId });
  const readers = simulateReaders(documents, simulated.train + simulated.test);
  return await evaluateRecommendations({
    title: `${basename(folder)}: simulated students, ${documents.length} real texts`,
    items: [...titles.keys()],
    train: readers.slice(0, simulated.train),
    test: readers.slice(simulated.train),
    byContent: ({ recent, interests, candidates }) =>
      contentSignals(course.engines, {
        recent: recent.map((id) => ({ id, title: titles.get(id) ?? "", source: sourceOf(id) })),
        interests,
        sources: candidates.map(sourceOf),
      }),
  });
}

/**
 * Each reader cares about two chapters, and names a section of each as an interest. They mostly read on, and otherwise
 * go to one of those chapters, to what the class passes around, or anywhere. No embedding is used here, so the
 * ranking isn't measured against itself.
 */
function simulateReaders(documents: readonly Document[], count: number): Learner[] {
  const random = seededRandom(27);
  const chance = () => Buffer.from(random.bytes(4)).readUInt32LE() / 2 ** 32;
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(chance() * items.length)];
  const passedAround = Array.from({ length: 8 }, () => pick(documents));
  // Titles such as "Introduction" name no topic.
  const named = documents.filter(
    ({ title }) => documents.filter((each) => each.title === title).length === 1,
  );
  return Array.from({ length: count }, () => {
    const favorites = [pick(named), pick(named)];
    const wanted = documents.filter(({ module }) => favorites.some((each) => each?.module === module));
    const history = new Set<Document>();
    let last: Document | undefined;
    for (let step = 0; step < 30; step++) {
      const roll = chance();
      const following = documents[last === undefined ? 0 : documents.indexOf(last) + 1];
      last = roll < 0.45 ? following : pick(roll < 0.75 ? wanted : roll < 0.9 ? passedAround : documents);
      if (last !== undefined) history.add(last);
    }
    return {
      history: [...history].map(({ id }) => id),
      interests: favorites.flatMap((each) => each?.title ?? []),
    };
  });
}
