/** The part of yauzl that we use to read archives. It has no types of its own. */
declare module "yauzl" {
  interface Entry {
    readonly fileName: string;
    readonly uncompressedSize: number;
    readonly compressedSize: number;
    /** 0 is stored, 8 is deflated. */
    readonly compressionMethod: number;
    isEncrypted(): boolean;
  }
  interface ZipFile {
    eachEntry(): AsyncIterable<Entry>;
    openReadStreamPromise(entry: Entry): Promise<import("node:stream").Readable>;
    readLocalFileHeaderPromise(
      entry: Entry,
      options: { readonly minimal: true },
    ): Promise<{ readonly fileDataStart: number }>;
  }
  const yauzl: {
    fromFdPromise(descriptor: number): Promise<ZipFile>;
    fromBufferPromise(zip: Buffer, options: { readonly lazyEntries: true }): Promise<ZipFile>;
  };
  export default yauzl;
}
