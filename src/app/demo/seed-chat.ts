/** A short chat in the first course, and a direct conversation between a student and her instructor. */
import type { JsonObject } from "#base/json.ts";
import type { PersonKey } from "./school.ts";
import type { DemoCalls } from "./seed-talk.ts";

export async function seedChat({ call, idOf }: DemoCalls, code: string, courseId: string): Promise<void> {
  if (code !== "SKY-101") return;
  const open = async (who: PersonKey, whose: JsonObject = {}) =>
    (await call<{ roomId: string }>(who, "chat.openRoom", { courseId, ...whose })).roomId;
  const post = (roomId: string, who: PersonKey, text: string, more: JsonObject = {}) =>
    call<{ messageId: string; seq: number }>(who, "chat.postMessage", { roomId, text, ...more });

  const general = await open("ines");
  await post(
    general,
    "ines",
    "Welcome. Use this room for quick things. Type @ to mention someone, or to ask the tutor.",
  );
  const { seq } = await post(
    general,
    "jonas",
    "The forecast says clear skies tonight. Who's in for the roof at 9?",
  );
  await post(general, "amina", "Me. I'll bring the tape measure.", { replyToSeq: seq });
  const { messageId } = await post(
    general,
    "lena",
    "My shadow at noon gave $\\theta \\approx 7.4$ degrees. So close!",
  );
  for (const who of ["jonas", "ines"] as const)
    await call(who, "chat.setReaction", { roomId: general, messageId, reaction: "celebrate", isSet: true });
  await post(general, "tomas", "Nice. Write down **where** you stood too. You'll need it for the report.");
  await call("ines", "chat.createRoom", { courseId, name: "Stargazing" });

  const direct = await open("amina", { personId: idOf("ines") });
  await post(direct, "amina", "Could I borrow the department's binoculars over the weekend?");
  await post(direct, "ines", "Of course. Pick them up after the lecture.");
}
