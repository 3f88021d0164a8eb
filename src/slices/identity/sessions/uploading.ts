/** The action that access guards check before an uploaded file is accepted. */
import type { Action } from "#kernel/access/token-limits.ts";
import { anyone } from "#kernel/declare/policy.ts";

export const uploading: Action = {
  name: "identity.upload",
  kind: "command",
  writes: true,
  policy: anyone,
  underView: null,
  forAssistants: false,
};
