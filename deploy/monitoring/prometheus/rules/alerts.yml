# Alerts on causes. Those on what people experience are in objectives.yml. Each has a section in docs/operate/alerts.md.
# critical: wake someone. warning: look today. info: look this week.
groups:
  - name: lyceum-monitoring
    rules:
      # The dead man's switch. It has the same name as the one of kube-prometheus, so that existing routes fit.
      - alert: Watchdog
        expr: vector(1)
        labels: { severity: none, service: lyceum }
        annotations:
          summary: This alert always fires, to show that monitoring works
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#watchdog"

  - name: lyceum-nodes
    rules:
      - alert: LyceumDown
        expr: max by (namespace) (up{job="lyceum"}) == 0 or absent(up{job="lyceum"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: No node of Lyceum answers
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumdown"
      - alert: LyceumNodeDown
        expr: up{job="lyceum"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The node {{ $labels.instance }} doesn't answer
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumnodedown"
      # Prometheus doesn't know about a pod that can't be scheduled, or about a blocked peer port. The other nodes do.
      - alert: LyceumNodeMissing
        expr: max by (namespace) (lyceum_cluster_nodes_unreachable) > 0 unless on (namespace) up{job="lyceum"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A member of the cluster can't be reached by the others
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumnodemissing"
      - alert: LyceumOverloaded
        expr: rate(lyceum_calls_shed_total[5m]) > 0 or rate(lyceum_helper_calls_shed_total[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is overloaded and refuses requests"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumoverloaded"
      - alert: LyceumSocketsAlmostFull
        expr: lyceum_sockets / lyceum_sockets_max > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its live connections"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumsocketsalmostfull"
      - alert: LyceumCertificateRenewalFailing
        expr: lyceum_tls_renewal_failing == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} can't renew its TLS certificate"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumcertificaterenewalfailing"
      - alert: LyceumCertificateExpiring
        expr: lyceum_tls_certificate_days_left < 14
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The TLS certificate of {{ $labels.instance }} expires in {{ $value }} days
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumcertificateexpiring"
      - alert: LyceumClockWrong
        expr: |
          abs(lyceum_cluster_clock_ahead_seconds) > 2
          or lyceum_cluster_clocks_apart_seconds > 2
          or abs(lyceum_store_clock_ahead_ms) > 2000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} finds that clocks differ by more than 2 seconds"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumclockwrong"
      - alert: LyceumBusDisconnected
        expr: lyceum_bus_connected == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} can't reach the other nodes over the bus"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumbusdisconnected"

  - name: lyceum-store
    rules:
      - alert: LyceumNoLeader
        expr: max by (namespace) (lyceum_store_raft_is_leader) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The cluster has no leader, so nothing can be saved
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumnoleader"
      - alert: LyceumReadOnly
        expr: lyceum_store_read_only == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} can't save changes"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumreadonly"
      - alert: LyceumDiskAlmostFull
        expr: lyceum_disk_free_bytes < 1e9 or lyceum_disk_free_bytes < 2 * lyceum_store_database_bytes
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has only {{ $value | humanize }}B of disk space left"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumdiskalmostfull"
      - alert: LyceumFollowerBehind
        expr: max by (namespace) (lyceum_cluster_follower_behind_seconds_max) > 10
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A node is {{ $value | humanizeDuration }} behind the leader
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumfollowerbehind"
      - alert: LyceumCopyDiffered
        expr: |
          max_over_time(lyceum_store_is_rebuilding[1h]) == 1
          or increase(lyceum_store_state_hash_rounds_differing_total[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} found that a copy of the data differed from the others"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumcopydiffered"
      - alert: LyceumDatabaseSlow
        expr: lyceum_store_queued_commands > 20 or lyceum_store_reads_queued > 20
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} requests on {{ $labels.instance }} are waiting for the database"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumdatabaseslow"
      - alert: LyceumUpdateUnfinished
        expr: max by (namespace) (lyceum_migrations_pending) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Some nodes still have the old version, so requests may be refused
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumupdateunfinished"
      - alert: LyceumLogArchiveFailing
        expr: lyceum_store_log_archive_failing == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} can't write its log archive"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumlogarchivefailing"

  # In a cluster, only the node that made a backup knows about it. The rules look back in case that node is down.
  - name: lyceum-backups
    rules:
      - alert: LyceumBackupFailed
        expr: |
          max by (namespace) (max_over_time(lyceum_backup_failure_timestamp_seconds[2d]))
          > max by (namespace) (max_over_time(lyceum_backup_success_timestamp_seconds[2d]))
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The last backup failed
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumbackupfailed"
      # A day between backups, and 12 hours to make one.
      - alert: LyceumBackupTooOld
        expr: |
          time() - max by (namespace) (max_over_time(lyceum_backup_success_timestamp_seconds[2d])) > 36 * 3600
          and time() - max by (namespace) (lyceum_backup_expected_since_timestamp_seconds) > 36 * 3600
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: There has been no good backup for more than 36 hours
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumbackuptooold"

  - name: lyceum-work
    rules:
      - alert: LyceumJobsStuck
        expr: |
          max by (namespace) (lyceum_jobs_due) > 0
          unless sum by (namespace) (rate(lyceum_job_duration_seconds_count{outcome="ok"}[10m])) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} jobs are due, but none has finished for a long time"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumjobsstuck"
      - alert: LyceumJobsParked
        expr: max by (namespace) (lyceum_jobs_parked) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} jobs have failed and wait for an admin"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumjobsparked"
      - alert: LyceumBackgroundWorkFailing
        expr: rate(lyceum_background_failures_total[5m]) > 0
        for: 20m
        labels: { severity: warning }
        annotations:
          summary: Background work keeps failing on {{ $labels.instance }}
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumbackgroundworkfailing"
      - alert: LyceumDeliveryFailing
        expr: max by (namespace, destination) (lyceum_delivery_failing) == 1
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Lyceum can't send to {{ $labels.destination }}
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumdeliveryfailing"
      - alert: LyceumTracesLost
        expr: rate(lyceum_spans_sent_total[10m]) < 0.9 * rate(lyceum_spans_ended_total[10m])
        for: 30m
        labels: { severity: info }
        annotations:
          summary: The collector doesn't get all traces of {{ $labels.instance }}
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumtraceslost"

  - name: lyceum-tests-and-scans
    rules:
      # A school without programming assignments needs no runner.
      - alert: LyceumRunnerUnavailable
        expr: max by (namespace) (lyceum_test_runs_stalled) > 0 and max by (namespace) (lyceum_runner_ready) == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} runs of tests are waiting, and no runner is ready"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumrunnerunavailable"
      - alert: LyceumRunnerFailing
        expr: |
          sum by (namespace) (rate(lyceum_test_runs_total{outcome="lost"}[1h]))
          / sum by (namespace) (rate(lyceum_test_runs_total[1h])) > 0.25
          and sum by (namespace) (increase(lyceum_test_runs_total{outcome="lost"}[1h])) >= 3
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The runner loses {{ $value | humanizePercentage }} of its runs
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumrunnerfailing"
      - alert: LyceumRunnerBehind
        expr: max by (namespace) (lyceum_job_wait_seconds{name="autograders.runTests"}) > 1800
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: A submission has been waiting {{ $value | humanizeDuration }} for its tests
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumrunnerbehind"
      # A few damaged files are normal, as long as others can be read.
      - alert: LyceumScansFailing
        expr: |
          sum by (namespace) (increase(lyceum_job_duration_seconds_count{name=~"paper-exams.+",outcome="failed"}[1h])) >= 3
          or (
            sum by (namespace) (increase(lyceum_scan_files_unreadable_total[1h])) >= 3
            unless sum by (namespace) (increase(lyceum_scan_pages_total[1h])) > 0
          )
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Scans keep failing
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumscansfailing"
      - alert: LyceumScansBehind
        expr: max by (namespace) (lyceum_job_wait_seconds{name=~"paper-exams.+"}) > 3600
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Scans have been waiting for {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumscansbehind"

  - name: lyceum-models
    rules:
      # A counter appears with its first count, which `increase` can't see. So one that is younger than an hour counts in full.
      - record: outcome:model_calls:increase1h
        expr: |
          (lyceum_model_call_duration_seconds_count unless lyceum_model_call_duration_seconds_count offset 1h)
          or increase(lyceum_model_call_duration_seconds_count[1h])
      - record: outcome:provider_calls:increase1h
        expr: |
          (lyceum_provider_calls_total unless lyceum_provider_calls_total offset 1h)
          or increase(lyceum_provider_calls_total[1h])
      - alert: LyceumChatModelFailing
        expr: |
          sum by (namespace) (outcome:model_calls:increase1h{outcome!~"ok|canceled"})
          / sum by (namespace) (outcome:model_calls:increase1h) > 0.25
          and sum by (namespace) (outcome:model_calls:increase1h{outcome!~"ok|canceled"}) >= 3
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to the chat model fail"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumchatmodelfailing"
      - alert: LyceumProviderFailing
        expr: |
          sum by (namespace, service) (outcome:provider_calls:increase1h{outcome="failed"})
          / sum by (namespace, service) (outcome:provider_calls:increase1h) > 0.25
          and sum by (namespace, service) (outcome:provider_calls:increase1h{outcome="failed"}) >= 3
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls for {{ $labels.service }} fail"
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumproviderfailing"
      - alert: LyceumModelDrifting
        expr: max by (namespace, model) (lyceum_prediction_drifting) == 1
        for: 1h
        labels: { severity: info }
        annotations:
          summary: The last 30 days differ from what the model "{{ $labels.model }}" was trained on
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceummodeldrifting"
