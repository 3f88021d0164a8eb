/** `npm run eval` measures the tutor and proposed grades. See README.md in this folder. */

import { basename, join, resolve } from "node:path";
import { Command, Option } from "commander";
import { courses } from "#app/demo/school.ts";
import { ManualClock } from "#base/clock.ts";
import { openReranker } from "#engines/reranker/open.ts";
import { chatOf, evaluateChat } from "./chat.ts";
import { stageTrials } from "./chat-stages.ts";
import { evaluateCollection } from "./collection.ts";
import { evaluateConversations } from "./conversations.ts";
import type { Document } from "./course.ts";
import { evaluateDistress } from "./distress.ts";
import { evaluateDropout } from "./dropout.ts";
import { type EmbeddingOptions, embedderToMeasure, requireWorking } from "./embedder.ts";
import type { Report } from "./figures.ts";
import { evaluateGrading } from "./grading.ts";
import { BadInput, readEntries, readFolder } from "./inputs.ts";
import { evaluateItems } from "./items.ts";
import { measureModel } from "./measure.ts";
import { type MeasureOptions, openMeasuredModel } from "./measured-model.ts";
import { evaluateModeration } from "./moderation.ts";
import { evaluatePath } from "./path.ts";
import { evaluateQuestions, halves } from "./questions.ts";
import { evaluateSquad } from "./squad.ts";
import { evaluateStudy } from "./study.ts";
import { evaluateTracing } from "./tracing.ts";
import { evaluateUsage } from "./usage.ts";
import { asShipped, variants } from "./variants.ts";

const root = resolve(import.meta.dirname, "..");
const gradedAnswers = join(root, "eval/sets/graded-answers.csv");
const setOf = (name: string) => join(root, "eval/sets", `${name}.jsonl`);
/** npm runs scripts in the project's folder, but paths are meant from where it was called. */
const path = (typed: string) =>
  resolve((process.env.npm_lifecycle_event === "eval" && process.env.INIT_CWD) || "", typed);

const options = new Command("npm run eval --")
  .description("Measures the tutor's answers, and proposed grades. Without a set, it uses the demo school.")
  .addHelpText("after", "\neval/README.md says where to get public data.")
  .option("--collection <dir>", "a collection in BEIR's layout", path)
  .option("--course <dir>", "a folder of course files", path)
  .option("--questions <file>", "JSON lines with question, kind and files, for --course", path)
  .option("--conversations <file>", "JSON lines with question and isFollowUp, for --course", path)
  .option("--squad <file>", "a reading test in SQuAD's format", path)
  .option("--grading <file>", "a CSV file with the columns question, reference, answer and score", path)
  .option("--items [dir]", "generate questions from a folder of course files (default: a demo course)", path)
  .option(
    "--study <dir>",
    "the topics, cards and questions that students get from a folder without review",
    path,
  )
  .option("--distress <file>", "JSON lines with text and label (crisis, distress or harmless)", path)
  .option(
    "--moderation <file>",
    "a CSV file with text and label (abuse, distress, frustration or fine)",
    path,
  )
  .option("--tracing <dir>", "knowledge tracing, on a folder with train.csv and test.csv", path)

  .option("--path", "simulate a class on the personal path, and in the order of the outline")
  .option("--dropout <dir>", "who needs help, on a folder with the tables of OULAD", path)
  .option("--recommendations <dir>", "a folder as for --tracing, or with the files of a course", path)
  .option("--embedding-url <url>", "use this OpenAI-compatible embedding server (key: EMBEDDING_KEY)")
  .option("--embedding-model <name>", "the model on that server, or the path of a GGUF file")
  .option("--reranker <file>", "a reranker in a GGUF file, for --questions", path)
  .option("--json", "print one JSON object instead of tables")
  .addOption(new Option("--half <half>", "only one half of the questions").choices(halves))
  .addOption(new Option("--show", "print the answers to the questions too").conflicts("json"))
  .option("--cache <file>", "where vectors are kept between runs", path, join(root, ".cache/eval-vectors.db"))
  .addOption(
    new Option(
      "--model-url <url>",
      "the chat model's provider or OpenAI-compatible server (key: MODEL_KEY)",
    ).conflicts(["collection", "squad"]),
  )
  .option("--model <name>", "the model on that server", "default")
  .option("--measure", "test that model, then measure the tutor, question writing and grading with it")
  .option("--prices <numbers...>", "of a million input, output and cached tokens, for --measure")
  .option("--window <tokens>", "the model's context window, for --measure, if its server doesn't say", Number)
  .option("--can <abilities...>", "what the model passed in its test, for --conversations and --measure")
  .option("--count <number>", "questions for each chat stage, or for each task of --measure", Number, 20)
  .addOption(new Option("--stage <names...>", "only these chat stages").choices(Object.keys(stageTrials)))
  .option("--runs <number>", "how often a chat model grades each answer (default: 3)", Number)
  .option("--limit <number>", "answers of each question for --grading, or questions for --items", Number)
  .parse()
  .opts<
    MeasureOptions &
      EmbeddingOptions & {
        reranker?: string;
        study?: string;
        tracing?: string;
        dropout?: string;
        recommendations?: string;
        distress?: string;
        moderation?: string;
        path?: true;
        collection?: string;
        course?: string;
        questions?: string;
        conversations?: string;
        can?: string[];
        measure?: true;
        squad?: string;
        grading?: string;
        items?: string | true;
        runs?: number;
        limit?: number;
        json?: true;
        half?: (typeof halves)[number];
        show?: true;
      }
  >();

