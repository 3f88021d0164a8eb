# For `promtool test rules`: the rules whose arithmetic could be wrong without anyone noticing.
rule_files: [rules/alerts.yml, rules/objectives.yml]
evaluation_interval: 1m

tests:
  - name: 5% of quiz answers fail in one school. Refusals and other schools don't count.
    interval: 1m
    input_series:
      - series: lyceum_http_requests_total{namespace="a",operation="quizzes.saveAnswer",status="200"}
        values: 0+950x60
      - series: lyceum_http_requests_total{namespace="a",operation="quizzes.saveAnswer",status="503"}
        values: 0+50x60
      - series: lyceum_http_requests_total{namespace="a",operation="identity.signIn",status="401"}
        values: 0+500x60
      - series: lyceum_http_requests_total{namespace="b",operation="quizzes.saveAnswer",status="200"}
        values: 0+90000x60
    promql_expr_test:
      - expr: round(journey:burn_rate:1h{namespace="a",journey="quiz"})
        eval_time: 30m
        exp_samples: [{ labels: '{namespace="a",journey="quiz",objective="availability"}', value: 50 }]
    alert_rule_test:
      - alertname: LyceumJourneyFailing
        eval_time: 10m
        exp_alerts:
          - exp_labels: { namespace: a, journey: quiz, objective: availability, severity: critical }
            exp_annotations:
              summary: Requests of the journey "quiz" are failing
              runbook_url: /operate/alerts.md#lyceumjourneyfailing
      - alertname: LyceumErrorBudgetBurning
        eval_time: 30m
        exp_alerts:
          - exp_labels: { namespace: a, journey: quiz, objective: availability, severity: warning }
            exp_annotations:
              summary: At this rate, the journey "quiz" will miss its availability objective
              runbook_url: /operate/alerts.md#lyceumerrorbudgetburning

  - name: Two failures in a quiet night wake no one.
    interval: 1m
    input_series:
      - series: lyceum_http_requests_total{operation="identity.signIn",status="200"}
        values: 0+1x20
      - series: lyceum_http_requests_total{operation="identity.signIn",status="500"}
        values: 0x5 2x15
    alert_rule_test:
      - { alertname: LyceumJourneyFailing, eval_time: 9m, exp_alerts: [] }

  - name: The tutor's answers break off after status 200.
    interval: 1m
    input_series:
      - series: lyceum_http_requests_total{operation="tutor.askLlm",status="200"}
        values: 0+100x20
      - series: lyceum_stream_duration_seconds_count{operation="tutor.askLlm",outcome="bug"}
        values: 0+10x20
      - series: lyceum_stream_duration_seconds_count{operation="tutor.askLlm",outcome="canceled"}
        values: 0+30x20
    promql_expr_test:
      - expr: round(journey:burn_rate:5m)
        eval_time: 10m
        exp_samples: [{ labels: '{journey="tutor",objective="availability"}', value: 100 }]

  - name: A second is too slow for a quiz answer, but not for a submission.
    interval: 1m
    input_series:
      - series: lyceum_http_requests_total{operation="quizzes.saveAnswer",status="200"}
        values: 0+100x20
      - series: lyceum_http_request_duration_seconds_count{operation="quizzes.saveAnswer"}
        values: 0+100x20
      - series: lyceum_http_request_duration_seconds_bucket{operation="quizzes.saveAnswer",le="0.5"}
        values: 0+70x20
      - series: lyceum_http_request_duration_seconds_bucket{operation="quizzes.saveAnswer",le="2.5"}
        values: 0+100x20
      - series: lyceum_http_requests_total{operation="assignments.submitDraft",status="200"}
        values: 0+100x20
      - series: lyceum_http_request_duration_seconds_count{operation="assignments.submitDraft"}
        values: 0+100x20
      - series: lyceum_http_request_duration_seconds_bucket{operation="assignments.submitDraft",le="0.5"}
        values: 0+70x20
      - series: lyceum_http_request_duration_seconds_bucket{operation="assignments.submitDraft",le="2.5"}
        values: 0+100x20
    alert_rule_test:
      - alertname: LyceumJourneySlow
        eval_time: 15m
        exp_alerts:
          - exp_labels: { journey: quiz, objective: latency, severity: critical }
            exp_annotations:
              summary: The journey "quiz" is slow
              runbook_url: /operate/alerts.md#lyceumjourneyslow

  - name: Jobs are stuck in a school without a worker, but not in one whose worker is busy.
    interval: 1m
    input_series:
      - series: lyceum_jobs_due{namespace="a"}
        values: 7x40
      - series: lyceum_jobs_due{namespace="b"}
        values: 500x40
      - series: lyceum_job_duration_seconds_count{namespace="b",name="search.readFiles",outcome="ok"}
        values: 0+3x40
    alert_rule_test:
      - alertname: LyceumJobsStuck
        eval_time: 35m
        exp_alerts:
          - exp_labels: { namespace: a, severity: warning }
            exp_annotations:
              summary: 7 jobs are due, but none has finished for a long time
              runbook_url: /operate/alerts.md#lyceumjobsstuck

  - name: Half of the calls to the chat model fail, and two nodes report the drift of one model.
    interval: 1m
    input_series:
      - series: lyceum_model_call_duration_seconds_count{outcome="ok"}
        values: 0+5x70
      - series: lyceum_model_call_duration_seconds_count{outcome="slow"}
        values: 0+5x70
      - series: lyceum_prediction_drifting{instance="one",model="passing"}
        values: 1x70
      - series: lyceum_prediction_drifting{instance="two",model="passing"}
        values: 1x70
    alert_rule_test:
      - alertname: LyceumChatModelFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: 50% of the calls to the chat model fail
              runbook_url: /operate/alerts.md#lyceumchatmodelfailing
      - alertname: LyceumModelDrifting
        eval_time: 65m
        exp_alerts:
          - exp_labels: { model: passing, severity: info }
            exp_annotations:
              summary: The last 30 days differ from what the model "passing" was trained on
              runbook_url: /operate/alerts.md#lyceummodeldrifting

  - name: A pod that stays pending is no target. A node that is one only gets LyceumNodeDown.
    interval: 1m
    input_series:
      - series: lyceum_cluster_nodes_unreachable{namespace="pending"}
        values: 1x10
      - series: up{job="lyceum",namespace="pending"}
        values: 1x10
      - series: lyceum_cluster_nodes_unreachable{namespace="crashed"}
        values: 1x10
      - series: up{job="lyceum",namespace="crashed"}
        values: 0x10
    alert_rule_test:
      - alertname: LyceumNodeMissing
        eval_time: 8m
        exp_alerts:
          - exp_labels: { namespace: pending, severity: warning }
            exp_annotations:
              summary: A member of the cluster can't be reached by the others
              runbook_url: /operate/alerts.md#lyceumnodemissing

  - name: A new school has 36 hours for its first backup. One node's backup counts for all, even after that node is gone.
    interval: 5m
    input_series:
      - series: lyceum_backup_expected_since_timestamp_seconds{namespace="never"}
        values: 1x450
      - series: lyceum_backup_success_timestamp_seconds{namespace="never"}
        values: 0x450
      - series: lyceum_backup_success_timestamp_seconds{namespace="demo"}
        values: 0x450
      - series: lyceum_backup_expected_since_timestamp_seconds{namespace="cluster"}
        values: 1x450
      - series: lyceum_backup_failure_timestamp_seconds{namespace="cluster",instance="one"}
        values: 60x450
      - series: lyceum_backup_success_timestamp_seconds{namespace="cluster",instance="one"}
        values: 0x450
      - series: lyceum_backup_success_timestamp_seconds{namespace="cluster",instance="two"}
        values: 0x100 30000x10
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing",severity="warning"})
        eval_time: 1h
        exp_samples:
          - { labels: '{alertname="LyceumBackupFailed",namespace="cluster"}', value: 1 }
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing",severity="warning"})
        eval_time: 37h
        exp_samples:
          - { labels: '{alertname="LyceumBackupTooOld",namespace="never"}', value: 1 }

  - name: The runner, scans and providers fail in one school. Others have no runner, a slow build, or a few damaged files.
    interval: 1m
    input_series:
      - series: lyceum_runner_ready{namespace="bad"}
        values: 0x40
      - series: lyceum_test_runs_stalled{namespace="bad"}
        values: 4x40
      - series: lyceum_test_runs_total{namespace="bad",outcome="lost"}
        values: 0+1x40
      - series: lyceum_job_wait_seconds{namespace="bad",name="autograders.runTests"}
        values: 1800+60x40
      - series: lyceum_job_wait_seconds{namespace="bad",name="paper-exams.readStack"}
        values: 3600+60x40
      - series: lyceum_scan_files_unreadable_total{namespace="bad"}
        values: 0+1x40
      - series: lyceum_provider_calls_total{namespace="bad",service="embeddings",outcome="failed"}
        values: 0+1x40
      - series: lyceum_runner_ready{namespace="new"}
        values: 0x40
      - series: lyceum_test_runs_stalled{namespace="new"}
        values: 0x40
      - series: lyceum_runner_ready{namespace="busy"}
        values: 1x40
      - series: lyceum_test_runs_stalled{namespace="busy"}
        values: 9x40
      - series: lyceum_scan_files_unreadable_total{namespace="busy"}
        values: 0+1x40
      - series: lyceum_scan_pages_total{namespace="busy",finding="homework"}
        values: 0+90x40
      - series: lyceum_provider_calls_total{namespace="busy",service="web_search",outcome="failed"}
        values: 1x5 2x35
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing",severity="warning"})
        eval_time: 35m
        exp_samples:
          - { labels: '{alertname="LyceumRunnerUnavailable",namespace="bad"}', value: 1 }
          - { labels: '{alertname="LyceumRunnerFailing",namespace="bad"}', value: 1 }
          - { labels: '{alertname="LyceumRunnerBehind",namespace="bad"}', value: 1 }
          - { labels: '{alertname="LyceumScansFailing",namespace="bad"}', value: 1 }
          - { labels: '{alertname="LyceumScansBehind",namespace="bad"}', value: 1 }
          - { labels: '{alertname="LyceumProviderFailing",namespace="bad"}', value: 1 }

  - name: Failures come in a burst, or rarely at a quiet school. An update is left unfinished, and another takes ten minutes.
    interval: 1m
    input_series:
      - series: lyceum_test_runs_total{namespace="burst",outcome="lost"}
        values: 0 0 300 600 900x55
      - series: lyceum_test_runs_total{namespace="quiet",outcome="lost"}
        values: 3x19 6x19 9x19
      - series: lyceum_model_call_duration_seconds_count{namespace="quiet",outcome="unauthorized"}
        values: 3x19 6x19 9x19
      - series: lyceum_provider_calls_total{namespace="first",service="transcription",outcome="failed"}
        values: _x10 5x48
      - series: lyceum_migrations_pending{namespace="unfinished"}
        values: 33x59
      - series: lyceum_background_failures_total{namespace="unfinished"}
        values: 0+1x59
      - series: lyceum_migrations_pending{namespace="finished"}
        values: 0x35 33x10 0x12
      - series: lyceum_background_failures_total{namespace="finished"}
        values: 0x35 0+1x10 10x12
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing",severity="warning"})
        eval_time: 46m
        exp_samples:
          - { labels: '{alertname="LyceumRunnerFailing",namespace="burst"}', value: 1 }
          - { labels: '{alertname="LyceumRunnerFailing",namespace="quiet"}', value: 1 }
          - { labels: '{alertname="LyceumChatModelFailing",namespace="quiet"}', value: 1 }
          - { labels: '{alertname="LyceumProviderFailing",namespace="first"}', value: 1 }
          - { labels: '{alertname="LyceumUpdateUnfinished",namespace="unfinished"}', value: 1 }
          - { labels: '{alertname="LyceumBackgroundWorkFailing",namespace="unfinished"}', value: 1 }
