/**
 * Which files an assignment accepts: all of them if it names none, otherwise those it names, even if Lyceum doesn't
 * know them.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { AssignmentsTable } from "../tables.ts";
import { requireAccepted } from "./accepted-files.ts";

const bytes = 7;
const page = { fileName: "page.HTML", mediaType: "text/html", bytes };
const drawing = { fileName: "drawing.svg", mediaType: "image/svg+xml", bytes };
const data = { fileName: "measurements.dat", mediaType: "application/octet-stream", bytes };

const settings = (kinds: AssignmentsTable["accepted_kinds"], endings: string[]) => ({
  accepted_kinds: kinds,
  accepted_endings: endings,
  file_bytes_max: 100,
});

test("an assignment that names no kinds takes any file", () => {
  for (const file of [page, drawing, data]) requireAccepted(file, settings([], []));
});

test("an assignment gets the endings that it asks for", () => {
  const web = settings(["pdf"], ["html", "svg"]);
  requireAccepted(page, web);
  requireAccepted(drawing, web);
  assert.throws(() => requireAccepted(data, web), {
    code: "unsupported_type",
    message: /measurements\.dat here\. Accepted files: .*PDF.*\.html.*\.svg/,
  });
});
