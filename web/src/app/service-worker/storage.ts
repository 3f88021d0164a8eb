/** The caches and addresses that pages and the service worker share. The names are stored on devices, so keep them. */

export const cacheNames = {
  /** The app's code, and its HTML at `shellPath`. */
  app: "lyceum-app",
  /** Answers to reads. */
  reads: "lyceum-reads",
  /** Files, below `savedFilesPath`. */
  files: "lyceum-files",
  /** Files that another app has shared, until people choose an assignment for them. */
  shared: "lyceum-shared",
} as const;

export const shellPath = "/";
/** Followed by a file's hash. Only the service worker answers here. */
export const savedFilesPath = "/saved-files/";
/** Other apps post files here (`share_target` in the manifest), and it's the page that asks what they are for. */
export const sharePath = "/share";
