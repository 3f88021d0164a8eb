import type { Kernel } from "#kernel/kernel.ts";

/** Whether the school has an admin. */
export async function isSetUp(kernel: Kernel): Promise<boolean> {
  const { output } = await kernel.callAs({ kind: "system", name: "serve" }, "identity.getSchool", {});
  return (output as { isSetUp: boolean }).isSetUp;
}
