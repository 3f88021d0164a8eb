/**
 * The receipt of a submission: a short text signed by the school. It proves what was submitted and when, and can't be
 * forged.
 */

/** Signs a text with a key that never leaves the school. Equal texts get equal signatures. */
export type Sign = (text: string) => string;

export interface ReceiptFacts {
  readonly submissionId: string;
  readonly assignmentId: string;
  readonly assignmentTitle: string;
  readonly attempt: number;
  readonly submittedBy: string;
  readonly receivedAt: number;
  readonly late: boolean;
  readonly files: readonly {
    readonly fileName: string;
    readonly bytes: number;
    readonly sha256: string;
  }[];
  readonly text: { readonly bytes: number; readonly sha256: string } | null;
}

const firstLine = "Lyceum receipt 1";
const signatureLine = /^Signature: ([\w-]+)$/;

/** The receipt, with its signature in the last line. */
export function writeReceipt(facts: ReceiptFacts, sign: Sign): string {
  const lines = [
    firstLine,
    `Assignment: ${facts.assignmentTitle} (${facts.assignmentId})`,
    `Submission: ${facts.submissionId}`,
    `Attempt: ${facts.attempt}`,
    `Submitted by: ${facts.submittedBy}`,
    `Received: ${new Date(facts.receivedAt).toISOString()}`,
    `Late: ${facts.late ? "yes" : "no"}`,
    ...facts.files.map(
      ({ fileName, bytes, sha256 }) => `File: sha256 ${sha256}, ${bytes} bytes, ${fileName}`,
    ),
    ...(facts.text === null ? [] : [`Text: sha256 ${facts.text.sha256}, ${facts.text.bytes} bytes`]),
  ];
  const body = lines.join("\n");
  return `${body}\nSignature: ${sign(body)}\n`;
}

export interface GenuineReceipt {
  readonly submissionId: string;
  readonly attempt: number;
  readonly receivedAt: number;
}

/** What a receipt says, or null if the school didn't issue it in these words. */
export function readReceipt(text: string, sign: Sign): GenuineReceipt | null {
  // Mail programs and editors change line endings, but nothing else.
  const lines = text.replaceAll("\r\n", "\n").trim().split("\n");
  const signature = signatureLine.exec(lines.at(-1) ?? "")?.[1];
  const body = lines.slice(0, -1);
  if (signature === undefined || body[0] !== firstLine) return null;
  if (!isSame(sign(body.join("\n")), signature)) return null;
  const value = (name: string) =>
    body.find((line) => line.startsWith(`${name}: `))?.slice(name.length + 2) ?? "";
  return {
    submissionId: value("Submission"),
    attempt: Number(value("Attempt")),
    receivedAt: Date.parse(value("Received")),
  };
}

/** Compares in constant time, so that the duration doesn't reveal how much of a guess was right. */
function isSame(one: string, other: string): boolean {
  let difference = one.length ^ other.length;
  for (let at = 0; at < one.length; at++) difference |= one.charCodeAt(at) ^ (other.charCodeAt(at) || 0);
  return difference === 0;
}
