/** A skill, and a student who has turned personalization off, in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";
import { updateSkillsNow } from "#slices/skills/api.ts";

/** Fills every table of skills, and returns an input for each operation. */
export async function skillInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  { courseId, materialId }: { readonly courseId: string; readonly materialId: string },
): Promise<Record<string, JsonObject>> {
  const createSkill = { courseId, title: "Cells" };
  const { skillId } = await kernel.must<{ skillId: string }>(
    instructor.token,
    "skills.createSkill",
    createSkill,
  );
  await kernel.must(student.token, "consent.setChoice", { purpose: "personalization", isGiven: false });
  const setMaterialRole = { courseId, materialId, isOrganizational: false };
  await kernel.must(instructor.token, "skills.setMaterialRole", setMaterialRole);
  await updateSkillsNow(kernel.kernel, courseId);
  return {
    createSkill,
    getSkillMap: { courseId },
    listMaterialRoles: { courseId },
    setMaterialRole,
    updateSkill: { skillId, version: 1, title: "The cell", prerequisiteIds: [], materialIds: [] },
    setSkillRemoved: { skillId, isRemoved: true },
    mergeSkill: { skillId, intoId: "any" },
    splitSkill: { skillId, sectionId: "any" },
    listSkillTasks: { courseId },
    setTaskSkill: { courseId, taskId: "any", skillId },
    getMastery: { courseId, studentId: student.id },
    explainMastery: { courseId, skillId, studentId: student.id },
  };
}
