/** The model files of a tutoring server, on both sides of the connection. It downloads them itself. */
import { type Client, Code, ConnectError, type ServiceImpl } from "@connectrpc/connect";
import { type ModelFile, ModelFileError, type ModelFiles } from "../../model-files/port.ts";
import type { ModelFilesService, ModelFile as SentFile } from "../../peer/generated/tutor.ts";

const timeoutMs = 5_000;

/** The tutoring server's side. */
export function modelFilesService(files: ModelFiles): ServiceImpl<typeof ModelFilesService> {
  const explained = (error: unknown): never => {
    throw error instanceof ModelFileError ? new ConnectError(error.message, Code.FailedPrecondition) : error;
  };
  return {
    async getMachine() {
      const machine = await files.machine();
      return { ...machine, folderFiles: [...machine.folderFiles] };
    },
    resolveFile: async (source) => ({ file: await files.resolve(source).catch(explained) }),
    async syncFiles({ wanted }) {
      const states = await files.sync(wanted).catch(explained);
      return { states: states.map((state) => ({ ...state, problem: state.problem ?? "" })) };
    },
    async putFile(requests) {
      const parts = requests[Symbol.asyncIterator]();
      async function* chunks() {
        for (let part = await parts.next(); !part.done; part = await parts.next()) yield part.value.chunk;
      }
      await files.put(plainFile((await parts.next()).value?.file), chunks()).catch(explained);
      return {};
    },
  };
}

/** The school's side. */
export function remoteFiles(
  client: Client<typeof ModelFilesService>,
  headers: Record<string, string>,
): ModelFiles {
  return {
    async machine() {
      const machine = await client.getMachine({}, { headers, timeoutMs }).catch(asFileError);
      return { ...machine, name: "Tutoring server" };
    },
    // The timeout is long because the server reads all of a file in its model folder to calculate the checksum.
    resolve: (source) =>
      client
        .resolveFile(source, { headers, timeoutMs: 300_000 })
        .then(({ file }) => plainFile(file), asFileError),
    async sync(wanted) {
      const { states } = await client
        .syncFiles({ wanted: [...wanted] }, { headers, timeoutMs })
        .catch(asFileError);
      return states.map((state) => ({ ...state, problem: state.problem || null }));
    },
    async put(file, chunks) {
      async function* parts() {
        yield { file };
        for await (const chunk of chunks) yield { chunk };
      }
      await client.putFile(parts(), { headers }).catch(asFileError);
    },
  };
}

function plainFile(file: SentFile | undefined): ModelFile {
  if (file === undefined) throw new ModelFileError("The message names no file.");
  const { repository, fileName, revision, sha256, bytes } = file;
  return { repository, fileName, revision, sha256, bytes };
}

function asFileError(error: unknown): never {
  const { code, rawMessage } = ConnectError.from(error);
  if (code === Code.FailedPrecondition) throw new ModelFileError(rawMessage);
  throw new ModelFileError(
    code === Code.Unimplemented
      ? "The tutoring server is too old to download models. Update it."
      : "The tutoring server can't be reached. Check tutor-url and tutor-token.",
  );
}
