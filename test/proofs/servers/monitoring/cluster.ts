/** Three nodes with an empty school. Each is a process, because metrics and tracing belong to a process. */
import { readFile } from "node:fs/promises";
import { initCluster } from "#app/cluster/init.ts";
import { joinCluster } from "#app/cluster/join.ts";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { type NodeFolder, nodeFolder } from "#app/cluster/local/node-folder.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { adminEmail, password } from "#app/testing/test-node.ts";
import { eventually } from "#app/testing/two-processes.ts";

export type ThreeNodes = Awaited<ReturnType<typeof startThreeNodes>>;

/** The first node leads. The course has one page, which answers what `askTutor` asks. */
export async function startThreeNodes(
  cleanUp: AsyncDisposableStack,
  parent: string,
  environment: NodeJS.ProcessEnv = {},
) {
  function start(folder: NodeFolder): ChildNode {
    const node = startChildNode(folder, { ...withoutModel, ...environment });
    cleanUp.defer(async () => void (await node.stop()));
    return node;
  }
  // A busy machine must not cause elections.
  const folderOf = (number: number) =>
    nodeFolder(parent, number, { "election-ms": "3000", "heartbeat-ms": "300" });
  const firstFolder = await folderOf(1);
  await initCluster(firstFolder.config);
  const first = start(firstFolder);
  await first.ready();
  const [, setUpToken = ""] = await eventually(async () => /set-up#(\S+)/.exec(await logOf(first)));
  const school = { setUpToken, schoolName: "A school", name: "Rowan", email: adminEmail, password };
  const { token } = (await schoolClient([first.url], null)("identity.setUpSchool", school)) as {
    token: string;
  };
  const admin = schoolClient([first.url], token);

  async function add(number: number): Promise<ChildNode> {
    const folder = await folderOf(number);
    const joining = (await admin("cluster.createJoinToken", {})) as { token: string };
    await joinCluster(folder.config, joining.token);
    const node = start(folder);
    await node.ready();
    return node;
  }
  const nodes = [first, await add(2), await add(3)] as const;
  await eventually(
    async () => JSON.stringify(await admin("cluster.getCluster", {})).split('"voter"').length > 3,
  );

  const { courseId } = (await admin("courses.createCourse", { code: "A", term: "Now", title: "Time" })) as {
    courseId: string;
  };
  const text = "A gnomon is the part of a sundial that casts the shadow.";
  await admin("materials.createPage", { courseId, title: "Sundials", text, published: true });
  for (const { url } of nodes) {
    const ask = schoolClient([url], token);
    const search = () => ask("search.search", { courseId, text: "gnomon" }).catch(() => null);
    await eventually(async () => JSON.stringify(await search()).includes("Sundials"));
  }
  const question = "What is a gnomon?";

  /** Asks the tutor on a node, and returns the events of the answer. */
  async function askTutor({ url }: ChildNode): Promise<{ text: string; requestId: string | null }> {
    const response = await fetch(`${url}/api/v1/tutor/ask-llm`, {
      method: "POST",
      headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
      body: JSON.stringify({ courseId, question }),
    });
    return { text: await response.text(), requestId: response.headers.get("x-request-id") };
  }
  return { nodes, start, admin, askTutor };
}

/** What a node has written to standard output and standard error. */
function logOf({ folder }: Pick<ChildNode, "folder">): Promise<string> {
  return readFile(`${folder.path}.log`, "utf8");
}
