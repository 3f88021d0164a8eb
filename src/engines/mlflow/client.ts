/** Records training runs in an MLflow tracking server, through its REST API. */
import { z } from "zod";

export interface TrackedRun {
  readonly experiment: string;
  /** Our own id. Logging the same run again only updates its tags. */
  readonly id: string;
  readonly name: string;
  /** Milliseconds UTC. */
  readonly at: number;
  readonly params: Readonly<Record<string, string>>;
  readonly metrics: Readonly<Record<string, number>>;
  readonly tags: Readonly<Record<string, string>>;
  /** JSON texts by file name. Left out if the server doesn't store artifacts itself. */
  readonly artifacts: Readonly<Record<string, string>>;
}

export interface MlflowClient {
  /** Without credentials. */
  readonly address: string;
  /** Safe to repeat after a failure at any point. */
  logRun(run: TrackedRun): Promise<void>;
}

const timeoutMs = 10_000;
const idTag = "lyceum.version_id";
const Run = z.object({ info: z.object({ run_id: z.string(), artifact_uri: z.string().default("") }) });
const Experiment = z.object({ experiment_id: z.string() });

/** Whether `text` is an http or https address with nothing after its path. */
export function isMlflowUrl(text: string): boolean {
  return /^https?:\/\/[^?#]+$/.test(text) && URL.canParse(text) && !/%(?![0-9a-f]{2})/i.test(text);
}

/** `url` can have a user and a password, or only a password, which is then sent as a bearer token. */
export function createMlflowClient(url: string): MlflowClient {
  const { origin, pathname, username, password } = new URL(url);
  const address = `${origin}${pathname}`.replace(/\/$/, "");
  const secret = decodeURIComponent(password);
  const basic = Buffer.from(`${decodeURIComponent(username)}:${secret}`).toString("base64");
  const authorization = username === "" ? `Bearer ${secret}` : `Basic ${basic}`;

  async function request(method: string, path: string, body: string): Promise<string> {
    const response = await fetch(`${address}/api/2.0/${path}`, {
      method,
      body,
      headers: { "content-type": "application/json", ...(secret !== "" && { authorization }) },
      redirect: "error",
      signal: AbortSignal.timeout(timeoutMs),
    }).catch((error: Error) => {
      throw new Error(error.cause instanceof Error ? error.cause.message : error.message, { cause: error });
    });
    const text = await response.text();
    if (response.ok) return text;
    throw new Error(`MLflow answered ${response.status}: ${text.slice(0, 200)}`);
  }
  const post = async (path: string, body: object): Promise<unknown> =>
    JSON.parse(await request("POST", `mlflow/${path}`, JSON.stringify(body)));

  async function experimentNamed(name: string): Promise<string> {
    const { experiments } = z
      .object({ experiments: z.array(Experiment).default([]) })
      .parse(await post("experiments/search", { filter: `name = '${name}'`, max_results: 1 }));
    return (experiments[0] ?? Experiment.parse(await post("experiments/create", { name }))).experiment_id;
  }

  async function findOrCreate({ experiment, id, name, at }: TrackedRun) {
    const experimentId = await experimentNamed(experiment);
    const search = { experiment_ids: [experimentId], filter: `tags.\`${idTag}\` = '${id}'`, max_results: 1 };
    const { runs } = z.object({ runs: z.array(Run).default([]) }).parse(await post("runs/search", search));
    if (runs[0] !== undefined) return runs[0].info;
    const run = { experiment_id: experimentId, run_name: name, start_time: at, tags: pairs({ [idTag]: id }) };
    return z.object({ run: Run }).parse(await post("runs/create", run)).run.info;
  }

  return {
    address,
    async logRun(run) {
      const { run_id, artifact_uri } = await findOrCreate(run);
      await post("runs/log-batch", {
        run_id,
        params: pairs(run.params),
        metrics: pairs(run.metrics).map((metric) => ({ ...metric, timestamp: run.at, step: 0 })),
        tags: pairs(run.tags),
      });
      if (artifact_uri.startsWith("mlflow-artifacts:")) {
        const folder = `mlflow-artifacts/artifacts${new URL(artifact_uri).pathname}`;
        for (const [name, text] of Object.entries(run.artifacts))
          await request("PUT", `${folder}/${name}`, text);
      }
      await post("runs/update", { run_id, status: "FINISHED", end_time: run.at });
    },
  };
}

function pairs<Value>(values: Readonly<Record<string, Value>>) {
  return Object.entries(values).map(([key, value]) => ({ key, value }));
}
