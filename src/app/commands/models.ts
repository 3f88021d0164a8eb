/** `lyceum language-models pull` and `lyceum language-models test`. The school does the work, so Ctrl-C only stops watching. */
import type { ComposedCommand, Hands } from "#api/cli/composed-command.ts";
import { failureOf } from "#api/cli/failure.ts";
import { modelSizeText } from "#engines/model-files/port.ts";
import { modelKindField } from "#slices/language-models/schema.ts";
import type { OutputOf } from "../client-types.ts";
import { progressLine } from "./progress.ts";

type OpenModel = OutputOf<"language-models.listModels">["models"][number];
type Test = OutputOf<"language-models.getTest">;

const betweenMs = 1_000;

export const modelCommands: readonly ComposedCommand[] = [
  {
    words: ["language-models", "pull"],
    summary: "Downloads an open model, tests it and uses it. Without a name, it lists the models.",
    takes: {
      name: "name",
      about: "from the list, or owner/repository/file.gguf on Hugging Face",
      optional: true,
    },
    options: [
      { flags: "--no-use", about: "only download it" },
      { flags: "--kind <kind>", about: "chat or embedding, for a file that isn't in the list" },
    ],
    async run(hands, { operand: name, options }) {
      if (name === undefined) {
        const models = await allModels(hands);
        hands.show(
          { models },
          `${models.map(modelText).join("")}Download one with: lyceum language-models pull NAME\n`,
        );
        return 0;
      }
      const use = options.use !== false;
      await hands.call("language-models.pullModel", { name, use, kind: String(options.kind ?? "chat") });
      const model = await followDownload(hands, name);
      if (model.state !== "in_use" || model.kind !== "chat") {
        hands.show({ model }, `${model.title} is ${model.state === "in_use" ? "in use" : "downloaded"}.\n`);
        return 0;
      }
      hands.say(`${model.title} is downloaded, and its checksum is right.\n`);
      return followTest(hands);
    },
  },
  {
    words: ["language-models", "test"],
    summary: "Tests the school's chat model, and shows what it's used for.",
    options: [],
    async run(hands) {
      await hands.call("language-models.startTest", {});
      return followTest(hands);
    },
  },
];

async function allModels(hands: Hands) {
  const models = [];
  for (const kind of modelKindField.options) {
    const list = (await hands.call("language-models.listModels", {
      kind,
    })) as OutputOf<"language-models.listModels">;
    if (list.problem !== null) throw stopped("model_unavailable", list.problem);
    models.push(...list.models.map((model) => ({ ...model, kind })));
  }
  return models;
}

function modelText(model: OpenModel): string {
  const { name, title, about, state, obstacle } = model;
  const notes = [model.isRecommended && "fits your server", state !== "available" && state.replace("_", " ")];
  const sizes = `${modelSizeText(model.bytes)} download, about ${modelSizeText(model.memoryBytes)} of memory`;
  return [
    [name, ...notes.filter(Boolean).map((note) => `(${note})`)].join(" "),
    about === null ? null : `  ${title} by ${about.publisher}, ${about.license} license. ${about.summary}`,
    `  ${sizes}`,
    obstacle === null ? null : `  ${obstacle}`,
    "",
  ]
    .flatMap((line) => (line === null ? [] : [`${line}\n`]))
    .join("");
}

/** Shows the progress of a model's download until every machine has the file. */
async function followDownload(hands: Hands, name: string) {
  const line = progressLine(hands.say);
  try {
    for (let looks = 0; ; looks++) {
      const model = (await allModels(hands)).find((each) => each.name === name);
      if (model === undefined || model.state === "available")
        throw stopped("canceled", "The download was canceled.");
      if (model.state !== "downloading" && model.downloads.length === 0) return model;
      const size = modelSizeText(model.bytes);
      if (looks === 0) hands.say(`Downloading ${model.title} (${size}). It continues if you press Ctrl-C.\n`);
      const failed = model.downloads.find(({ problem }) => problem !== null);
      if (failed !== undefined) throw stopped("download_stopped", `${failed.machine}: ${failed.problem}`);
      line.show(
        model.downloads
          .map(({ machine, bytesDone }) => `${machine}: ${modelSizeText(bytesDone)} of ${size}`)
          .join("   "),
      );
      await hands.wait(betweenMs);
    }
  } finally {
    line.end();
  }
}

async function followTest(hands: Hands): Promise<number> {
  const line = progressLine(hands.say);
  const look = async () => (await hands.call("language-models.getTest", {})) as Test;
  let test = await look();
  if (test.state === "running")
    hands.say(
      "Testing it. This can take minutes, and continues if you press Ctrl-C. Each task is switched on when it passes.\n",
    );
  for (; test.state === "running"; test = await look()) {
    line.show(test.job?.sentence ?? "");
    await hands.wait(betweenMs);
  }
  line.end();
  hands.show(test, testText(test));
  if (test.failure !== null)
    throw stopped(
      "test_paused",
      `The test is paused: the model didn't answer. ${test.failure.detail || test.failure.message}`,
    );
  return 0;
}

function testText({ model, trials }: Test): string {
  const width = Math.max(...trials.map(({ title }) => title.length));
  const lines = trials.map(({ title, outcome, quality, tried, seconds }) => {
    const time = tried === 0 ? "" : `, ${seconds} s each`;
    return `  ${outcome === "passed" ? "on " : "off"}  ${title.padEnd(width)}  ${quality}${time}\n`;
  });
  return `${model}\n${lines.join("")}`;
}

function stopped(code: string, message: string) {
  return failureOf("failed_precondition", { code, message: message.trim() });
}
