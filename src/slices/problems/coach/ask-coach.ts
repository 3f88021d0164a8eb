/** The web app coaches in the tutor's chat. `askCoach` is its check of steps alone, for programs, and stores no work. */

import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { minuteMs } from "#base/time-units.ts";
import { isHelp } from "#contributions/coaching.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { personOf, systemOnly } from "#kernel/declare/policy.ts";
import { logDisclosures } from "#slices/consent/api.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { modelCommands, modelOffer, modelsFor, offerNeedsConsent } from "#slices/language-models/api.ts";
import { countQuestion, rulesRefusals, tutorRules } from "#slices/tutor/api.ts";
import { worksInCourse } from "../policy.ts";
import { partIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { problemFields } from "../work/get-problem.ts";
import { Verdict } from "./coach.ts";
import { coachedParts, noteHelp } from "./coached-parts.ts";
import { coachTrial } from "./trial.ts";

const workLengthMax = 4_000;
/** A page of handwriting at 1,600 pixels. */
const photoLengthMax = 800_000;

export const getCoach = operation({
  name: "problems.getCoach",
  summary: "Shows whether a coach can look at your work on problems, and whether it can get photos.",
  kind: "read",
  underView: "closed",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    isAvailable: z.boolean(),
    host: z
      .string()
      .nullable()
      .meta({ description: "Where your work is sent. Null if it stays in the school." }),
    photos: z.enum(["yes", "needs_consent", "no"]).meta({
      id: "CoachPhotos",
      description: "Give consent with `consent.setChoice`, for `hosted_photos`.",
    }),
    needsConsent: z.boolean().meta({ description: "Whether it only lacks your consent to `hosted_models`." }),
  }),
  policy: worksInCourse,
  prepare: async ({ defaultModel }) => defaultModel,
  async handle({ input: { courseId }, db, actor, now, slices, facts: defaultModel }) {
    const use = { personId: personOf(actor).personId, courseId, ability: coachTrial.trial.ability };
    const asked = { ...use, defaultModel, now: exactTime(now) };
    const offer = await modelOffer(db, asked);
    const needsConsent = offer === null && (await offerNeedsConsent(db, asked));
    const none = { isAvailable: false, host: null, photos: "no", needsConsent: false } as const;
    if (offer === null && !needsConsent) return none;
    if ((await tutorRules({ database: db, actor, now, slices }, courseId)).closed !== null) return none;
    return offer === null ? { ...none, needsConsent } : { isAvailable: true, ...offer, needsConsent };
  },
});

/** A right answer after coaching earns less. */
export const noteCoaching = operation({
  name: "problems.noteCoaching",
  summary: "Records that a student got help with a part of a problem. Only for Lyceum itself.",
  kind: "command",
  isPrivate: true,
  input: z.strictObject({ ...problemFields, partId: partIdField, personId: personField("the student") }),
  output: z.object({}),
  policy: systemOnly,
  async handle(context) {
    context.skipAudit();
    await noteHelp(context, context.input);
    return {};
  },
});

const work = z.string().max(workLengthMax);

export const askCoach = operation({
  name: "problems.askCoach",
  summary: "Has the coach read your work on a part of a problem, and ask about the first wrong step.",
  kind: "stream",
  deadlineMs: 3 * minuteMs,
  input: z.strictObject({
    ...problemFields,
    partId: partIdField,
    work: work.default("").meta({ description: "Your steps, as text." }),
    photo: z.base64().max(photoLengthMax).optional().meta({ description: "Your steps, as a JPEG image." }),
    earlier: z
      .array(z.strictObject({ work, reply: z.string().max(1_000) }))
      .max(6)
      .default([])
      .meta({ description: "Oldest first." }),
  }),
  chunks: {
    coaching: z.object({
      verdict: Verdict,
      step: z.string().meta({ description: "The first wrong step." }),
      reply: z.string().meta({
        description: "Markdown. Empty if the work is right or missing, and if it repeated the solution.",
      }),
    }),
  },
  policy: worksInCourse,
  commands: [...modelCommands, logDisclosures, noteCoaching],
  refusals: { ...rulesRefusals, no_coach: "failed_precondition", photo_not_allowed: "failed_precondition" },
  async *handle(context) {
    const { input, actor, now, services, signal } = context;
    const { courseId, problemId, partId, photo } = input;
    const { personId } = personOf(actor);
    countQuestion(context, "coach");
    if (input.work.trim() === "" && photo === undefined)
      throw invalidField("work", "Write down your steps so far, or add a photo of them.");
    if (photo?.startsWith("/9j/") === false) throw invalidField("photo", "The photo must be a JPEG image.");
    const part = await context.read(async (db) => {
      const asking = { database: db, actor, now, slices: services.slices };
      const { closed } = await tutorRules(asking, courseId);
      if (closed !== null) throw closed;
      return (await coachedParts(asking, input)).find((each) => each.partId === partId);
    });
    if (part === undefined)
      throw new Refusal("no_coach", "The coach needs your instructor's solution, and this part has none.");
    // The coach uses the purpose `tutor`, because its requests are as private as the tutor's.
    const models = await modelsFor(context, {
      personId,
      courseId,
      purpose: "tutor",
      ability: coachTrial.trial.ability,
    });
    if (models.chat === null)
      throw new Refusal(
        "no_coach",
        models.consentNote ??
          "The coach isn't available right now. You can still take a hint or reveal the solution.",
      );
    const chat = photo === undefined ? models.chat : await models.withPhotos();
    if (chat === null)
      throw new Refusal("photo_not_allowed", "The coach can't get your photo. Type your steps instead.");
    const image = photo === undefined ? undefined : { mediaType: "image/jpeg", base64: photo };
    const request = { ...input, chat, photo: image, blobs: services.blobs, signal };
    const coaching = await part.check(request).catch((error: unknown) => {
      throw error instanceof ModelFailure
        ? new Refusal("no_coach", "The coach couldn't answer. Try again in a moment.")
        : error;
    });
    if (isHelp(coaching)) await context.command(noteCoaching, { courseId, problemId, partId, personId });
    yield { coaching };
  },
});
