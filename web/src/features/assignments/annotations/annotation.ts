/** The types of annotations, which people know as notes, and the papers that they are on. */
import { useQuery } from "@tanstack/react-query";
import { textTypeOf } from "../../../../../src/shared/text/text-kinds.ts";
import { read } from "../../../client/client.ts";
import type { ReadOutput, SubmittedWork } from "../../../client/contract.ts";
import { atNode } from "../../../client/nodes.ts";
import { kindOf } from "../../../shared/files/file-kind.ts";

export type Annotation = ReadOutput<"assignments.listAnnotations">["annotations"][number];
export type Shape = Annotation["shape"];
export type Point = readonly [x: number, y: number];

/** What notes belong to: a submission for graders, or a peer review for its reviewer. */
export type Target = { readonly submissionId: string } | { readonly reviewId: string };

export const idOfTarget = (target: Target) => ("reviewId" in target ? target.reviewId : target.submissionId);

/** An annotation with its number on the paper, starting at 1. */
export interface NumberedAnnotation extends Annotation {
  readonly number: number;
}

/** A submitted text, or a submitted file with its place in the attempt. */
export type Paper = { readonly attempt: number; readonly sha256: string } & (
  | { readonly text: string }
  | { readonly file: SubmittedWork["files"][number]; readonly place: number }
);

/** Whether a paper is read as code: a ZIP file, or a text file that isn't prose. */
export function isCode(paper: Paper): boolean {
  if ("text" in paper) return false;
  const { mediaType, fileName } = paper.file;
  const type = textTypeOf(mediaType, fileName);
  if (type === null) return kindOf(paper.file) === "archive";
  return type !== "text/markdown" && type !== "text/vtt" && !/\.txt$/i.test(fileName);
}

/** A new link to a submitted file. */
export async function urlOfFile(target: Target, attempt: number, place: number): Promise<string> {
  const { url } =
    "reviewId" in target
      ? await read("reviews.downloadReviewedFile", { reviewId: target.reviewId, place })
      : await read("assignments.downloadSubmission", { submissionId: target.submissionId, attempt, place });
  return atNode(url);
}

type Attempt = Pick<SubmittedWork, "attempt" | "text" | "files">;

/** The text and files of each attempt. Undefined for a moment, while the texts are hashed. */
export function usePapers(attempts: readonly Attempt[]): readonly Paper[] | undefined {
  const contents = attempts.map(({ attempt, text, files }) => ({ attempt, text, files }));
  return useQuery({
    queryKey: ["papers", contents],
    staleTime: Number.POSITIVE_INFINITY,
    queryFn: async () => (await Promise.all(contents.map(listPapers))).flat(),
  }).data;
}

async function listPapers({ attempt, text, files }: Attempt): Promise<Paper[]> {
  const papers = files.map((file, at) => ({ attempt, sha256: file.sha256, file, place: at + 1 }));
  if (text === null) return papers;
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text)));
  const sha256 = Array.from(hash, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return [{ attempt, sha256, text }, ...papers];
}

/** Numbers the annotations of one paper by page, and on each page in the order in which they were made. */
export function numberAnnotations(all: readonly Annotation[], sha256: string): NumberedAnnotation[] {
  return all
    .filter((each) => each.sha256 === sha256)
    .toSorted((one, other) => one.shape.page - other.shape.page)
    .map((each, at) => ({ ...each, number: at + 1 }));
}

/** Splits a list into pairs: coordinates into points, or corners into rectangles. */
export function pairs<Value>(values: readonly Value[]): (readonly [Value, Value])[] {
  return values.flatMap((value, at) => {
    const next = values[at + 1];
    return at % 2 === 0 && next !== undefined ? [[value, next] as const] : [];
  });
}
