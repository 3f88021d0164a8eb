/** Values as Canvas writes them in its own files. */
import type { Xml } from "#engines/xml/xml.ts";

/** Milliseconds UTC, or null. Canvas writes UTC, but doesn't always say so. */
export function canvasTime(settings: Xml | undefined, name: string): number | null {
  const written = settings?.value(name) ?? "";
  return Date.parse(/(Z|[+-]\d\d:\d\d)$/.test(written) ? written : `${written}Z`) || null;
}

export const isUnpublished = (settings: Xml | undefined): boolean =>
  /^(unpublished|post_delayed)$/.test(settings?.value("workflow_state") ?? "");
