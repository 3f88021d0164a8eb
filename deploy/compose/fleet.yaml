# Nodes with roles on PostgreSQL, S3 and NATS, with their monitoring. See docs/operate/containers.md.
name: lyceum-fleet
include: [monitoring.yaml]

x-node: &node
  extends: { file: common.yaml, service: node }
  depends_on:
    postgres: { condition: service_healthy }
    nats: { condition: service_started }
    seaweedfs: { condition: service_started }

x-credentials: &credentials
  AWS_ACCESS_KEY_ID: lyceum
  AWS_SECRET_ACCESS_KEY: &password ${ENGINE_PASSWORD:?Put a password in the file .env, for example from openssl rand -hex 24}

x-settings: &settings
  <<: *credentials
  LYCEUM_DATABASE_URL: postgres://lyceum:${ENGINE_PASSWORD}@postgres/lyceum
  LYCEUM_BUS_URL: nats://${ENGINE_PASSWORD}@nats:4222
  LYCEUM_BLOBS_URL: s3://lyceum?endpoint=http://seaweedfs:8333
  OTEL_EXPORTER_OTLP_ENDPOINT: http://jaeger:4318

services:
  balancer:
    extends: { file: common.yaml, service: balancer }
  # To add a node, copy one, and add it to targets.yml.
  web-1:
    <<: *node
    environment: { <<: *settings, LYCEUM_NODE_NAME: web-1, LYCEUM_ROLES: web }
    networks: { default: { aliases: [web] } }
  web-2:
    <<: *node
    environment: { <<: *settings, LYCEUM_NODE_NAME: web-2, LYCEUM_ROLES: web }
    networks: { default: { aliases: [web] } }
  live-1:
    <<: *node
    environment: { <<: *settings, LYCEUM_NODE_NAME: live-1, LYCEUM_ROLES: live }
    networks: { default: { aliases: [live] } }
  worker-1:
    <<: *node
    environment: { <<: *settings, LYCEUM_NODE_NAME: worker-1, LYCEUM_ROLES: worker }

  postgres:
    image: docker.io/library/postgres:18
    command: [postgres, -c, max_connections=300]
    restart: unless-stopped
    shm_size: 256m
    environment: { POSTGRES_USER: lyceum, POSTGRES_PASSWORD: *password }
    volumes: ["database:/var/lib/postgresql"]
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, lyceum]
      interval: 5s
      start_period: 1m
  nats:
    image: docker.io/library/nats:2.11
    command: [--auth, *password]
    restart: unless-stopped
  seaweedfs:
    image: docker.io/chrislusf/seaweedfs:4.18
    # Only its S3 port asks for credentials, so the others stay inside the container.
    command: >-
      server -dir=/data -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.volumeSizeLimitMB=256 -volume.max=0
      -master.telemetry=false -s3 -s3.ip.bind=0.0.0.0
    restart: unless-stopped
    environment: *credentials
    volumes: ["files:/data"]

volumes: { database: {}, files: {}, keys: {} }

networks:
  default:
    ipam:
      config: [{ subnet: "${SUBNET:-172.30.80.0/24}" }]
