/** For pages that everyone opens. Only admins load the hint's code. */
import { useMe } from "../frame/me.ts";
import { lazyPart } from "../lazy-part.ts";

const ModelHint = lazyPart(async () => (await import("./model-hint.tsx")).ModelHint);

export function AdminModelHint() {
  return useMe().roles.includes("admin") && <ModelHint />;
}
