/** Errors name the field on the screen, never a part of the API's input. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { CallError } from "../../client/client.ts";
import { besideFields } from "./field-errors.ts";
import { problemText } from "./problem-text.ts";

test("an error of a part is shown beside the field it came from", () => {
  const fieldOf = (field: string) => {
    const refused = new CallError({
      ...{ status: 400, code: "invalid_input", message: "" },
      problems: [{ field, message: "This must be at most 10000." }],
    });
    const error = besideFields(refused, ["points", "reason", "first.1"]);
    return error instanceof CallError ? error.problems[0]?.field : null;
  };
  assert.equal(fieldOf("cells.0.points"), "points");
  assert.equal(fieldOf("first.1"), "first.1");
  assert.equal(fieldOf("acceptedEndings.0"), "acceptedEndings.0");
});

test("an error without a field on the screen only says what it's about if that isn't clear", () => {
  assert.equal(problemText({ field: "uploadId", message: "empty.pdf is empty." }), "empty.pdf is empty.");
  const message = "Must have at most 20 characters.";
  assert.equal(problemText({ field: "acceptedEndings.0", message }), `Accepted endings: ${message}`);
  assert.equal(problemText({ field: "", message }), message);
});
