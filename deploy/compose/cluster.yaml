# Three nodes that form a cluster automatically, behind a load balancer. See docs/operate/containers.md.
name: lyceum-cluster

x-node: &node
  extends: { file: common.yaml, service: node }
  networks:
    default: { aliases: [web] }

x-settings: &settings
  LYCEUM_PEERS: node-1:50061,node-2:50061,node-3:50061
  LYCEUM_PEER_HOST: 0.0.0.0
  LYCEUM_DRAIN_SECONDS: 5

services:
  balancer:
    extends: { file: common.yaml, service: balancer }
  node-1:
    <<: *node
    environment: { <<: *settings, LYCEUM_NODE_NAME: node-1, LYCEUM_PEER_ADDRESS: "node-1:50061" }
    volumes: ["data-1:/data"]
  node-2:
    <<: *node
    environment: { <<: *settings, LYCEUM_NODE_NAME: node-2, LYCEUM_PEER_ADDRESS: "node-2:50061" }
    volumes: ["data-2:/data"]
  node-3:
    <<: *node
    environment: { <<: *settings, LYCEUM_NODE_NAME: node-3, LYCEUM_PEER_ADDRESS: "node-3:50061" }
    volumes: ["data-3:/data"]

volumes: { data-1: {}, data-2: {}, data-3: {}, keys: {} }

networks:
  default:
    ipam:
      config: [{ subnet: "${SUBNET:-172.30.80.0/24}" }]
