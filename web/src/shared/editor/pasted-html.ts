/** Rewrites HTML from Word, Google Docs and web pages into the plain elements that the schema reads. */

export interface PastedHtml {
  readonly html: string;
  /** Images that came with the HTML, and can be uploaded. */
  readonly files: readonly File[];
  /** Whether it had images that are stored elsewhere. We never load those. */
  readonly hasLinkedImages: boolean;
}

const spanMax = 20;

export function cleanPastedHtml(html: string): PastedHtml {
  // Our content security policy blocks styles, even in a document that is never shown.
  const renamed = html.replaceAll(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/\sstyle=/i, " data-style="));
  // Such a document runs no scripts and loads nothing.
  const { body } = new DOMParser().parseFromString(renamed, "text/html");
  const all = (selector: string) => [...body.querySelectorAll<HTMLElement>(selector)];
  for (const math of all("math")) restoreFormula(math);
  for (const unseen of all("script, style, template, iframe, svg, select, textarea, .katex-html"))
    unseen.remove();
  for (const item of all("[data-style*='mso-list']:is(p, h1, h2, h3)")) restoreListItem(item);
  for (const styled of all("[data-style]")) restoreFormatting(styled);
  for (const title of all("p.MsoTitle")) title.replaceWith(element("h1", title.childNodes));
  for (const script of all("sup, sub")) restoreScript(script);
  for (const cell of all("td, th")) flattenCell(cell);
  const images = all("img");
  const files = images.flatMap((image) => embeddedFile(image.getAttribute("src") ?? "") ?? []);
  for (const image of images) image.remove();
  // Word makes space with empty paragraphs.
  for (const empty of all("p.MsoNormal")) if (empty.textContent.trim() === "") empty.remove();
  return { html: body.innerHTML, files, hasLinkedImages: files.length < images.length };
}

const inert = document.implementation.createHTMLDocument();

function element(name: string, children: Iterable<Node | string> = []): HTMLElement {
  const made = inert.createElement(name);
  made.append(...children);
  return made;
}

function formula(tex: string, isBlock = false): HTMLElement {
  const made = element("span", [tex]);
  made.dataset.formula = isBlock ? "block" : "inline";
  return made;
}

/** Wikipedia and KaTeX include the TeX of their formulas. */
function restoreFormula(math: Element): void {
  const tex = math.querySelector("annotation[encoding='application/x-tex']")?.textContent;
  if (tex) math.replaceWith(formula(tex, math.getAttribute("display") === "block"));
}

/** Markdown has no superscripts, and 10² must not become 102. */
function restoreScript(script: HTMLElement): void {
  const text = script.textContent.trim();
  if (/^[\w+−-]{1,12}$/.test(text) && !/^(st|nd|rd|th)$/.test(text))
    script.replaceWith(formula(`{}${script.tagName === "SUP" ? "^" : "_"}{${text}}`));
}

/** Word's lists are paragraphs with a level in their style, and their bullet or number as text. */
function restoreListItem(paragraph: HTMLElement): void {
  const level = Number(/mso-list:\s*l\d+ level(\d)/.exec(paragraph.dataset.style ?? "")?.[1] ?? 0);
  const marker = paragraph.querySelector("[data-style*='mso-list'][data-style*='Ignore']");
  // A numbered heading stays a heading.
  if (level === 0 || paragraph.tagName !== "P") return;
  const label = marker?.textContent.trim() ?? "";
  const kind = /^\(?\w+[.)]/.test(label) ? "OL" : "UL";
  marker?.remove();

  let list = paragraph.previousElementSibling;
  let parent: Element | null = null;
  for (let depth = 1; depth < level && list?.matches("ul, ol"); depth++) {
    parent = list.lastElementChild;
    list = parent?.lastElementChild ?? null;
  }
  if (list?.tagName !== kind) {
    list = element(kind);
    list.setAttribute("start", /^\d+/.exec(label)?.[0] ?? "1");
    if (parent === null) paragraph.before(list);
    else parent.append(list);
  }
  list.append(element("li", [element("p", paragraph.childNodes)]));
  paragraph.remove();
}

const formattingStyles = [
  [/(?<![\w-])font-weight:\s*(bold|[6-9]00)/, "strong"],
  [/(?<![\w-])font-style:\s*italic/, "em"],
  [/text-decoration[\w-]*:[^;]*line-through/, "del"],
  [/(?<![\w-])font-family:\s*["']?(Consolas|Courier|Menlo|monospace)/i, "code"],
] as const;

function restoreFormatting(styled: HTMLElement): void {
  const { style = "" } = styled.dataset;
  // Hidden text would become visible.
  if (/display:\s*none|visibility:\s*hidden/.test(style) && !styled.querySelector("[data-formula]"))
    styled.remove();
  // Google Docs wraps everything in such an element.
  else if (styled.tagName === "B" && /(?<![\w-])font-weight:\s*normal/.test(style))
    styled.replaceWith(...styled.childNodes);
  else if (styled.tagName === "SPAN")
    for (const [pattern, name] of formattingStyles)
      if (pattern.test(style)) styled.append(element(name, styled.childNodes));
}

/** A cell in Markdown is one line of text. */
function flattenCell(cell: HTMLElement): void {
  for (const block of cell.querySelectorAll(
    "p, div, br, hr, pre, blockquote, ul, ol, li, h1, h2, h3, h4, h5, h6, table, thead, tbody, tr, td, th",
  ))
    block.replaceWith(...block.childNodes, " ");
  // One cell that spans millions would freeze the page.
  for (const name of ["colspan", "rowspan"]) {
    const span = Number.parseInt(cell.getAttribute(name) ?? "", 10) || 1;
    cell.setAttribute(name, String(Math.max(1, Math.min(span, spanMax))));
  }
}

function embeddedFile(address: string): File | null {
  const [start, kind] = /^data:image\/(png|jpeg|gif|webp);base64,/.exec(address) ?? [];
  if (start === undefined) return null;
  try {
    const bytes = Uint8Array.from(atob(address.slice(start.length)), (byte) => byte.charCodeAt(0));
    return new File([bytes], `image.${kind}`, { type: `image/${kind}` });
  } catch {
    // It isn't valid Base64.
    return null;
  }
}
