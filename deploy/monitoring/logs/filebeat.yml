# Reads what Lyceum's containers write to standard output, and sends it to Logstash.
filebeat.inputs:
  - type: filestream
    id: lyceum
    # On Kubernetes: /var/log/containers/*lyceum*.log, with prospector.scanner.symlinks: true.
    paths: [/var/lib/docker/containers/*/*.log]
    parsers:
      # Never standard error: it has the link that creates the first admin, and the demo's password.
      - container: { stream: stdout }
    # Other containers share the folder. Lyceum's lines all start like this.
    include_lines: ['^\{"level":"[a-z]+","time":[0-9]+,']

  # With systemd, use this input instead. The journal mixes both streams, so other lines are dropped.
  # - type: journald
  #   id: lyceum
  #   units: [lyceum.service]
  #   processors:
  #     - drop_event.when.not.regexp.message: '^\{"level":"[a-z]+","time":[0-9]+,'

output.logstash:
  hosts: ["logstash:5044"]
