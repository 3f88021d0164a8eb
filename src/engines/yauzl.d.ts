/** The part of yauzl that we use to read archives. It has no types of its own. */
declare module "yauzl" {
  export interface Entry {
    readonly fileName: string;
    readonly fileNameRaw: Buffer;
    readonly extraFields: readonly unknown[];
    readonly uncompressedSize: number;
    readonly compressedSize: number;
    readonly externalFileAttributes: number;
    /** 0 is stored, 8 is deflated. */
    readonly compressionMethod: number;
    isEncrypted(): boolean;
  }
  export interface ZipFile {
    readonly entryCount: number;
    eachEntry(): AsyncIterable<Entry>;
    openReadStreamPromise(entry: Entry): Promise<import("node:stream").Readable>;
    readLocalFileHeaderPromise(
      entry: Entry,
      options: { readonly minimal: true },
    ): Promise<{ readonly fileDataStart: number }>;
  }
  const yauzl: {
    getFileNameLowLevel(
      flags: number,
      name: Buffer,
      extraFields: Entry["extraFields"],
      isStrict: boolean,
    ): string;
    fromFdPromise(descriptor: number): Promise<ZipFile>;
    fromBufferPromise(zip: Buffer, options: { readonly lazyEntries: true }): Promise<ZipFile>;
  };
  export default yauzl;
}
