/** Finds the parts of a package in its manifest: SCORM 1.2 Content Aggregation Model §2.3, and SCORM 2004 CAM §3.4. */
import { excerpt, parseXml, Unconvertible, type Xml } from "#slices/items/formats/api.ts";
import { type Part, partsMax, type Standard } from "../schema.ts";

export interface Manifest {
  readonly standard: Standard;
  readonly parts: readonly Part[];
  readonly notes: readonly string[];
}

/** `has` says whether the package has a file. Throws `Unconvertible` if nothing in it can be opened. */
export function readManifest(text: string, has: (path: string) => boolean): Manifest {
  // The parser leaves out attributes that start with `xml:`.
  const manifest = parseXml(text.replaceAll("xml:base=", "base="));
  const organizations = manifest.all("organization");
  const chosen = manifest.child("organizations")?.attribute("default");
  const organization =
    organizations.find((each) => each.attribute("identifier") === chosen) ?? organizations[0];
  const resources = new Map(manifest.all("resource").map((each) => [each.attribute("identifier"), each]));
  const base = (manifest.attribute("base") ?? "") + (manifest.child("resources")?.attribute("base") ?? "");
  const notes: string[] = [];

  function partsIn(item: Xml): Part[] {
    const title = excerpt(item.value("title") ?? "", 200);
    const resource = resources.get(item.attribute("identifierref") ?? "");
    const href = resource?.attribute("href");
    const inner = item.children("item").flatMap(partsIn);
    if (resource === undefined || !href) return inner;
    const address = addressIn(
      base + (resource.attribute("base") ?? "") + href,
      item.attribute("parameters") ?? "",
    );
    if (address === null || !has(address.replace(/[?#].*/s, ""))) {
      notes.push(`The part "${title}" is left out, because the package doesn't have ${excerpt(href)}.`);
      return inner;
    }
    const type = resource.attribute("adlcp:scormtype") ?? resource.attribute("adlcp:scormType");
    const launchData = (item.value("datafromlms") ?? item.value("dataFromLMS") ?? "").slice(0, 4_096);
    return [
      {
        title,
        address,
        isSco: type?.toLowerCase() !== "asset",
        launchData,
        passingScore: passingScoreOf(item),
      },
      ...inner,
    ];
  }

  const parts = organization === undefined ? [] : partsIn(organization);
  if (parts.length === 0)
    throw new Unconvertible(notes[0] ?? "The manifest of this SCORM package names nothing to open.");
  if (parts.length > partsMax) throw new Unconvertible(`A SCORM package can have at most ${partsMax} parts.`);
  if (parts.length > 1 && manifest.all("sequencingRules", "prerequisites").length > 0)
    notes.push("Its rules for the order of its parts are ignored. Students can open any part.");
  const version = manifest.child("metadata")?.value("schemaversion") ?? "";
  const is2004 = /2004|1\.3/.test(version) || (version !== "1.2" && text.includes("adlcp_v1p3"));
  return { standard: is2004 ? "scorm_2004" : "scorm_12", parts, notes: notes.slice(0, 10) };
}

/** The address relative to the package's root, or null if it leads out of the package. */
function addressIn(href: string, parameters: string): string | null {
  const root = "https://package.invalid/root/";
  const url = URL.parse(href, root);
  if (url === null || !url.href.startsWith(root)) return null;
  const query = parameters.replace(/^[?&]+/, "");
  if (query.startsWith("#")) url.hash ||= query;
  else if (query !== "") url.search += (url.search === "" ? "" : "&") + query;
  return url.href.length > 2_000 ? null : url.href.slice(root.length);
}

function passingScoreOf(item: Xml): number | null {
  const objective = item.child("sequencing")?.all("primaryObjective")[0];
  const measure =
    objective?.attribute("satisfiedByMeasure") === "true"
      ? objective.value("minNormalizedMeasure")
      : undefined;
  const share = measure === undefined ? Number(item.value("masteryscore")) / 100 : Number(measure);
  return share > 0 && share <= 1 ? share : null;
}
