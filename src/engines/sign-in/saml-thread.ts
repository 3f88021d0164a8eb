/** The thread of `saml-in-thread.ts`. */
import { serveThread } from "#base/workers/thread.ts";
import { asProviderFailure } from "./port.ts";
import { acceptSaml } from "./saml.ts";

const functions = {
  accept: (...given: Parameters<typeof acceptSaml>) =>
    acceptSaml(...given).catch((error: unknown) => Promise.reject(asProviderFailure(error))),
};
export type SamlFunctions = typeof functions;

serveThread(functions);
