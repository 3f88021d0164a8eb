/**
 * The compiler makes sure that a subscriber only follows declared events. This makes sure that each of them is emitted,
 * which types can't say. `npm run check` runs it.
 */
import { globSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type ESTree, parseSync, Visitor } from "vite";

/** The code of the slices, by path from `src/slices`. */
type Sources = Readonly<Record<string, string>>;

/** The events that one file declares, and the names that it passes to `emit`. */
function eventsIn(file: string, source: string) {
  const declared: { readonly type: string; readonly name: string | undefined }[] = [];
  const emitted: string[] = [];
  const names = new Map<ESTree.Node | null, string>();
  new Visitor({
    VariableDeclarator({ id, init }) {
      if (id.type === "Identifier") names.set(init, id.name);
    },
    CallExpression(call) {
      const [first] = call.arguments;
      const callee = call.callee.type === "MemberExpression" ? call.callee.property : call.callee;
      if (first === undefined || callee.type !== "Identifier") return;
      if (callee.name === "emit") emitted.push(...namesIn(first));
      if (callee.name === "eventType")
        declared.push({ type: source.slice(first.start, first.end), name: names.get(call) });
    },
  }).visit(parseSync(file, source).program);
  return { file, slice: file.split("/")[0], declared, emitted };
}

/** An event counts if `emit` gets it by name, or as a branch of `? :`. */
function namesIn(argument: ESTree.Argument): string[] {
  if (argument.type === "Identifier") return [argument.name];
  if (argument.type !== "ConditionalExpression") return [];
  return [...namesIn(argument.consequent), ...namesIn(argument.alternate)];
}

/** What is wrong with the events of these files, and what to do about it. */
export function eventProblems(sources: Sources): string[] {
  const files = Object.entries(sources)
    .filter(([file]) => !/\.test\.ts$|\/(fixtures|testing)(\.ts$|\/)/.test(file))
    .filter(([, source]) => /\b(emit|eventType)\b/.test(source))
    .map(([file, source]) => eventsIn(file, source));
  const events = files.flatMap(({ file, slice, declared }) =>
    declared.map((event) => ({ ...event, file, slice })),
  );
  return events.flatMap(({ file, slice, type, name }, at) => {
    if (events.findIndex((other) => other.type === type) !== at)
      return [`${file}: ${type} is declared twice. Import it from its slice.`];
    const isEmitted = files.some((each) => each.slice === slice && each.emitted.some((one) => one === name));
    return isEmitted
      ? []
      : [`${file}: ${type} is never emitted. Pass it to emit, or delete it and what follows it.`];
  });
}

if (import.meta.main) {
  const folder = resolve(import.meta.dirname, "../../src/slices");
  const sources = globSync("**/*.ts", { cwd: folder })
    .sort()
    .map((file) => [file.replaceAll("\\", "/"), readFileSync(join(folder, file), "utf8")]);
  for (const problem of eventProblems(Object.fromEntries(sources))) {
    process.stderr.write(`src/slices/${problem}\n`);
    process.exitCode = 1;
  }
}
