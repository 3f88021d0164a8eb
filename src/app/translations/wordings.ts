/** Works out what a string expression in the code can say, with placeholders for the values that it doesn't know. */
import type { Node } from "oxc-parser";

/** What is known about the file that an expression is in. */
export interface Scope {
  readonly source: string;
  /** The expression of the constant that this name refers to, if it's a piece of wording. */
  readonly fragmentOf: (name: Node & { type: "Identifier" }) => Node | undefined;
}

/** One way to read an expression so far. */
interface Variant {
  readonly text: string;
  /** The outcome of each condition by its code, so that "is … it" and "are … them" aren't mixed. */
  readonly outcomes: ReadonlyMap<string, boolean>;
  /** The names of the placeholders, by their code. */
  readonly names: ReadonlyMap<string, string>;
}

/** Properties that say little without their object. */
const vagueProperties = new Set(["name", "title", "message", "code", "id", "label", "type", "kind", "text"]);

/** `${count} ${count === 1 ? "file" : "files"}` has two wordings: "{{count}} file" and "{{count}} files". */
export function wordingsOf(node: Node, scope: Scope): string[] {
  return extend({ text: "", outcomes: new Map(), names: new Map() }, node, scope).map(({ text }) => text);
}

/** Whether an expression is text from the code, at least in some cases. */
export function isWording(node: Node): boolean {
  if (node.type === "Literal") return typeof node.value === "string";
  if (node.type === "ConditionalExpression") return isWording(node.consequent) || isWording(node.alternate);
  if (node.type === "LogicalExpression") return node.operator !== "&&" && isWording(node.right);
  if (node.type === "BinaryExpression")
    return node.operator === "+" && isWording(node.left) && isWording(node.right);
  return node.type === "TemplateLiteral";
}

function extend(variant: Variant, node: Node, scope: Scope): Variant[] {
  const append = (to: Variant, text: string) => ({ ...to, text: to.text + text });
  const fragment = node.type === "Identifier" ? scope.fragmentOf(node) : undefined;
  if (fragment !== undefined) return extend(variant, fragment, scope);
  if (!isWording(node)) return [withPlaceholder(variant, node, scope)];
  switch (node.type) {
    case "TemplateLiteral":
      return node.quasis.reduce(
        (variants, { value }, at) =>
          variants.flatMap((each) => {
            const [extended, expression] = [append(each, value.cooked ?? ""), node.expressions[at]];
            return expression === undefined ? [extended] : extend(extended, expression, scope);
          }),
        [variant],
      );
    case "BinaryExpression":
      return extend(variant, node.left, scope).flatMap((each) => extend(each, node.right, scope));
    case "ConditionalExpression":
      return branches(variant, node.test, [node.consequent, node.alternate], scope);
    case "LogicalExpression":
      // `title ?? ""` is only a precaution.
      if (node.right.type === "Literal" && node.right.value === "") return extend(variant, node.left, scope);
      return branches(variant, node, [node.left, node.right], scope);
    default:
      return [append(variant, node.type === "Literal" ? String(node.value) : "")];
  }
}

function branches(variant: Variant, test: Node, [yes, no]: readonly [Node, Node], scope: Scope): Variant[] {
  const code = scope.source.slice(test.start, test.end);
  return [true, false]
    .filter((outcome) => (variant.outcomes.get(code) ?? outcome) === outcome)
    .flatMap((outcome) => {
      const outcomes = new Map(variant.outcomes).set(code, outcome);
      return extend({ ...variant, outcomes }, outcome ? yes : no, scope);
    });
}

function withPlaceholder(variant: Variant, node: Node, { source }: Scope): Variant {
  const code = source.slice(node.start, node.end);
  const wanted = nameOf(node) ?? "value";
  const taken = [...variant.names.values()].filter((name) => name.replace(/\d$/, "") === wanted).length;
  const name = variant.names.get(code) ?? (taken === 0 ? wanted : `${wanted}${taken + 1}`);
  return { ...variant, text: `${variant.text}{{${name}}}`, names: new Map(variant.names).set(code, name) };
}

/** A name that tells translators what a value is. */
function nameOf(node: Node | undefined): string | undefined {
  switch (node?.type) {
    case "Identifier":
      return camelCase(node.name.replace(/_hundredths$|Hundredths$/, ""));
    case "MemberExpression": {
      const [object, property] = [nameOf(node.object), nameOf(node.property)];
      if (node.computed || property === undefined) return object;
      if (property === "length" || property === "size") return "count";
      return object !== undefined && vagueProperties.has(property)
        ? camelCase(`${object}_${property}`)
        : property;
    }
    case "CallExpression": {
      const { callee, arguments: given } = node;
      if (callee.type !== "MemberExpression") return nameOf(given[0]) ?? nameOf(callee);
      // `names.join()` is about `names`, but `Math.round(seconds)` and `day.format(dueAt)` are about their arguments.
      const object = nameOf(callee.object);
      const isHelper = /^[A-Z]/.test(object ?? "") || nameOf(callee.property) === "format";
      return isHelper ? nameOf(given[0]) : object;
    }
    case "BinaryExpression":
    case "LogicalExpression":
      return nameOf(node.left) ?? nameOf(node.right);
    case "ConditionalExpression":
      return nameOf(node.consequent);
    case "AwaitExpression":
    case "UnaryExpression":
      return nameOf(node.argument);
    case "ChainExpression":
    case "TSAsExpression":
      return nameOf(node.expression);
    default:
      return undefined;
  }
}

function camelCase(name: string): string {
  return name.replaceAll(/_+(\w?)/g, (_gap, letter: string) => letter.toUpperCase());
}
