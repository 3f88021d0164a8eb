/** Opens the outside servers that get the school's events and training runs, from the settings. */
import { parseKafkaUrl } from "#engines/kafka/address.ts";
import { createKafkaProducer } from "#engines/kafka/producer.ts";
import { createMlflowClient } from "#engines/mlflow/client.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { Config } from "./settings/config.ts";

/** Nothing connects until there is something to send. */
export function openDestinations({ kafkaUrl, mlflowUrl }: Config): Pick<Services, "kafka" | "mlflow"> {
  const address = kafkaUrl === null ? null : parseKafkaUrl(kafkaUrl);
  return {
    kafka: address === null ? null : createKafkaProducer(address),
    mlflow: mlflowUrl === null ? null : createMlflowClient(mlflowUrl),
  };
}
