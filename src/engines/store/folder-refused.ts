/** Thrown for a data folder or database that must not be opened: it is newer, in use or damaged. */

/** Nothing was changed. The message is a full sentence that tells the admin what to do. */
export class DataFolderRefused extends Error {
  override readonly name = "DataFolderRefused";
}