const embedder = embedderToMeasure(options, path);
// Its clock stands still, so that a busy machine doesn't change the figures.
const reranker = openReranker(async () => options.reranker ?? null, {
  clock: new ManualClock(0),
  onProblem: console.error,
});
const rows = options.json || options.show || options.reranker ? [asShipped] : variants;
try {
  // Forecasts need no embedding model.
  if ((options.tracing ?? options.dropout) === undefined) await requireWorking(embedder);
  const json = {};
  for await (const report of reports()) {
    Object.assign(json, report.json);
    if (!options.json) console.log(`${report.text}\n`);
  }
  if (options.json) console.log(JSON.stringify(json));
} catch (error) {
  if (!(error instanceof BadInput)) throw error;
  console.error(error.message);
  process.exitCode = 1;
} finally {
  await embedder.close();
  await reranker.close();
}

async function* reports(): AsyncGenerator<Report> {
  const { collection, course, questions, conversations, squad, grading, items, distress, moderation } =
    options;
  if (Boolean(course) !== Boolean(questions ?? conversations))
    throw new BadInput("Use --course together with --questions or --conversations.");
  if (process.stderr.isTTY) console.error("New texts are embedded first. A book takes a few minutes.");
  if (options.measure) return yield measure();
  if (collection) yield evaluateCollection(collection, embedder, rows);
  if (course && questions)
    yield evaluateCourse(basename(course), await readFolder(course, questions), questions);
  if (course && conversations) yield evaluateMessages(course, conversations);
  if (squad) yield evaluateSquad(squad, embedder, rows);
  if (grading) yield evaluateGrades(grading);
  if (items) yield evaluateGenerated(items);
  if (distress) yield evaluateDistress(distress, embedder, options.show === true);
  if (moderation)
    yield evaluateModeration(moderation, embedder, {
      show: options.show === true,
      isBrief: options.json === true,
    });
  if (options.study) yield evaluateStudy(await readFolder(options.study, ""), embedder);
  if (options.tracing) yield evaluateTracing(options.tracing);
  if (options.path) yield evaluatePath();
  if (options.dropout) yield evaluateDropout(options.dropout);
  if (options.recommendations) yield evaluateUsage(options.recommendations, embedder);
  if (options.study || options.tracing || options.path || options.dropout || options.recommendations) return;
  if (collection || course || squad || grading || items || distress || moderation) return;
  for await (const [name, report] of ownSets()) yield { ...report, json: { [name]: report.json } };
}

/** The demo school as its students see it, and the model-written graded answers. */
async function* ownSets(): AsyncGenerator<[string, Report]> {
  for await (const { name, title, documents, file } of demoSets()) {
    yield [name, await evaluateCourse(title, documents, file)];
    // A chat model is slow or costs money, so it only gets the first set.
    if (options.modelUrl) return;
  }
  yield ["grading", await evaluateGrades(gradedAnswers)];
}

async function* demoSets() {
  for (const course of courses) {
    const documents: Document[] = [];
    for (const { title, file, captions } of course.materials.filter(({ published }) => published)) {
      const id = captions?.file ?? file;
      documents.push({ id, title, entries: await readEntries(join(root, "src/app/demo/content", id)) });
    }
    const name = course.code.toLowerCase();
    yield { name, title: course.title, documents, file: setOf(name) };
  }
}

async function measure(): Promise<Report> {
  const { course, questions: file, half, count, can } = options;
  const model = await openMeasuredModel(options);
  const sets =
    course && file
      ? [{ title: basename(course), documents: await readFolder(course, file), file }]
      : await Array.fromAsync(demoSets());
  return measureModel({
    model,
    sets: sets.map((set) => ({ ...set, half })),
    gradedAnswers: options.grading ?? gradedAnswers,
    embedder,
    count,
    abilities: can,
    log: console.error,
  });
}

async function evaluateMessages(folder: string, file: string): Promise<Report> {
  const chat = options.modelUrl === undefined ? null : chatOf(options);
  const documents = await readFolder(folder, file);
  return evaluateConversations(
    { title: basename(folder), documents, file, chat, abilities: options.can ?? ["explain"] },
    embedder,
  );
}

async function evaluateGenerated(folder: string | true): Promise<Report> {
  const own = join(root, "src/app/demo/content/data");
  const chat = options.modelUrl === undefined ? null : chatOf(options);
  const documents = await readFolder(folder === true ? own : folder, "");
  return evaluateItems(documents, embedder, { chat, limit: options.limit, show: options.show === true });
}

function evaluateGrades(file: string): Promise<Report> {
  const chat = options.modelUrl === undefined ? null : chatOf(options);
  return evaluateGrading(file, embedder, {
    chat,
    runs: options.runs,
    limit: options.limit,
    warn: console.error,
  });
}

function evaluateCourse(title: string, documents: readonly Document[], file: string): Promise<Report> {
  const set = { title, documents, file, reranker, half: options.half, show: options.show };
  return options.modelUrl ? evaluateChat(set, embedder, options) : evaluateQuestions(set, embedder, rows);
}
