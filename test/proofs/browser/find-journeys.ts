/** Looks for what was acknowledged during the journeys in a browser. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { people } from "#app/demo/school.ts";
import { present } from "#base/assert.ts";
import type { Traveled } from "../../../web/test/journey.ts";

/** A node's address, and the password of the demo school. */
interface Node {
  readonly node: string;
  readonly password: string;
}

type Read = <Output>(path: string) => Promise<Output>;

/**
 * Checks on this node what the journeys have created: each course once, with every byte of the work and the released
 * grade.
 */
export async function findAll({ node, password }: Node, traveled: readonly Traveled[]): Promise<void> {
  const read = await readerAt({ node, password });
  const codes: string[] = [];
  for (let cursor: string | null = ""; cursor !== null;) {
    const after: string = cursor === "" ? "" : `?cursor=${encodeURIComponent(cursor)}`;
    const page: CoursePage = await read(`courses/list-courses${after}`);
    codes.push(...page.items.map(({ code }) => code));
    cursor = page.nextCursor;
  }
  for (const { courseId, code, sha256 } of traveled) {
    assert.equal(codes.filter((each) => each === code).length, 1, `${code} is there once`);
    const { items } = await read<{ items: { assignmentId: string }[] }>(
      `assignments/list-assignments?courseId=${courseId}`,
    );
    assert.equal(items.length, 1, `${code} has its assignment once`);
    const { blobs } = await read<{ blobs: Record<string, Work> }>(
      `assignments/get-submitted-assignment?assignmentId=${items[0]?.assignmentId}`,
    );
    const [work, ...others] = Object.values(blobs);
    assert.ok(work !== undefined && others.length === 0, `${code} has one submission`);
    assert.deepEqual([work.attempt, work.grade?.points, work.files.length], [1, 8.5, 1], code);
    assert.ok(typeof work.grade?.releasedAt === "number", `the grade of ${code} is released`);
    const { pathname, search } = new URL(work.files[0]?.url ?? "", node);
    const file = await fetch(new URL(pathname + search, node));
    const bytes = Buffer.from(await file.arrayBuffer());
    assert.equal(createHash("sha256").update(bytes).digest("hex"), sha256, `${code}: the file at ${node}`);
  }
}

/** Signs the instructor in on this node. Later reads there include at least that. */
async function readerAt({ node, password }: Node): Promise<Read> {
  const signedIn = await fetch(`${node}/api/v1/identity/sign-in`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ email: people.ines.email, password }),
  });
  assert.equal(signedIn.status, 200, `signing in at ${node}`);
  const { token } = (await signedIn.json()) as { token: string };
  const position = present(signedIn.headers.get("lyceum-position"), "the position of the sign-in");
  const headers = { authorization: `Bearer ${token}`, "lyceum-position": position };
  return async <Output>(path: string) => {
    const response = await fetch(`${node}/api/v1/${path}`, { headers });
    assert.equal(response.status, 200, `${path} at ${node}`);
    return (await response.json()) as Output;
  };
}

interface CoursePage {
  readonly items: readonly { readonly code: string }[];
  readonly nextCursor: string | null;
}

interface Work {
  readonly attempt: number;
  readonly grade: { readonly points: number; readonly releasedAt: number | null } | null;
  readonly files: readonly { readonly url: string }[];
}
