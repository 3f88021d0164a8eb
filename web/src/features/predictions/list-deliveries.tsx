/** Whether events reach Kafka, and training runs MLflow. */

import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { Badge, dateTimeText, relativeText } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

type Delivery = ReadOutput<"predictions.listDeliveries">["deliveries"][number];
const destinations: readonly Delivery["destination"][] = ["mlflow", "kafka"];

export function DeliveriesSection() {
  const list = useRead("predictions.listDeliveries", {});
  return (
    <section className="section" aria-labelledby="connections">
      <h2 id="connections">{text("predictions.deliveries.title")}</h2>
      <Loaded of={list}>
        {({ deliveries }) => (
          <ul className="list">
            {destinations.map((destination) => {
              const delivery = deliveries.find((each) => each.destination === destination);
              const state = delivery === undefined ? "off" : delivery.problem === null ? "on" : "failing";
              return (
                <li key={destination}>
                  <div className="prediction-line stack-tight">
                    <p>{text(`predictions.deliveries.${destination}`)}</p>
                    {delivery === undefined ? (
                      <p className="faint">{text(`predictions.deliveries.off.${destination}`)}</p>
                    ) : (
                      <DeliveryFacts {...delivery} />
                    )}
                  </div>
                  <Badge tone={tones[state]}>{text(`predictions.deliveries.${state}`)}</Badge>
                </li>
              );
            })}
          </ul>
        )}
      </Loaded>
    </section>
  );
}

const tones = { off: undefined, on: "good", failing: "danger" } as const;

function DeliveryFacts(delivery: Delivery) {
  const { destination, deliveredAt, waitingCount, failingSince, keptUntil, gapFoundAt } = delivery;
  const facts = [
    delivery.address,
    deliveredAt === null
      ? text("predictions.deliveries.nothingSent")
      : text("predictions.deliveries.sent", { when: relativeText(deliveredAt) }),
    waitingCount > 0 && text(`predictions.deliveries.waiting.${destination}`, { count: waitingCount }),
  ];
  return (
    <>
      <p className="faint">{facts.filter(Boolean).join(" · ")}</p>
      {failingSince !== null && (
        <>
          <p>
            {text("predictions.deliveries.failingSince", { when: dateTimeText(failingSince) })}{" "}
            {keptUntil !== null &&
              text("predictions.deliveries.keptUntil", { when: dateTimeText(keptUntil) })}
          </p>
          <p className="mono soft">{delivery.problem}</p>
        </>
      )}
      {gapFoundAt !== null && (
        <p>{text("predictions.deliveries.gap", { when: dateTimeText(gapFoundAt, true) })}</p>
      )}
    </>
  );
}
