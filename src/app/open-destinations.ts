/** Opens the clients for outside servers, from the settings. */
import { createDocumentReader } from "#engines/documents/document-reader.ts";
import { libreOffice } from "#engines/documents/slide-converter.ts";
import { parseKafkaUrl } from "#engines/kafka/address.ts";
import { createKafkaProducer } from "#engines/kafka/producer.ts";
import { createLiveKit } from "#engines/media-server/livekit.ts";
import { createMlflowClient } from "#engines/mlflow/client.ts";
import { createOutbound } from "#engines/outbound/outbound.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { Config } from "./settings/config.ts";

/** Nothing connects until there is something to send. */
export function openDestinations({
  kafkaUrl,
  mlflowUrl,
  outboundNetworks,
  outboundProxy: proxy,
  privateNetworks,
  websiteNetworks,
}: Config): Pick<Services, "kafka" | "mlflow" | "outbound" | "websiteOutbound"> {
  const address = kafkaUrl === null ? null : parseKafkaUrl(kafkaUrl);
  return {
    outbound: createOutbound({ networks: outboundNetworks, privateNetworks, proxy }),
    websiteOutbound: createOutbound({ networks: websiteNetworks, privateNetworks, proxy, allowsHttp: true }),
    kafka: address === null ? null : createKafkaProducer(address),
    mlflow: mlflowUrl === null ? null : createMlflowClient(mlflowUrl),
  };
}

/** The server for the audio and video of live classes, or null. */
export function openMediaServer({ livekitUrl }: Config): Services["mediaServer"] {
  return livekitUrl === null ? null : createLiveKit(livekitUrl);
}

/** The reader of documents, with LibreOffice if the settings name it. */
export function openDocumentReader({ libreoffice }: Config): Services["documents"] {
  return createDocumentReader({ convertSlides: libreoffice === null ? null : libreOffice(libreoffice) });
}
