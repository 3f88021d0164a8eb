/** The first script in the HTML. It starts the page's reads, and keeps their answers until the app takes over. */
import { fetchingWith, readAnswer, readWith } from "../../client/client.ts";
import type { ReadInput, ReadName } from "../../client/contract.ts";
import { readOrRecall } from "../../client/offline/saved/read-or-recall.ts";
import { fetchInBatch } from "./batch.ts";
import type { HeadStart, Reader } from "./head-start.ts";

type Answer<Name extends ReadName> = ReturnType<typeof readAnswer<Name>>;

const declared = import.meta.glob<readonly HeadStart[]>(
  ["../frame/head-starts.ts", "../../features/*/head-starts.ts"],
  {
    eager: true,
    import: "headStarts",
  },
);
const answers = new Map<string, Promise<unknown>>();
const repeats: ((app: Reader) => Promise<unknown>)[] = [];
let app: Reader | null = null;

const reader: Reader = {
  read(name, input) {
    if (app !== null) return app.read(name, input);
    repeats.push(({ read }) => read(name, input));
    return start(name, input).then(({ output }) => output);
  },
  pages(name, input) {
    if (app !== null) return app.pages(name, input);
    repeats.push(({ pages }) => pages(name, input));
    return start(name, input);
  },
};

readWith(readOrRecall);
const ofPage = loadPage(location.pathname, reader);
// The page shows errors when it asks for the same data.
const loading = Promise.allSettled(ofPage.length === 0 ? [] : [...ofPage, ...loadFrame(reader)]);

/** The reads and the code of the page at this address. Empty if it has no head start. */
export function loadPage(pathname: string, using: Reader): readonly Promise<unknown>[] {
  return Object.values(declared)
    .flat()
    .flatMap((load) => load(pathname, using));
}

/** What the menu and the banners show. */
export function loadFrame({ read, pages }: Reader): readonly Promise<unknown>[] {
  return [
    read("identity.whoAmI", {}),
    read("identity.getSchool", {}),
    pages("courses.listCourses", {}),
    read("notifications.countNotifications", {}),
    read("cluster.getLeader", {}),
  ];
}

/** Repeats all reads with the app's reader, which takes their answers. Resolves when the page has loaded everything. */
export function handOver(to: Reader): Promise<unknown> {
  app = to;
  return Promise.allSettled([loading, ...repeats.splice(0).map((repeat) => repeat(to))]);
}

/** The answer to a read that was started here. Each can only be taken once. */
export function takeAnswer<Name extends ReadName>(
  name: Name,
  input: ReadInput<Name>,
): Answer<Name> | undefined {
  const key = keyOf(name, input);
  const answer = answers.get(key);
  answers.delete(key);
  return answer as Answer<Name> | undefined;
}

function start<Name extends ReadName>(name: Name, input: ReadInput<Name>): Answer<Name> {
  const answer = takeAnswer(name, input) ?? fetchingWith(fetchInBatch, () => readAnswer(name, input));
  answers.set(keyOf(name, input), answer);
  return answer;
}

function keyOf(name: string, input: object): string {
  return JSON.stringify([name, input]);
}
