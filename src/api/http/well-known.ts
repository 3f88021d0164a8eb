/** The addresses for monitoring: whether the process is running, whether it's ready, and its metrics. */
import { BlockList, isIPv6 } from "node:net";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Kernel } from "#kernel/kernel.ts";

const openMetricsMediaType = "application/openmetrics-text; version=1.0.0; charset=utf-8";

export interface WellKnownDependencies {
  readonly kernel: Kernel;
  readonly metricsText: () => Promise<string>;
  /** True once the node has been told to stop. */
  readonly isDraining: () => boolean;
}

export function addWellKnown(app: FastifyInstance, dependencies: WellKnownDependencies): void {
  const config = { rateLimit: false } as const;
  app.get("/healthz", { config }, async (_request, reply) =>
    reply.header("cache-control", "no-store").send({ status: "ok" }),
  );

  app.get("/readyz", { config }, async (_request, reply) => {
    reply.header("cache-control", "no-store");
    if (dependencies.isDraining()) return reply.code(503).send({ status: "draining" });
    // Reads from the store, because a node without a working store isn't ready.
    const ready = await dependencies.kernel.store
      .read(async () => true)
      .then(
        () => true,
        () => false,
      );
    if (!ready) return reply.code(503).send({ status: "database not responding" });
    // An isolated node can still read, but its data may be old.
    const because = dependencies.kernel.unready();
    if (because !== null) return reply.code(503).send({ status: "not ready", because });
    const { readOnlyBecause, position } = dependencies.kernel.store.status();
    return reply.send({
      status: readOnlyBecause === null ? "ready" : "read-only",
      readOnlyBecause,
      position,
    });
  });

  app.get("/metrics", { config }, async (request, reply) => {
    if (isRelayed(request))
      throw new Refusal(
        "forbidden",
        "This request came through a proxy that isn't in trusted-proxies, so its origin is unknown.",
      );
    if (!isNear(request.ip))
      throw new Refusal("forbidden", "Metrics are only available on this machine and its private network.");
    const text = await dependencies.metricsText();
    return reply.header("content-type", openMetricsMediaType).header("cache-control", "no-store").send(text);
  });
}

const near = new BlockList();
near.addSubnet("127.0.0.0", 8, "ipv4");
near.addSubnet("10.0.0.0", 8, "ipv4");
near.addSubnet("172.16.0.0", 12, "ipv4");
near.addSubnet("192.168.0.0", 16, "ipv4");
near.addAddress("::1", "ipv6");
near.addSubnet("fc00::", 7, "ipv6");
near.addSubnet("fe80::", 10, "ipv6");

/** Whether the request came through an untrusted proxy, which would make every client look local. */
function isRelayed(request: FastifyRequest): boolean {
  return request.headers["x-forwarded-for"] !== undefined && (request.ips ?? []).length < 2;
}

/** This machine and private networks. */
function isNear(address: string): boolean {
  return near.check(address, isIPv6(address) ? "ipv6" : "ipv4");
}
