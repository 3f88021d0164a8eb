/** What the main process does for a helper. */

import { buffer } from "node:stream/consumers";
import { present } from "#base/assert.ts";
import type { Bus } from "#engines/bus/port.ts";
import { relayed } from "#engines/language-models/relay.ts";
import { checkBlob } from "#kernel/files/scrub.ts";
import type { JobReports } from "#kernel/jobs/run-job.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { HeavyReader } from "#kernel/run/read.ts";
import type { Transports } from "../open-transports.ts";
import type { TlsPair } from "../served-certificate.ts";
import type { HelperServices, MainServices, NodeState, Setup } from "./protocol.ts";

export interface MainOptions {
  readonly setup: Setup;
  readonly kernel: Kernel;
  readonly bus: Bus;
  readonly transports: Transports;
  readonly heavyRead: HeavyReader;
  readonly tls: () => TlsPair | null;
  readonly isDraining: () => boolean;
}

/** The node as the main process sees it now. */
export function stateOf({ kernel, tls, isDraining }: MainOptions): NodeState {
  const { store, services } = kernel;
  return {
    history: store.history,
    origin: store.origin,
    status: store.status(),
    view: store.cluster?.view() ?? null,
    reports: kernel.forHelpers.nodeReports(),
    indexPosition: services.textIndex.knownPosition,
    isDraining: isDraining(),
    tls: tls(),
  };
}

/** What the main process has of one helper. */
interface HelperEnd
  extends Pick<HelperServices, "uploads" | "answers" | "inbox">,
    Pick<MainServices["node"], "ready"> {
  readonly ended: Promise<unknown>;
  /** The jobs that it runs now. */
  readonly running: ReadonlyMap<number, JobReports>;
}

/** The objects that one helper can call. */
export function mainServices(
  options: MainOptions,
  { uploads, answers, inbox, ready, ended, running }: HelperEnd,
): MainServices {
  const { kernel, bus, transports, heavyRead } = options;
  const { store } = kernel;
  const { blobs, textIndex, embedder, reranker } = kernel.services;

  /** One chunk at a time, so that a fast sender waits for the disk. */
  async function* chunksOf(source: number): AsyncIterable<Uint8Array> {
    for (;;) {
      const chunk = await uploads.nextChunk(source);
      if (chunk === null) return;
      yield chunk;
    }
  }
  return {
    bus: {
      send: bus.send,
      forward: (to) => void ended.then(bus.listen(to, (message, from) => inbox.deliver(from, to, message))),
    },
    store,
    cluster: store.cluster,
    blobs,
    textIndex,
    embedder,
    reranker,
    chatFiles: kernel.services.languageModels.host.files,
    node: {
      setup: async () => ({ ...options.setup, state: stateOf(options), storage: blobs.shared }),
      ready,
      command: (call, signal) =>
        kernel.forHelpers.command(
          signal === undefined ? call : { ...call, request: { ...call.request, signal } },
        ),
      heavyRead,
      reach: async (wanted) => (await store.read(async () => null, wanted)).position,
      append: (id, offset, source) => blobs.appendToUpload(id, offset, chunksOf(source)),
      readBlob: async (...chunk) => buffer(await blobs.open(...chunk)),
      checkBlob: (blob) => checkBlob(blobs, blob),
      async complete({ id, target, completion }, signal) {
        for await (const chunk of relayed(
          kernel.services.languageModels.host.complete(target, completion, signal),
        ))
          answers.deliver(id, chunk);
      },
      findModelServers: kernel.services.languageModels.find,
      modelFingerprint: kernel.services.languageModels.host.fingerprint,
      modelWindow: kernel.services.languageModels.host.window,
      replicateFile: kernel.forHelpers.replicateFile,
      metricsText: transports.http.metricsText,
    },
    jobs: {
      save: async (run, chunk) => present(running.get(run), "a job only saves while it runs").save(chunk),
      progress: (run, ...progress) => running.get(run)?.progress(...progress),
      alive: (run) => running.get(run)?.alive(),
    },
  };
}
