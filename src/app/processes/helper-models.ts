/** A helper reaches models through the main process, so that a model file is only loaded once. */
import type { ModelHost } from "#engines/chat/host.ts";
import { Inbox } from "#engines/chat/relay.ts";
import type { HelperParts, MainParts } from "./protocol.ts";

/** The host, and the part that the main process delivers pieces to. */
export function helperModels(
  node: MainParts["node"],
): { modelHost: ModelHost } & Pick<HelperParts, "answers"> {
  const inbox = new Inbox();
  return {
    answers: inbox,
    modelHost: {
      complete: (server, completion, signal) =>
        inbox.receive((id) => {
          node
            .complete({ id, server, completion }, signal)
            .catch((error: unknown) =>
              inbox.deliver(id, { type: "failure", kind: "cut_off", detail: String(error) }),
            );
        }, signal),
      find: node.findModelServers,
      close: async () => {},
    },
  };
}
