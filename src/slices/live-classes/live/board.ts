/** The whiteboard: who may change which shapes, and how large it can get. The last change to a shape wins. */

import { takeToken } from "#base/token-bucket.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { boardCharactersMax, shapesMax, studentBoardShare } from "../schema.ts";
import type { MessageData } from "./messages.ts";
import type { Attendee, ClassContext, ClassState, DrawnShape } from "./state.ts";

/** For all students together, because each change goes to everyone. */
const drawingRate = { burst: 100, everyMs: 50 };

export function draw(
  state: ClassState,
  artist: Attendee,
  data: MessageData<"draw">,
  room: ClassContext,
): void {
  const { stage } = state;
  const { class_id, person_id, is_host } = artist.row;
  const shapes = data.shapes.map((shape) => {
    const json = JSON.stringify(shape);
    // A shape that a host moves still belongs to the student who drew it.
    const personId = state.shapes.get(shape.id)?.personId ?? person_id;
    return { id: shape.id, json, personId, characters: json.length };
  });
  const changedIds = new Set([...data.erased, ...shapes.map(({ id }) => id)]);
  if (!is_host) admitStudent(state, person_id, changedIds, room.now);
  if (shapes.length > 0) {
    const kept = [...state.shapes].filter(([id]) => !changedIds.has(id)).map(([, shape]) => shape);
    requireSpace([...kept, ...shapes], is_host ? null : person_id);
  }

  const revision = ++stage.board_revision;
  for (const id of data.erased) if (state.shapes.delete(id)) room.save({ kind: "shape", id, row: null });
  for (const { id, json, personId, characters } of shapes) {
    state.shapes.set(id, { personId, characters });
    room.save({ kind: "shape", id, row: { class_id, id, person_id: personId, revision, shape: json } });
  }
  room.save({ kind: "stage", row: stage });
  room.broadcast({ revision, shapes: data.shapes, erased: data.erased });
}

function admitStudent(
  state: ClassState,
  personId: string,
  changedIds: ReadonlySet<string>,
  now: number,
): void {
  if (!state.stage.students_draw) throw new Refusal("forbidden", "Only hosts can draw right now.");
  if ([...changedIds].some((id) => (state.shapes.get(id)?.personId ?? personId) !== personId))
    throw new Refusal("forbidden", "You can only change what you drew yourself.");
  const fullAt = takeToken(state.drawingFullAt, drawingRate, now);
  if (fullAt === null)
    throw new Refusal("rate_limited", "Too many people are drawing. Try again in a moment.");
  state.drawingFullAt = fullAt;
}

/** `shapes` is the board as it would be after the change. */
function requireSpace(shapes: readonly DrawnShape[], studentId: string | null): void {
  const fits = (some: readonly DrawnShape[], share: number) =>
    some.length <= share * shapesMax &&
    some.reduce((sum, { characters }) => sum + characters, 0) <= share * boardCharactersMax;
  if (!fits(shapes, 1)) throw new Refusal("board_full", "The whiteboard is full. Erase something first.");
  const own = shapes.filter(({ personId }) => personId === studentId);
  if (!fits(own, studentBoardShare))
    throw new Refusal("board_full", "You've used your share of the whiteboard. Erase something first.");
}
