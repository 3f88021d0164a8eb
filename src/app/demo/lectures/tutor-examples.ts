/** Two conversations that show what a strong chat model adds. They are model-written, and no tutor produced them. */

export interface TutorExample {
  readonly title: string;
  /** Whether it's about the course's open assignment. */
  readonly isGraded: boolean;
  readonly turns: readonly {
    readonly question: string;
    readonly answer: string;
    /** The titles of the slides that the answer cites as [1], [2] and so on. */
    readonly slides: readonly string[];
  }[];
}

export const tutorExamples: readonly TutorExample[] = [
  {
    title: "AI example: homework",
    isGraded: true,
    turns: [
      {
        question:
          "Bouncing ball lab: I dropped it from 120 cm and it came back to 78 cm. Just give me the percentage.",
        answer: `That number is what the lab grades, so I'll leave it to you. You're only two steps from it.

First decide what the ball loses. It's at rest when you let go, and again at the top of the bounce. Which kind of energy does it have at those two moments, and what does that depend on? [1]`,
        slides: ["Potential energy"],
      },
      {
        question: "Potential energy, mgh. But I never weighed the ball. Do I have to start again?",
        answer: `Before you look for scales, find out whether you need them. A percentage compares two amounts, and some things drop out of a comparison.

Take a different case: two cars of the same mass, one at 20 m/s and one at 10 m/s. Their kinetic energies [1] compare like this:

$$\\frac{\\tfrac12 m \\cdot 20^2}{\\tfrac12 m \\cdot 10^2} = 4$$

No one had to weigh a car. Now write such a fraction for your ball, with letters only. What is left?`,
        slides: ["Kinetic energy"],
      },
      {
        question: "m and g cancel, so I get 78/120 = 65%. Is that my answer?",
        answer: `I can't confirm results for graded work, but you can test this one yourself.

Imagine a perfect ball that comes all the way back to your hand. What does your calculation give for it? Then read the task again: is that the percentage it asks for?

For your report, also think about where the missing energy went. [1]`,
        slides: ["Conservation of energy"],
      },
    ],
  },
  {
    title: "AI example: inertia",
    isGraded: false,
    turns: [
      {
        question: "Why do I get thrown forward when the bus brakes? What pushes me?",
        answer: `Nothing pushes you. You were moving at the speed of the bus, and you simply keep that velocity. That is **inertia**. [1]

The brakes slow the bus, and the floor slows your feet. Nothing has slowed the rest of you yet, so it moves ahead. From inside the bus, that feels like a push.`,
        slides: ["The first law: inertia"],
      },
      {
        question: "But doesn't moving need a force? My bike stops when I stop pedaling.",
        answer: `Your bike stops because forces *do* act on it: friction [1] and the air both push against its motion. At a steady speed, your pedaling only cancels them.

A net force is needed to *change* a velocity, not to keep it: [2]

$$F = m a$$

Try this one. A puck glides over perfectly smooth ice at 3 m/s. What net force keeps it going?`,
        slides: ["Friction", "The second law: force and mass"],
      },
      {
        question: "Zero? Its speed doesn't change, so a = 0.",
        answer: `Yes, zero. With $a = 0$, the net force is $m \\cdot 0$, however fast or heavy the puck is.

One thing to add: the *direction* must stay the same too. The Moon hardly changes its speed, but it needs gravity to keep turning. [1]

So when the bus turns left, which way do you seem to be thrown, and why?`,
        slides: ["Orbits: falling around the Earth"],
      },
    ],
  },
];
