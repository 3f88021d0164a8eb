/** A helper reaches models through the main process, so that a model file is only loaded once. */
import type { ModelHost } from "#engines/language-models/host.ts";
import { Inbox } from "#engines/language-models/relay.ts";
import type { HelperServices, MainServices } from "./protocol.ts";

/** The host, and the service that the main process delivers chunks to. */
export function helperModels(
  node: MainServices["node"],
  files: MainServices["chatFiles"],
): { modelHost: ModelHost } & Pick<HelperServices, "answers"> {
  const inbox = new Inbox();
  return {
    answers: inbox,
    modelHost: {
      complete: (target, completion, signal) =>
        inbox.receive((id) => {
          node
            .complete({ id, target, completion }, signal)
            .catch((error: unknown) =>
              inbox.deliver(id, { type: "failure", kind: "cut_off", detail: String(error) }),
            );
        }, signal),
      find: node.findModelServers,
      fingerprint: node.modelFingerprint,
      window: node.modelWindow,
      files,
      close: async () => {},
    },
  };
}
