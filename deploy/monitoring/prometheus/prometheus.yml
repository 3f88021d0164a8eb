# Prometheus for one school. docs/operate/monitoring.md explains how to use it.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
  external_labels:
    # Alerts link to their runbook in this folder. Name one that opens in a browser, such as
    # https://github.com/OWNER/lyceum/blob/main/docs.
    lyceum_docs: file:///opt/lyceum/docs

rule_files:
  - rules/*.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["alertmanager:9093"]

scrape_configs:
  # The rules look for this name. List each node in targets.yml, never the load balancer.
  - job_name: lyceum
    file_sd_configs:
      - files: [targets.yml]
