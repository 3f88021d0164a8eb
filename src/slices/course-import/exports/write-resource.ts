/** Writes the file that describes each kind of item in a cartridge. */
import type { PortableItem, PortableKindName } from "#contributions/portable.ts";
import { escaped, fieldTags, tag, xmlDeclaration } from "#engines/xml/tags.ts";
import { writeQuiz } from "./write-quiz.ts";
import { fileBase, type Writing } from "./writing.ts";

interface Writer {
  /** The resource's type in the manifest. */
  readonly type: string;
  readonly fileName: string;
  write(item: PortableItem, identifier: string, writing: Writing): string;
}

const schemas = "http://www.imsglobal.org/xsd";
const htmlText = ({ text }: PortableItem, writing: Writing) =>
  tag("text", { texttype: "text/html" }, escaped(writing.html(text, fileBase)));

/** Modules, questions and whatever has a file aren't described by a file of their own. */
export const writers: Readonly<Partial<Record<PortableKindName, Writer>>> = {
  page: {
    type: "webcontent",
    fileName: "page.html",
    write: ({ title, text }, _, writing) =>
      `<!DOCTYPE html>\n${tag("html", {}, tag("head", {}, '<meta charset="utf-8"/>', fieldTags({ title })), tag("body", {}, writing.html(text, "..")))}\n`,
  },
  link: {
    type: "imswl_xmlv1p3",
    fileName: "link.xml",
    write: ({ title, settings }) =>
      xmlDeclaration +
      tag(
        "webLink",
        { xmlns: `${schemas}/imsccv1p3/imswl_v1p3` },
        fieldTags({ title }),
        tag("url", { href: String(settings.url) }),
      ),
  },
  discussion: {
    type: "imsdt_xmlv1p3",
    fileName: "topic.xml",
    write: (item, _, writing) =>
      xmlDeclaration +
      tag(
        "topic",
        { xmlns: `${schemas}/imsccv1p3/imsdt_v1p3` },
        fieldTags({ title: item.title }),
        htmlText(item, writing),
      ),
  },
  assignment: { type: "assignment_xmlv1p0", fileName: "assignment.xml", write: writeAssignment },
  quiz: { type: "imsqti_xmlv1p2/imscc_xmlv1p3/assessment", fileName: "quiz.xml", write: writeQuiz },
  tool_link: { type: "imsbasiclti_xmlv1p3", fileName: "tool.xml", write: writeToolLink },
};

function writeAssignment(item: PortableItem, identifier: string, writing: Writing): string {
  const { pointsMax, acceptsText, filesMax } = item.settings;
  const formats = [acceptsText === true && "html", filesMax !== 0 && "file"].map(
    (type) => type && tag("format", { type }),
  );
  const assignment = tag(
    "assignment",
    { xmlns: `${schemas}/imscc_extensions/assignment`, identifier },
    fieldTags({ title: item.title }),
    htmlText(item, writing),
    tag("gradable", { points_possible: Number(pointsMax) }, String(Number(pointsMax) > 0)),
    tag("submission_formats", {}, formats),
  );
  return xmlDeclaration + assignment;
}

function writeToolLink({ title, settings }: PortableItem): string {
  const properties = Object.entries(settings.custom ?? {}).map(([name, value]) =>
    tag("lticm:property", { name }, escaped(String(value))),
  );
  const link = tag(
    "cartridge_basiclti_link",
    {
      xmlns: `${schemas}/imslticc_v1p3`,
      "xmlns:blti": `${schemas}/imsbasiclti_v1p0`,
      "xmlns:lticm": `${schemas}/imslticm_v1p0`,
      "xmlns:lticp": `${schemas}/imslticp_v1p0`,
    },
    fieldTags({ "blti:title": title }),
    tag("blti:custom", {}, properties),
    fieldTags({ "blti:secure_launch_url": String(settings.url) }),
    tag("blti:vendor", {}, fieldTags({ "lticp:code": "unknown", "lticp:name": "unknown" })),
  );
  return xmlDeclaration + link;
}
