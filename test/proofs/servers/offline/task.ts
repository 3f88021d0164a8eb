/** An assignment for one case, as its student sees it on her phone and as the school has it. */
import assert from "node:assert/strict";
import type { PersonKey } from "#app/demo/school.ts";
import { dayMs } from "#base/time-units.ts";
import type { Draft, MySubmission } from "#slices/assignments/submissions/submission-schema.ts";
import { say } from "../../../../web/test/app-text.ts";
import type { Demo } from "../../../../web/test/demo.ts";
import { soon } from "../../../../web/test/soon.ts";
import type { Phone } from "./phone.ts";
import { storedOnDevice } from "./stores.ts";

export class Task {
  readonly id: string;
  readonly title: string;
  readonly path: string;
  readonly #demo: Demo;
  readonly #phone: Phone;

  private constructor(demo: Demo, phone: Phone, id: string, title: string) {
    this.#demo = demo;
    this.#phone = phone;
    this.id = id;
    this.title = title;
    this.path = `/courses/${demo.courseId}/assignments/${id}`;
  }

  static async create(demo: Demo, phone: Phone, title: string): Promise<Task> {
    const input = { courseId: demo.courseId, title, instructions: "Write a line.", pointsMax: 10 };
    const { assignmentId } = await demo.call<{ assignmentId: string }>(
      "ines",
      "assignments.createAssignment",
      input,
    );
    const task = new Task(demo, phone, assignmentId, title);
    await task.change({ acceptsText: true, published: true, dueAt: Date.now() + dayMs });
    return task;
  }

  async change(settings: object): Promise<void> {
    const address = { assignmentId: this.id };
    const { version } = await this.#demo.call<{ version: number }>(
      "ines",
      "assignments.getAssignment",
      address,
    );
    await this.#demo.call("ines", "assignments.updateAssignment", { ...address, version, ...settings });
  }

  mine(who: PersonKey = "mira"): Promise<{ submission: MySubmission | null; draft: Draft }> {
    return this.#demo.call(who, "assignments.getMySubmission", { assignmentId: this.id });
  }

  /** Opens it while there is a network, and types without one. */
  async writeOffline(text: string): Promise<void> {
    const phone = this.#phone;
    await phone.page.goto(this.path);
    const isOwnWork = (key: string) => key.includes("getMySubmission") && key.includes(this.id);
    await soon(async () => assert((await storedOnDevice(phone)).some(isOwnWork)));
    await phone.goOffline();
    await phone.sees("offline.banner");
    await phone.page.getByLabel(say("submit.answer")).fill(text);
    await phone.sees("submit.offline");
    await phone.page.getByText(say("submit.answerHint")).waitFor({ state: "detached" });
  }

  async submitOffline(text: string): Promise<void> {
    await this.writeOffline(text);
    await this.#phone.button("submit.submit").click();
    await this.#phone.sees("submit.notArrived");
  }

  /** Waits until the school has exactly one attempt, with this text. */
  arrives(text: string): Promise<void> {
    return soon(async () => {
      const { submission } = await this.mine();
      assert.deepEqual(
        submission?.attempts.map((attempt) => attempt.text),
        [text],
      );
    });
  }
}
