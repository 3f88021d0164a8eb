/** Finds the texts for people in one file of the server. */
import { type Node, parseSync, visitorKeys } from "oxc-parser";
import { placeholder } from "#shared/catalog.ts";
import { isWording, type Scope, wordingsOf } from "./wordings.ts";

/** Functions and properties whose texts are for people, also if they aren't sentences. */
const marks = new Set([
  ...["translatable", "translate", "progress", "subject", "what"],
  // Notifications.
  ...["line", "because"],
  // The names of things in "This … doesn't exist" and "Ada changed …".
  ...["denyNotFound", "notFound", "noun", "called", "requireVersion"],
]);
/** The functions and properties whose texts are for programmers, logs or chat models, and so aren't translated. */
const notForPeople =
  /^(?:summary|description|meta|examples|withinSections|tool|shown|never|assert|present|log|sql|counter|histogram|gauge|(?!invalid)\w+Field|(?:Type|Range|Syntax)?Error)$/;

const sentenceStart = /^(?:\*\*|[“"])?(?:\p{Lu}|\{\{)/u;
const sentenceEnd = /(?:[.?!:](?:\*\*|”)?|[.:] \{\{\w+\}\})$|\p{L}\. /u;

/** Every wording that is made of whole sentences or is marked, line by line. */
export function textsInCode(path: string, source: string): string[] {
  const { program } = parseSync(path, source, { preserveParens: false });
  const texts: string[] = [];
  const fragments: { name: string; value: Node; block: Node }[] = [];
  const scope: Scope = {
    source,
    fragmentOf: ({ name, start }) =>
      fragments.findLast((each) => each.name === name && each.value.end <= start && start < each.block.end)
        ?.value,
  };

  function visit(node: Node, block: Node, owners: readonly string[]): void {
    const name = ownerName(node);
    if (name !== null && notForPeople.test(name)) return;
    if (isWording(node)) {
      const lines = wordingsOf(node, scope).flatMap(linesOf);
      texts.push(...lines.filter(isMarked(owners) ? hasWords : isSentence));
      // `courseRow` also uses its noun with an article.
      if (owners.at(-1) === "noun") texts.push(...lines.map((noun) => `the ${noun}`));
    }
    const inner = node.type === "BlockStatement" ? node : block;
    const named = name === null ? owners : [...owners, name];
    for (const child of isWording(node) ? valuesIn(node) : childrenOf(node)) visit(child, inner, named);
    if (node.type !== "VariableDeclaration" || node.kind !== "const") return;
    for (const { id, init } of node.declarations)
      if (id.type === "Identifier" && init !== null && isWording(init))
        if (!wordingsOf(init, scope).flatMap(linesOf).some(isSentence))
          fragments.push({ name: id.name, value: init, block });
  }

  visit(program, program, []);
  return texts;
}

/** The name of the property, function or class that the texts inside this node are given to. */
function ownerName(node: Node): string | null {
  if (node.type === "Property") return node.key.type === "Identifier" ? node.key.name : null;
  if (node.type === "TaggedTemplateExpression") return "sql";
  if (node.type !== "CallExpression" && node.type !== "NewExpression") return null;
  // `jobFor<Tables>()({ … })` calls what a call returns.
  const callee = node.callee.type === "CallExpression" ? node.callee.callee : node.callee;
  if (callee.type === "MemberExpression" && callee.property.type === "Identifier")
    return marks.has(callee.property.name) ? callee.property.name : null;
  return callee.type === "Identifier" ? callee.name : null;
}

function isMarked(owners: readonly string[]): boolean {
  const [outer, inner = ""] = [owners.at(-2), owners.at(-1)];
  return marks.has(inner) || (inner === "title" && /^(?:job|jobFor|\w+Job|modelTrial)$/.test(outer ?? ""));
}

function childrenOf(node: Node): Node[] {
  const fields = node as unknown as Readonly<Record<string, Node | readonly (Node | null)[] | null>>;
  const children = (visitorKeys[node.type] ?? []).flatMap((key) => fields[key] ?? []);
  // In `z.string().min(1, "For people.").meta({ description: "For programmers." })`, only the last argument is left out.
  const isNote =
    node.type === "CallExpression" &&
    node.callee.type === "MemberExpression" &&
    node.callee.property.type === "Identifier" &&
    notForPeople.test(node.callee.property.name);
  return isNote ? [node.callee] : children.filter((child) => child !== null);
}

/** The expressions that fill the placeholders of a wording. They can have texts of their own. */
function valuesIn(node: Node): Node[] {
  if (!isWording(node)) return [node];
  return childrenOf(node).flatMap((child) => (child.type === "TemplateElement" ? [] : valuesIn(child)));
}

function linesOf(wording: string): string[] {
  return wording.split("\n").map((line) => line.trim().replace(/^- /, ""));
}

function hasWords(text: string): boolean {
  return /\p{L}{2}/u.test(text.replaceAll(placeholder, ""));
}

function isSentence(text: string): boolean {
  const words = text.replaceAll(placeholder, "").match(/(?<![^ “(])\p{L}{2,}/gu) ?? [];
  return words.length >= (text.includes("{{") ? 2 : 1) && sentenceStart.test(text) && sentenceEnd.test(text);
}
