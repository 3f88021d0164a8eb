# Metrics, alerts, dashboards and traces for fleet.yaml, and logs with --profile logs. See docs/operate/containers.md.
services:
  prometheus:
    image: docker.io/prom/prometheus:v3.5.0
    restart: unless-stopped
    # The dashboards look back 30 days.
    command: --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus --storage.tsdb.retention.time=31d
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]
    volumes:
      - ../monitoring/prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../monitoring/prometheus/rules:/etc/prometheus/rules:ro
      - ./targets.yml:/etc/prometheus/targets.yml:ro
      - metrics:/prometheus
  alertmanager:
    image: docker.io/prom/alertmanager:v0.28.1
    restart: unless-stopped
    ports: ["127.0.0.1:9093:9093"]
    volumes:
      - ../monitoring/alertmanager/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro
      - ${PAGERDUTY_KEY_FILE:-/dev/null}:/run/secrets/pagerduty_key:ro
  grafana:
    image: docker.io/grafana/grafana:12.1.0
    restart: unless-stopped
    ports: ["127.0.0.1:3000:3000"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:-admin}
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    volumes:
      - ../monitoring/grafana/provisioning:/etc/grafana/provisioning:ro
      - ../monitoring/grafana/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana
  jaeger:
    image: docker.io/jaegertracing/jaeger:2.9.0
    restart: unless-stopped
    ports: ["127.0.0.1:16686:16686"]

  elasticsearch:
    profiles: [logs]
    image: docker.io/library/elasticsearch:8.19.0
    restart: unless-stopped
    mem_limit: 2g
    ports: ["127.0.0.1:9200:9200"]
    environment: { discovery.type: single-node, xpack.security.enabled: "false" }
    volumes: ["logs:/usr/share/elasticsearch/data"]
  logstash:
    profiles: [logs]
    image: docker.io/library/logstash:8.19.0
    restart: unless-stopped
    volumes:
      - ../monitoring/logs/logstash.conf:/usr/share/logstash/pipeline/logstash.conf:ro
      - ../monitoring/logs/index-template.json:/usr/share/logstash/index-template.json:ro
  filebeat:
    profiles: [logs]
    image: docker.io/elastic/filebeat:8.19.0
    # Only root can read Docker's logs. The configuration belongs to the user who cloned the repository.
    user: root
    command: [filebeat, -e, --strict.perms=false]
    restart: unless-stopped
    volumes:
      - ../monitoring/logs/filebeat.yml:/usr/share/filebeat/filebeat.yml:ro
      - /var/lib/docker/containers:/var/lib/docker/containers:ro
      - filebeat:/usr/share/filebeat/data

volumes: { metrics: {}, grafana: {}, logs: {}, filebeat: {} }
