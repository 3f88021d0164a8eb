# What the other files in this folder share. See docs/operate/containers.md.
services:
  node:
    image: ${LYCEUM_IMAGE:-localhost/lyceum}
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    stop_grace_period: 30s
    # Your own settings, such as LYCEUM_SMTP_URL.
    env_file:
      - { path: lyceum.env, required: false }
    environment:
      LYCEUM_PUBLIC_URL: ${PUBLIC_URL:-http://localhost:${PORT:-8080}}
      LYCEUM_TRUSTED_PROXIES: ${SUBNET:-172.30.80.0/24}
      # In a volume of its own, which all nodes share. The first one to start creates it.
      LYCEUM_MASTER_KEY: /keys/master.key
    volumes: ["keys:/keys"]

  balancer:
    image: docker.io/library/haproxy:3.2
    read_only: true
    cap_drop: [ALL]
    restart: unless-stopped
    ports: ["127.0.0.1:${PORT:-8080}:8080"]
    volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
