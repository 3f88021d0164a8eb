/** Fields that the transport adds for files. Operations don't have them in their schemas. */
import type { Absence, FieldType, WireField, WireMessage } from "./wire-model.ts";
import { snakeCase } from "./wire-model.ts";

/** Fields at the start of an upload, in addition to the operation's input. `uploadId` is the operation's own field. */
export function uploadFields(start: WireMessage): WireField[] {
  const uploadId = start.fields.findIndex(({ jsonName }) => jsonName === "uploadId");
  if (uploadId >= 0) start.fields.splice(uploadId, 1);
  return [
    field(
      "uploadId",
      "The id of one of your finished uploads, instead of the file's contents.",
      "string",
      "left out",
    ),
    field("fileName", "The file's name. Required unless you send `upload_id`.", "string", "left out"),
    field(
      "bytesExpected",
      "The size of the file, if known. A file that is too large is then rejected immediately.",
      "int64",
      "left out",
    ),
    field(
      "sha256",
      "The SHA-256 hash of the file in lowercase hexadecimal, if known. If it differs, the file is rejected.",
      "string",
      "left out",
    ),
  ];
}

/** Fields in a request for a file. */
export function resumeFields(): WireField[] {
  return [
    field("offset", "The first byte to return, to continue an interrupted download.", "int64", "left out"),
  ];
}

/** Fields in a request for a response with files. */
export function readWithFilesFields(): WireField[] {
  return [
    field(
      "withoutFiles",
      "Set to true to get only the response, without the contents of its files.",
      "bool",
      "left out",
    ),
  ];
}

/** Fields that identify the file a chunk belongs to. */
export function answerChunkFields(): WireField[] {
  return [
    field(
      "key",
      "The file's key in the response. For submissions, this is the student's id.",
      "string",
      "never",
    ),
    field("path", "The file's path in the response, with dots: `submissions.<id>.file`.", "string", "never"),
    field("sha256", "The SHA-256 hash of the whole file.", "string", "never"),
    field("offset", "The position of the first byte in the file.", "int64", "never"),
    field("data", "The contents.", "bytes", "never"),
    field("last", "True in the last chunk of this file.", "bool", "never"),
  ];
}

/** A chunk of the only file in a stream. */
export function chunkField(oneof: string): WireField {
  return {
    ...field("chunk", "The next part of the file, at most 1 MiB.", "bytes", "left out"),
    oneof,
  };
}

export function messageField(
  jsonName: string,
  comment: string,
  message: WireMessage,
  oneof: string,
): WireField {
  const type: FieldType = { shape: "one", of: { kind: "message", message } };
  return { ...field(jsonName, comment, "string", "left out"), type, oneof };
}

function field(
  jsonName: string,
  comment: string,
  kind: "string" | "int64" | "bytes" | "bool",
  absence: Absence,
): WireField {
  const type: FieldType = { shape: "one", of: { kind } };
  return {
    jsonName,
    name: snakeCase(jsonName),
    comment,
    type,
    absence,
    clearedBy: null,
    wrapped: false,
    oneof: null,
  };
}
