/**
 * The chart's runner tests submissions as Jobs, in the Kubernetes cluster of KUBECONFIG, which needs a default storage class.
 * PROOF_IMAGE names Lyceum's image, and LYCEUM_RUNNER_IMAGES replaces those of the runs.
 */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import type { OutputOf } from "#app/client-types.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { selfSigned } from "#app/testing/self-signed.ts";
import { autograderZip } from "#slices/autograders/fixtures.ts";
import type { ProofOptions } from "../run.ts";
import { addMissingMasterKey, requireImage } from "./containers/both-sizes.ts";
import { duration } from "./containers/commands.ts";
import { createNamespace } from "./containers/namespace.ts";
import { setUpAsAdmin } from "./containers/new-school.ts";
import { adders, cheater, protectedAutograder } from "./containers/programs-to-test.ts";
import { signIn } from "./release/demo-journey.ts";
import { eventually } from "./school.ts";

export const hasSample = false;

type Session = Awaited<ReturnType<typeof signIn>>;

/** Images may have to be downloaded first. */
const waitMsMax = 600_000;
const images = process.env.LYCEUM_RUNNER_IMAGES;
/** Small enough for a single machine. */
const values = [
  "cluster.replicas=1",
  "cluster.storage=2Gi",
  "cluster.resources.requests.cpu=100m",
  "settingsSecret=lyceum-settings",
  "runner.enabled=true",
  "runner.tlsSecret=runner-tls",
  "runner.resources.requests.ephemeral-storage=1Gi",
  ...(images ? [`runner.settings.runner-images=${images.replaceAll(",", "\\,")}`] : []),
];

export async function prove({ print }: ProofOptions): Promise<void> {
  await using namespace = await createNamespace(requireImage());
  const { cert, key } = await selfSigned(Date.now(), 1, "lyceum-runner");
  await namespace.createSecret("runner-tls", { "tls.crt": cert, "tls.key": key, "ca.crt": cert });
  await namespace.createSecret("lyceum-settings", { LYCEUM_RUNNER_TOKEN: randomBytes(32).toString("hex") });
  await addMissingMasterKey(namespace, values);
  try {
    await namespace.deploy(...values);
    await namespace.forward(async (url) => {
      const admin = await setUpAsAdmin(url, namespace.log);
      await admin.call("autograders.checkTestRunner", {});
      const { engine, problem, unenforced } = await eventually(
        async () =>
          (await admin.call<OutputOf<"autograders.getTestRunner">>("autograders.getTestRunner", {})).status ??
          undefined,
        waitMsMax,
      );
      assert.equal(engine, "kubernetes", problem);
      print(`this cluster can't enforce: ${unenforced.join(", ")}`);
      await admin.call("autograders.acceptUnenforcedLimits", { limits: unenforced });
      await trySubmissions(url, admin, print);
    });
  } finally {
    // The runs' namespace and the ClusterRole are outside our own.
    if (process.env.PROOF_KEEP === undefined)
      await namespace.helm("uninstall", "lyceum", "--ignore-not-found");
  }
}

async function addStudent(url: string, admin: Session, courseId: string): Promise<Session> {
  const [email, password] = ["mira@school.example", "only for this proof"];
  const person = { name: "Mira", email, roles: ["student"] };
  const { invitationLink } = await admin.call<{ invitationLink: string }>("identity.addPerson", person);
  await schoolClient([url], null)("identity.acceptInvitation", { invitationToken: invitationLink, password });
  await admin.call("courses.enrollPerson", { courseId, email, role: "student" });
  return signIn(url, email, password);
}

async function trySubmissions(url: string, admin: Session, print: ProofOptions["print"]): Promise<void> {
  const course = { code: "CS-1", term: "Spring", title: "Programming" };
  const { courseId } = await admin.call<{ courseId: string }>("courses.createCourse", course);
  await admin.call("courses.publishCourse", { courseId });
  const student = await addStudent(url, admin, courseId);
  const assignment = { courseId, title: "Add", pointsMax: 2, published: true };
  const { assignmentId } = await admin.call<{ assignmentId: string }>(
    "assignments.createAssignment",
    assignment,
  );

  async function expectScore(source: string, score: number) {
    const work = { assignmentId, uploadId: await student.upload("add.py", Buffer.from(source)) };
    const { submissionId } = await student.call<{ submissionId: string }>(
      "assignments.submitAssignment",
      work,
    );
    const finished = await eventually(async () => {
      const { run } = await admin.call<OutputOf<"autograders.getTestResults">>("autograders.getTestResults", {
        submissionId,
      });
      return run?.state === "done" ? run : undefined;
    }, waitMsMax);
    assert.equal(finished.score, score, JSON.stringify(finished));
    return finished;
  }

  const program = { language: "python", tests: [{ name: "1 + 2", input: "1 2", expected: "3" }] };
  await admin.call("autograders.setTests", { assignmentId, version: 0, program, seconds: 3 });
  print(`a test from the form: passed in ${await duration(() => expectScore(adders.python[1], 1))}`);
  for (const source of ["while True: pass", "import time\ntime.sleep(60)\nprint(3)"])
    assert.equal((await expectScore(source, 0)).tests[0]?.failure, "time", source);
  print("an endless loop and a program that only waits both run out of time");
  const uploadId = await admin.upload(
    "autograder.zip",
    Buffer.from(await autograderZip(protectedAutograder)),
  );
  await admin.call("autograders.uploadAutograder", { assignmentId, uploadId });
  print(`an autograder: built and passed in ${await duration(() => expectScore(cheater, 2))}`);
}
