# A school on one node. See docs/operate/containers.md.
name: lyceum
services:
  lyceum:
    extends: { file: common.yaml, service: node }
    ports: ["127.0.0.1:${PORT:-8080}:8080"]
    volumes: ["data:/data"]

volumes: { data: {}, keys: {} }

networks:
  default:
    ipam:
      config: [{ subnet: "${SUBNET:-172.30.80.0/24}" }]
