/** Reads the XML of SAML. It comes from anyone, so its size is limited before a parser sees it. */
import type { Element } from "@xmldom/xmldom";
import { ProviderFailure } from "./port.ts";

export const namespaces = {
  assertion: "urn:oasis:names:tc:SAML:2.0:assertion",
  metadata: "urn:oasis:names:tc:SAML:2.0:metadata",
  signature: "http://www.w3.org/2000/09/xmldsig#",
} as const;

/** Enough for 700 groups. Checking a signature takes long for many nodes. */
const tagsMax = 1_600;
const attributesMax = 4_000;

/** The root element. Refuses a document type, whose entities could expand without end or read files. */
export async function parseXml(xml: string): Promise<Element> {
  if (/<!(DOCTYPE|ENTITY)/i.test(xml))
    throw new ProviderFailure("invalid", "The XML must not have a DOCTYPE.");
  if (xml.split("<").length > tagsMax || xml.split("=").length > attributesMax)
    throw new ProviderFailure("invalid", "The XML has too many elements. Send fewer attributes or groups.");
  const { DOMParser, onErrorStopParsing } = await import("@xmldom/xmldom");
  const parser = new DOMParser({ onError: onErrorStopParsing });
  const root = parser.parseFromString(xml.trim(), "text/xml").documentElement;
  if (root === null) throw new ProviderFailure("invalid", "This isn't XML.");
  return root;
}

/** The elements at this path of local names, each a child of the one before. */
export function elementsAt(parent: Element, namespace: string, ...path: readonly string[]): Element[] {
  return path.reduce(
    (found, name) =>
      found.flatMap((element) =>
        [...element.getElementsByTagNameNS(namespace, name)].filter((each) => each.parentNode === element),
      ),
    [parent],
  );
}

/** All of an element's text, also what follows a comment. */
export function contentOf(element: Element | undefined): string {
  return element?.textContent?.trim() ?? "";
}
