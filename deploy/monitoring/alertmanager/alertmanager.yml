# Sends Lyceum's alerts to PagerDuty (Events API v2), and resolves their incidents when they end.
route:
  receiver: pagerduty
  group_by: [alertname, namespace]
  group_wait: 30s
  group_interval: 1m
  repeat_interval: 4h
  routes:
    - matchers: [alertname="Watchdog"]
      receiver: heartbeat
      group_wait: 0s
      group_interval: 30s
      repeat_interval: 1m

receivers:
  - name: heartbeat
    webhook_configs:
      # Replace it with the address of a service elsewhere that alerts you when these calls stop.
      - url: https://heartbeat.invalid/lyceum
        send_resolved: false
  - name: pagerduty
    pagerduty_configs:
      # The integration key of a PagerDuty service. Let that service set the urgency by severity.
      - routing_key_file: /run/secrets/pagerduty_key
        severity: "{{ .CommonLabels.severity }}"
        class: "{{ .CommonLabels.alertname }}"
        group: "{{ .CommonLabels.namespace }}"
        description: "{{ (index .Alerts 0).Annotations.summary }}{{ if gt (len .Alerts) 1 }} (one of {{ len .Alerts }}){{ end }}"
        details:
          runbook: "{{ .CommonAnnotations.runbook_url }}"

# An alert stays quiet while the alert for its cause is firing.
inhibit_rules:
  - source_matchers: [alertname="LyceumDown"]
    target_matchers: [alertname=~"LyceumNodeDown|LyceumJourneyFailing|LyceumJourneySlow"]
    equal: [namespace]
  - source_matchers: [alertname="LyceumNoLeader"]
    target_matchers: [alertname=~"LyceumReadOnly|LyceumJobsStuck|LyceumJourneySlow"]
    equal: [namespace]
  - source_matchers: [alertname=~"LyceumJourneyFailing|LyceumJourneySlow"]
    target_matchers: [alertname="LyceumErrorBudgetBurning"]
    equal: [namespace, journey, objective]
