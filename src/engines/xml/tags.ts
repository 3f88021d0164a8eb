/** Writes XML and HTML. */

export type Attributes = Readonly<Record<string, string | number | boolean | undefined>>;
export type Content = string | false | readonly Content[];

/** For XML and HTML that we read, so that a hostile file can't fill the stack. */
export const depthMax = 100;

export const xmlDeclaration = `<?xml version="1.0" encoding="UTF-8"?>\n`;

/** Text for an element or attribute, without the characters that XML forbids. */
export function escaped(text: string): string {
  return text
    .replaceAll(/(?![\t\n\r])[\p{Cc}\uFFFE\uFFFF]/gu, "")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}

function joined(content: Content): string {
  return typeof content === "object" ? content.map(joined).filter(Boolean).join("\n") : content || "";
}

/** An element. Its content must be escaped already. Attributes without a value are left out. */
export function tag(name: string, attributes: Attributes = {}, ...content: Content[]): string {
  const written = Object.entries(attributes).map(([key, value]) =>
    value === undefined ? "" : ` ${key}="${escaped(String(value))}"`,
  );
  return `<${name}${written.join("")}>${joined(content)}</${name}>`;
}

/** An element for each field, with the value as its text. */
export function fieldTags(fields: Attributes): string[] {
  return Object.entries(fields).flatMap(([name, value]) =>
    value === undefined ? [] : tag(name, {}, escaped(String(value))),
  );
}
