/** A minor with a guardian, a student who stays out of the directory, and requests to correct a record. */
import { dayMs } from "#base/time-units.ts";
import { people } from "../school.ts";
import type { DemoHistory } from "./seed-history.ts";

/** Mira's younger sister. She is new at the school, so she has no courses yet. */
const nia = { name: "Nia Osei", email: "nia@lindenfeld.example" };

export async function seedPrivacy({ caller, courseId, now }: DemoHistory): Promise<void> {
  const { rowan, ines, mira, jonas, kofi } = people;
  const dayIn = (days: number) => new Date(now + days * dayMs).toISOString().slice(0, 10);
  await caller.addPerson(rowan.email, nia);
  await caller.signIn(kofi.email);
  const minor = { personId: caller.idOf(nia.email) };
  await caller.call(rowan.email, "consent.setGuardians", {
    ...minor,
    adultOn: dayIn(900),
    guardianIds: [caller.idOf(kofi.email)],
  });
  for (const purpose of ["language_models", "personalization"])
    await caller.call(kofi.email, "consent.setChoice", { ...minor, purpose, isGiven: true });

  await caller.call(jonas.email, "consent.setChoice", { purpose: "directory", isGiven: false });
  await caller.call(mira.email, "consent.setChoice", { purpose: "research", isGiven: true });
  await caller.call(ines.email, "consent.recordDisclosure", {
    personId: caller.idOf(mira.email),
    courseId,
    recipient: "Lindenfeld Observatory",
    records: "Reference letter with this term's grades",
    reason: "Application for the summer program",
    basis: "consent",
    day: dayIn(-12),
  });

  await seedCorrections(caller);
}

async function seedCorrections(caller: DemoHistory["caller"]): Promise<void> {
  const { rowan, mira, jonas } = people;
  // Correction requests belong to no course, so they survive an interrupted start. Don't add them twice.
  const { items } = await caller.call<{ items: unknown[] }>(mira.email, "consent.listCorrections", {});
  if (items.length > 0) return;
  const { correctionId } = await caller.call<{ correctionId: string }>(
    mira.email,
    "consent.requestCorrection",
    {
      record: "Late mark on my first quiz",
      reason: "I finished on time, but the library's Wi-Fi was down.",
    },
  );
  await caller.call(rowan.email, "consent.answerCorrection", {
    correctionId,
    isCorrected: false,
    answer:
      "The record shows when the quiz arrived, and that time is right. Your instructor can waive the penalty.",
  });
  await caller.call(jonas.email, "consent.requestCorrection", {
    record: "My name",
    reason: "My full name is Jonas Weber-Lind. Please use it on my records.",
  });
}
