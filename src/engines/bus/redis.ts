/** Valkey or Redis as a broker, with their publish and subscribe. No key is written, so they need no disk. */
import { Redis } from "ioredis";
import { answerMsMax, type Broker } from "./broker.ts";
import { BusCredentialsRefused } from "./port.ts";

const options = {
  lazyConnect: true,
  enableOfflineQueue: false,
  // Turns off the commands that the client sends when it connects, because the Redis user may not have the rights for them.
  enableReadyCheck: false,
  disableClientInfo: true,
  retryStrategy: () => null,
  connectTimeout: answerMsMax,
  commandTimeout: answerMsMax,
  disconnectTimeout: 0,
};

/** `url` is `redis://user:password@host:port`, or the same with `rediss://`. */
export function redisBroker(url: string): Broker {
  return {
    kind: "redis",
    async connect({ channels, onFrame }) {
      // A connection that has subscribed can't publish.
      const clients = [new Redis(url, options), new Redis(url, options)] as const;
      const [publisher, subscriber] = clients;
      const broken = Promise.withResolvers<unknown>();
      const onError = (error: unknown) => broken.resolve(withoutCommand(error));
      for (const client of clients) {
        client.on("error", onError);
        client.on("end", () => broken.resolve("the server closed the connection"));
      }
      const close = () => {
        for (const client of clients) client.disconnect();
      };
      subscriber.on("messageBuffer", (_channel: Buffer, frame: Buffer) => onFrame(frame));
      try {
        await Promise.all(clients.map((client) => client.connect()));
        await subscriber.subscribe(...channels);
      } catch (error) {
        close();
        // The client's own error only says that the connection is closed.
        onError(error);
        const reason = await broken.promise;
        const isRefused = reason instanceof Error && /^(WRONGPASS|NOAUTH|NOPERM)\b/.test(reason.message);
        throw isRefused ? new BusCredentialsRefused(reason.message) : reason;
      }
      return {
        broken: broken.promise,
        publish: (channel, frame) => void publisher.publish(channel, frame).catch(onError),
        ping: () => Promise.all(clients.map((client) => client.ping())),
        close,
      };
    },
  };
}

/** The client attaches the failed command to its error. For AUTH, that would put the password into the log. */
function withoutCommand(error: unknown): unknown {
  return error instanceof Error && "command" in error ? new Error(error.message) : error;
}
