/** The complete gRPC contract: model, numbers, files and linked descriptors. */
import type { FileRegistry } from "@bufbuild/protobuf";
import type { Registry } from "#kernel/run/registry.ts";
import { linkFiles, type ProtoFile, protoFilesOf } from "./descriptors.ts";
import { assignFieldNumbers, type FieldNumbers } from "./field-numbers.ts";
import { printProto } from "./print-proto.ts";
import { deriveContract } from "./schema-to-proto.ts";
import { standardFiles } from "./standard-protos.ts";
import type { WireContract } from "./wire-model.ts";

export interface GrpcContract {
  readonly wire: WireContract;
  readonly numbers: FieldNumbers;
  readonly files: readonly ProtoFile[];
  readonly linked: FileRegistry;
}

/** Builds the contract of `registry`. New fields get the next free numbers. */
export function buildContract(registry: Registry, known: FieldNumbers): GrpcContract {
  const wire = deriveContract(registry);
  const numbers = assignFieldNumbers(wire, known);
  const files = [...protoFilesOf(wire, numbers), ...standardFiles];
  return { wire, numbers, files, linked: linkFiles(files.map(({ descriptor }) => descriptor)) };
}

const ownOpening =
  "Part of Lyceum's gRPC API. Written by `npm run write` from the operations of the registry.\nDon't edit this file. Change the operation's schema instead.";
const standardOpening =
  "A standard gRPC protocol, limited to the parts that Lyceum supports.\nWritten by `npm run write`. Don't edit this file.";

/** All generated files in `proto/`, by path. */
export function generatedFiles(contract: GrpcContract): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  texts.set("field-numbers.json", `${JSON.stringify(contract.numbers, null, 2)}\n`);
  for (const file of contract.files) {
    const { name } = file.descriptor;
    texts.set(name, printProto(file, name.startsWith("lyceum/") ? ownOpening : standardOpening));
  }
  return texts;
}
