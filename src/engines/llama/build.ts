/** Which build of llama.cpp to load. For Apple silicon, the only one that is published uses Metal. */
export function gpuOf({ platform, arch }: Pick<NodeJS.Process, "platform" | "arch">): "metal" | false {
  return platform === "darwin" && arch === "arm64" ? "metal" : false;
}
