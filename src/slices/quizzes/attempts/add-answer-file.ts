import { z } from "zod";
import { timeOfId } from "#base/ids.ts";
import { isNearDeadline, requireAttachable } from "#kernel/attachments/attachments.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { ownStorageRefusals } from "#kernel/attachments/own-storage.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { missingUpload } from "#kernel/files/upload-facts.ts";
import { deadlineOf, loadRules } from "../accommodations/rules.ts";
import { admitDevice } from "../exams/device.ts";
import { isInRoom } from "../exams/requirements.ts";
import { rescore } from "../results/rescore.ts";
import { operation } from "../tables.ts";
import { answerFiles, nameWaitingFiles, requireRoomForFiles } from "./answer-files.ts";
import { answerAt, contentOf } from "./attempts.ts";
import { heldRefusals, requireInTime } from "./holder.ts";
import { ownsAttempt } from "./policy.ts";
import { AnswerFile, answerFileBytesMax, heldFields, positionField } from "./schema.ts";

/** Keeps a file for a question. It counts once `saveAnswer` names it, or the time is up. */
export const addAnswerFile = operation({
  name: "quizzes.addAnswerFile",
  summary: "Uploads a file for a question. Then save an answer with its id.",
  kind: "command",
  hasDeadline: true,
  accepts: "blob",
  input: z.strictObject({ ...heldFields, position: positionField, uploadId: uploadIdField }),
  output: AnswerFile,
  policy: ownsAttempt,
  refusals: { ...fileRefusals, ...ownStorageRefusals, ...heldRefusals },
  async prepare(context) {
    const { row, parent } = context.found;
    const rules = await context.read((db) => loadRules(db, parent, row.student_id));
    await requireAttachable(context, {
      isUrgent: isNearDeadline([deadlineOf(rules, row.started_at)], context.now),
      bytesMax: answerFileBytesMax,
      tooLarge: `A file in a quiz can have at most ${answerFileBytesMax / 1024 ** 2} MiB.`,
    });
  },
  async handle(context) {
    const { input, found, tx, now, newId } = context;
    const answer = await answerAt(tx, input);
    const wasOvertaken = await requireInTime(tx, await admitDevice(context), answer);
    // Students can open their answers' files, so an older upload would carry notes into the room.
    if (isInRoom(found.parent) && timeOfId(input.uploadId) < found.row.started_at)
      throw missingUpload("This upload began before your attempt. Upload the file again.");
    const { type, extensions, filesMax } = await contentOf(tx, answer);
    if (type !== "file_upload") throw invalidField("position", "This question doesn't take files.");
    const name = uploadOf(context).fileName.toLowerCase();
    const endings = extensions.map((extension) => `.${extension}`);
    if (endings.length > 0 && !endings.some((ending) => name.endsWith(ending)))
      throw new Refusal("unsupported_type", `Upload one of these types: ${endings.join(", ")}.`);
    await requireRoomForFiles(tx, found.row);
    const place = { attempt_id: answer.attempt_id, answer_id: answer.id };
    const row = await answerFiles.add(context, {
      ...place,
      id: newId(),
      course_id: answer.course_id,
      student_id: answer.student_id,
      added_at: now,
    });
    // Uploads that were never saved make room, so that they neither pile up nor block the student.
    const saved = answer.response?.fileIds ?? [];
    const unsaved = (await answerFiles.list(tx, place)).filter(({ id }) => !saved.includes(id));
    await answerFiles.remove(context, unsaved.slice(0, -filesMax));
    if (wasOvertaken) {
      await nameWaitingFiles(tx, answer.attempt_id);
      await rescore(context, found.parent, answer);
    }
    return { fileId: row.id, file: fileOf(row) };
  },
});
