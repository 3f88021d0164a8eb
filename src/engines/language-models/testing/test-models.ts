/** The kernel's models for tests: the real service, with no default model and no way to the internet. */
import type { Clock } from "#base/clock.ts";
import { openModelFiles } from "../../model-files/open.ts";
import { localHost } from "../host.ts";
import { createModels, type Models } from "../models.ts";

/** Downloads go to `folder`. Close it if the test pulls a model. */
export function openTestModels(
  clock: Clock,
  folder: string,
  hub = "http://127.0.0.1:1",
): Models & { close(): Promise<void> } {
  const files = openModelFiles({ clock, folder, hub, diskReserveBytes: 0 });
  const host = localHost({ clock, files });
  return { ...createModels(host, { clock, nodeFiles: files }), close: () => host.close().then(files.close) };
}
