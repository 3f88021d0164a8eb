/** NATS as a broker, with plain subjects: nothing is stored, so it needs no JetStream. */
import { AuthorizationError, type ConnectionOptions, connect } from "@nats-io/transport-node";
import { answerMsMax, type Broker } from "./broker.ts";
import { BusCredentialsRefused } from "./port.ts";

/** `url` is `nats://user:password@host:port` or `nats://token@host:port`, or the same with `tls://`. */
export function natsBroker(url: string): Broker {
  const options = optionsFrom(new URL(url));
  // The servers of a NATS cluster name each other, so any of them will do next time.
  let others: string[] = [];
  return {
    kind: "nats",
    async connect({ channels, onFrame }) {
      const servers = [new URL(url).host, ...others];
      const connection = await connect({ ...options, servers }).catch((error: unknown) => {
        throw error instanceof AuthorizationError ? new BusCredentialsRefused(error.message) : error;
      });
      // With TLS, the other servers aren't used: NATS names them by IP address, which a certificate rarely covers.
      if (options.tls === undefined) others = connection.info?.connect_urls ?? [];
      const broken = Promise.withResolvers<unknown>();
      void connection.closed().then((error) => broken.resolve(error ?? "the server closed the connection"));
      for (const channel of channels)
        connection.subscribe(channel, {
          callback: (error, message) => (error === null ? onFrame(message.data) : broken.resolve(error)),
        });
      return {
        broken: broken.promise,
        publish: (channel, frame) => connection.publish(channel, frame),
        ping: () => connection.flush(),
        close: () => void connection.close(),
      };
    },
  };
}

function optionsFrom({ protocol, username, password }: URL): ConnectionOptions {
  const [user, pass] = [decodeURIComponent(username), decodeURIComponent(password)];
  return {
    name: "lyceum",
    reconnect: false,
    noEcho: true,
    noRandomize: true,
    timeout: answerMsMax,
    ...(protocol === "tls:" && { tls: {} }),
    ...(user !== "" && (pass === "" ? { token: user } : { user, pass })),
  };
}
