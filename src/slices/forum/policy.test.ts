/** Who may see and answer questions. Readable cases: `testdata/policy.txt`. */
import { join } from "node:path";
import { test } from "node:test";
import { runTranscript } from "#base/data-driven.ts";
import { matrixOf } from "../courses/testing.ts";
import { decideAnswer, decideAskSame, decideOwn, decideSee, decideSettle, decideTeach } from "./policy.ts";

test("what each role lets people do with a thread", () => {
  runTranscript(join(import.meta.dirname, "testdata", "policy.txt"), ({ arg }) => {
    const facts = {
      isOwn: arg("own") === "yes",
      visibility: arg("seen-by") === "class" ? ("class" as const) : ("staff" as const),
    };
    return matrixOf({
      see: (one) => decideSee(one, facts),
      reply: (one) => decideAnswer(one, facts),
      "ask on": (one) => decideOwn(one, facts),
      settle: (one) => decideSettle(one, facts),
      same: (one) => decideAskSame(one, facts),
      merge: (one) => decideTeach(one, facts),
    });
  });
});
