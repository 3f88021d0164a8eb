/** The settings for the chat model and the embedding model. */
import { chatUrl, embeddingsUrl, isPrivateUrl, serverUrl } from "#engines/language-models/addresses.ts";
import { defaultHub } from "#engines/model-files/hub.ts";
import { nonEmpty, serverAddress, setting, sharedToken, wholeNumber } from "./setting.ts";

export const chatModelSettings = {
  modelUrl: setting<string | null>({
    name: "model-url",
    summary:
      "An OpenAI-compatible server of the school. The tutor uses it until an admin chooses a model. Add hosted models under School > Language models.",
    takes: "an address on this machine or in a private network, such as http://localhost:11434/v1",
    fallback: null,
    parse: (text) => (chatUrl(text) !== null && isPrivateUrl(text) ? chatUrl(text) : null),
  }),
  modelName: setting<string | null>({
    name: "model-name",
    summary: "The model to use at model-url. Default: the first chat model that the server lists.",
    takes: "a name",
    fallback: null,
    parse: nonEmpty,
  }),
  modelFile: setting<string | null>({
    name: "model-file",
    summary: "A chat model that Lyceum runs itself, instead of model-url.",
    takes: "the path of a GGUF file",
    fallback: null,
    parse: nonEmpty,
  }),
  modelAdapter: setting<string | null>({
    name: "model-adapter",
    summary: "A LoRA adapter for model-file. For a downloaded model, add it under School > Language models.",
    takes: "the path of a GGUF file",
    fallback: null,
    parse: nonEmpty,
  }),
  modelHub: setting({
    name: "model-hub",
    summary:
      "Where models are downloaded from: Hugging Face, or a mirror of it. The variable HF_ENDPOINT works too.",
    takes: "an address that starts with https:// or http://",
    fallback: defaultHub,
    parse: serverUrl,
  }),
  modelFolder: setting<string | null>({
    name: "model-folder",
    summary:
      "A folder with GGUF files, for your own models or a server without internet. Lyceum offers them to admins, and copies a model from there instead of downloading it.",
    takes: "a path",
    fallback: null,
    parse: nonEmpty,
  }),
  tutorUrl: setting<string | null>({
    name: "tutor-url",
    summary: "The gRPC address of a tutoring server, which then makes all calls to chat models.",
    ...serverAddress,
  }),
  tutorToken: setting<string | null>({
    name: "tutor-token",
    summary: "The secret that a school and its tutoring server share.",
    ...sharedToken,
  }),
} as const;

export const embeddingSettings = {
  embeddingModel: setting({
    name: "embedding-model",
    summary:
      "The model with which search and the tutor understand meaning. The built-in one knows English. It's used until an admin chooses another under School > Language models.",
    takes: "built-in, off, or the path of a .gguf file",
    fallback: "built-in",
    parse: (text) => (/^(built-in|off)$|\.gguf$/.test(text) ? text : null),
  }),
  embeddingUrl: setting<string | null>({
    name: "embedding-url",
    summary: "An OpenAI-compatible embedding server of the school, instead of embedding-model.",
    takes: "an address on this machine or in a private network, such as http://localhost:11434/v1",
    fallback: null,
    parse: (text) => (embeddingsUrl(text) !== null && isPrivateUrl(text) ? embeddingsUrl(text) : null),
  }),
  embeddingName: setting<string | null>({
    name: "embedding-name",
    summary: "The model to use at embedding-url, if the server has several.",
    takes: "a name",
    fallback: null,
    parse: nonEmpty,
  }),
  embeddingQuestionPrefix: setting<string | null>({
    name: "embedding-question-prefix",
    summary:
      "The words that your embedding model expects before a question. Lyceum knows those of common models.",
    takes: "a text such as query:",
    fallback: null,
    parse: nonEmpty,
  }),
  embeddingPassagePrefix: setting<string | null>({
    name: "embedding-passage-prefix",
    summary: "The words that your embedding model expects before a passage.",
    takes: "a text such as passage:",
    fallback: null,
    parse: nonEmpty,
  }),
  embeddingGate: setting<readonly [number, number] | null>({
    name: "embedding-gate",
    summary:
      "How similar a course must be to a question for the tutor to show the closest passage, and to answer. Default: Lyceum measures the model and chooses them.",
    takes: "two numbers between 0 and 1, the smaller one first, such as 0.25,0.33",
    fallback: null,
    parse(text) {
      const [closest = 0, answer = 0, ...more] = text.split(",").map(Number);
      return more.length === 0 && closest > 0 && closest <= answer && answer < 1 ? [closest, answer] : null;
    },
  }),
  embeddingThreads: setting<number | null>({
    name: "embedding-threads",
    summary: "How many cores the embedding model uses. Default: half of them, up to 4.",
    takes: "a whole number from 1 to 64",
    fallback: null,
    parse: wholeNumber(1, 64),
  }),
} as const;
