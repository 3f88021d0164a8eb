/** The standard health service, for load balancers and orchestrators. */

import type { DescService } from "@bufbuild/protobuf";
import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";

const serving = 1;
const notServing = 2;
const serviceUnknown = 3;

export interface HealthService {
  routes(router: ConnectRouter): void;
  /** Reports from now on that this server is shutting down. */
  drain(): void;
}

/** `isReady` tells whether this node should get requests. */
export function createHealthService(
  health: DescService,
  serviceNames: readonly string[],
  isReady: () => boolean,
): HealthService {
  const known = new Set(["", ...serviceNames]);
  let draining = false;
  const onDrain = Promise.withResolvers<void>();
  const state = () => ({ status: draining || !isReady() ? notServing : serving });
  return {
    routes(router) {
      router.service(health, {
        check: (request: { service: string }) => {
          if (!known.has(request.service))
            throw new ConnectError(`There is no service named ${request.service}.`, Code.NotFound);
          return state();
        },
        watch: async function* (request: { service: string }, { signal }: { signal: AbortSignal }) {
          // The protocol says that watchers of an unknown service are told so and keep waiting.
          yield known.has(request.service) ? state() : { status: serviceUnknown };
          if (!draining) await Promise.race([onDrain.promise, aborted(signal)]);
          if (draining && !signal.aborted) yield state();
        },
      } as never);
    },
    drain() {
      draining = true;
      onDrain.resolve();
    },
  };
}

function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener("abort", () => resolve(), { once: true });
  });
}
