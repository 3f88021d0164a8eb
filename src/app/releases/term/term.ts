/** Plays a term in a school, through its operations: people act, and days pass. */
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { buildPerson, buildSchool, fixturePassword } from "#slices/identity/fixtures.ts";
import { toolAt } from "#slices/lti/fixtures.ts";
import { type OpenSchool, openSchool } from "../kept-school.ts";
import type { KeptTerm } from "./kept-term.ts";

/** A time in the term, in UTC. Day 0 is a Monday. */
export const day = (number: number, hour = 22) => Date.UTC(2027, 0, 11) + number * dayMs + hour * hourMs;

const students = ["ada", "ben", "cleo", "dev", "eli", "fay", "gus", "hana", "ivo", "jo", "kim"] as const;
export type Student = (typeof students)[number];
type Person = Student | "grace" | "noor";

export type Term = ReturnType<typeof termIn>;

interface Account {
  readonly id: string;
  readonly email: string;
  /** Without one, they sign in when they first act. */
  readonly token?: string;
}

const emailOf = (name: string) => `${name}@lindenhof.example`;

/** Creates a school in `folder`, with an instructor, eleven students and an LTI tool. `settings` are added to the school's. */
export async function beginTerm(
  folder: string,
  settings: NodeJS.ProcessEnv = {},
  slices?: readonly Slice[],
): Promise<Term> {
  const open = (now: number) => openSchool(folder, now, settings, slices);
  const school = await open(day(0, 8));
  const { admin, instructor, student } = await buildSchool(school);
  const people = new Map<string, Account>([
    ["noor", admin],
    ["grace", instructor],
    ["ada", student],
  ]);
  const random = seededRandom(53);
  for (const name of students.slice(1)) {
    const person = { name: name.replace(/^./, (first) => first.toUpperCase()), roles: ["student"] as const };
    people.set(name, await buildPerson(school, { ...person, email: emailOf(name) }, random));
  }
  const names = new Map([...people].map(([name, { id }]) => [id, name]));
  const tool = toolAt("https://tool.example");
  const { toolId } = await school.call<{ toolId: string }>(admin.token, "lti.saveTool", tool);
  return termIn(school, open, { people, names, toolId });
}

/** Goes on with a kept term, whose school is unpacked in `folder`. `settings` are added to the school's. */
export async function continueTerm(
  folder: string,
  kept: KeptTerm,
  settings: NodeJS.ProcessEnv,
): Promise<Term> {
  const open = (now: number) => openSchool(folder, now, settings);
  const school = await open(kept.now);
  await school.finishWork();
  const ids = Object.entries({ noor: { id: "" }, ...kept.people });
  const people = new Map(ids.map(([name, { id }]) => [name, { id, email: emailOf(name) }]));
  const admin = { email: emailOf("noor"), password: fixturePassword };
  const { token } = await school.call<{ token: string }>(null, "identity.signIn", admin);
  const { tools } = await school.call<{ tools: [{ toolId: string }] }>(token, "lti.listRegistrations", {});
  return termIn(school, open, {
    people,
    names: new Map(Object.entries(kept.names)),
    toolId: tools[0].toolId,
  });
}

function termIn(
  opened: OpenSchool,
  open: (now: number) => Promise<OpenSchool>,
  {
    people,
    names,
    toolId,
  }: {
    readonly people: Map<string, Account>;
    readonly names: Map<string, string>;
    readonly toolId: string;
  },
) {
  let school = opened;
  let callMs = 5_000;
  const tokens = new Map(
    [...people].flatMap(([name, { token }]) => (token === undefined ? [] : [[name, token]])),
  );
  const person = (name: string) => present(people.get(name), `${name} is in the school`);
  const asLyceum = async <Output>(operation: string, input: JsonObject) =>
    (await school.kernel.callAs({ kind: "system", name: "term" }, operation, input)).output as Output;

  async function tokenOf(name: string): Promise<string> {
    const input = { email: person(name).email, password: fixturePassword };
    const token =
      tokens.get(name) ?? (await school.call<{ token: string }>(null, "identity.signIn", input)).token;
    tokens.set(name, token);
    return token;
  }

  /** Each call takes five seconds. That gives them an order, and keeps students below their limit of posts. */
  async function act<Output = JsonObject>(who: Person, operation: string, input: JsonObject) {
    school.clock.advance(callMs);
    return school.call<Output>(await tokenOf(who), operation, input).catch((cause: unknown) => {
      throw new Error(`${who} can't call ${operation} with ${JSON.stringify(input)}`, { cause });
    });
  }

  async function close(): Promise<void> {
    await school.close();
    if (school.errors.length > 0) throw new Error(JSON.stringify(school.errors));
  }

  return {
    toolId,
    names,
    person,
    tokenOf,
    act,
    asLyceum,
    close,
    school: () => school,
    teach: <Output = JsonObject>(operation: string, input: JsonObject) =>
      act<Output>("grace", operation, input),
    /** The instructor creates something. Returns its id, which is in `field` of the answer. */
    async create(name: string, field: string, operation: string, input: JsonObject): Promise<string> {
      const id = present((await act<Record<string, string>>("grace", operation, input))[field], field);
      names.set(id, name);
      return id;
    },
    /** From now on, calls take no time and no one has to sign in for a year. The caller moves the clock. */
    async takeOverClock(): Promise<void> {
      callMs = 0;
      for (const name of people.keys()) {
        const input = { name: "The term", expiresInDays: 365 };
        const made = await school.call<{ secret: string }>(
          await tokenOf(name),
          "identity.createAccessToken",
          input,
        );
        tokens.set(name, made.secret);
      }
    },
    /** Gives these people new accounts, which are in no course. */
    async replaceAccounts(who: readonly Person[]): Promise<void> {
      const now = school.clock.now();
      const random = seededRandom(now % 2 ** 31);
      for (const name of who) {
        const role = name === "noor" ? "admin" : name === "grace" ? "instructor" : "student";
        const built = await buildPerson(
          school,
          { name, email: emailOf(`${name}.${now}`), roles: [role] },
          random,
        );
        people.set(name, built);
        tokens.set(name, built.token);
      }
    },
    /** Starts the school again at a later time, which is quicker than running all its timers until then. */
    async skipTo(now: number): Promise<void> {
      await school.finishWork();
      await close();
      school = await open(now);
      tokens.clear();
      await school.finishWork();
    },
  };
}
