# Service level objectives for the main journeys, with alerts on how fast their error budget is used
# (Google's Site Reliability Workbook, chapter 5, "Alerting on SLOs").
# `namespace` keeps schools in one Kubernetes cluster apart. Elsewhere it's empty.
groups:
  - name: lyceum-objectives
    rules:
      # The share of requests that may fail, or be slow, in 30 days.
      - record: objective:budget:ratio
        expr: vector(0.001)
        labels: { objective: availability }
      - record: objective:budget:ratio
        expr: vector(0.01)
        labels: { objective: latency }

      # The operations of each journey. `le` is the time in seconds that counts as fast, and must be a bucket's bound.
      - record: operation:journey:info
        expr: |
          group by (namespace, operation) (lyceum_http_requests_total{operation=~
            "identity.(signIn|studentLogin|facultyLogin|completeSignIn)"})
        labels: { journey: sign-in, le: "2.5" }
      - record: operation:journey:info
        expr: |
          group by (namespace, operation) (lyceum_http_requests_total{operation=~
            "courses.(listCourses|getCourse|getOutline)|materials.(getCourseContents|getMaterial|getPage)"})
        labels: { journey: course, le: "0.5" }
      - record: operation:journey:info
        expr: |
          group by (namespace, operation) (lyceum_http_requests_total{operation=~
            "assignments.(saveDraft|addDraftFile|submitDraft|submitAssignment)"})
        labels: { journey: submission, le: "2.5" }
      - record: operation:journey:info
        expr: |
          group by (namespace, operation) (lyceum_http_requests_total{operation=~
            "quizzes.(startAttempt|resumeAttempt|getAttempt|saveAnswer|submitAttempt)"})
        labels: { journey: quiz, le: "0.5" }
      - record: operation:journey:info
        expr: group by (namespace, operation) (lyceum_http_requests_total{operation="tutor.askLlm"})
        labels: { journey: tutor }

      # Availability. A refusal, such as a wrong password, is a correct answer. A stream can fail after status 200.
      - record: journey:events:rate5m
        expr: |
          sum by (namespace, journey) (
            rate(lyceum_http_requests_total[5m]) * on (namespace, operation) group_left (journey) operation:journey:info
          )
        labels: { objective: availability }
      - record: journey:bad_events:rate5m
        expr: |
          sum by (namespace, journey) (
            (
              rate(lyceum_http_requests_total{status=~"5.."}[5m])
              or rate(lyceum_stream_duration_seconds_count{outcome=~"bug|unavailable"}[5m])
            ) * on (namespace, operation) group_left (journey) operation:journey:info
          )
          or sum by (namespace, journey) (0 * journey:events:rate5m{objective="availability"})
        labels: { objective: availability }

      # Latency. The tutor is measured until its first text, and rooms until a batch is saved.
      - record: journey:events:rate5m
        expr: |
          sum by (namespace, journey) (
            rate(lyceum_http_request_duration_seconds_count[5m])
            * on (namespace, operation) group_left (journey) operation:journey:info{le!=""}
          )
        labels: { objective: latency }
      - record: journey:fast_events:rate5m
        expr: |
          sum by (namespace, journey) (
            rate(lyceum_http_request_duration_seconds_bucket[5m])
            * on (namespace, operation, le) group_left (journey) operation:journey:info
          )
        labels: { objective: latency }
      - record: journey:events:rate5m
        expr: sum by (namespace) (rate(lyceum_tutor_first_text_seconds_count[5m]))
        labels: { journey: tutor, objective: latency }
      - record: journey:fast_events:rate5m
        expr: sum by (namespace) (rate(lyceum_tutor_first_text_seconds_bucket{le="2.5"}[5m]))
        labels: { journey: tutor, objective: latency }
      - record: journey:events:rate5m
        expr: sum by (namespace) (rate(lyceum_room_commit_duration_seconds_count[5m]))
        labels: { journey: live, objective: latency }
      - record: journey:fast_events:rate5m
        expr: sum by (namespace) (rate(lyceum_room_commit_duration_seconds_bucket{le="0.5"}[5m]))
        labels: { journey: live, objective: latency }
      - record: journey:bad_events:rate5m
        expr: journey:events:rate5m - journey:fast_events:rate5m

      # At a burn rate of 1, the budget lasts exactly 30 days.
      - record: journey:burn_rate:5m
        expr: |
          journey:bad_events:rate5m / (journey:events:rate5m > 0)
          / on (objective) group_left objective:budget:ratio
      - record: journey:burn_rate:30m
        expr: |
          sum_over_time(journey:bad_events:rate5m[30m]) / (sum_over_time(journey:events:rate5m[30m]) > 0)
          / on (objective) group_left objective:budget:ratio
      - record: journey:burn_rate:1h
        expr: |
          sum_over_time(journey:bad_events:rate5m[1h]) / (sum_over_time(journey:events:rate5m[1h]) > 0)
          / on (objective) group_left objective:budget:ratio
      - record: journey:burn_rate:6h
        expr: |
          sum_over_time(journey:bad_events:rate5m[6h]) / (sum_over_time(journey:events:rate5m[6h]) > 0)
          / on (objective) group_left objective:budget:ratio

      # 2% of the budget in an hour, and still going on. At night, a single bad request would be enough for that, so
      # there must be at least 10 in 5 minutes.
      - record: journey:burning_fast:5m
        expr: |
          journey:burn_rate:5m > 14.4 and journey:burn_rate:1h > 14.4 and journey:bad_events:rate5m * 300 >= 10

      - alert: LyceumJourneyFailing
        expr: journey:burning_fast:5m{objective="availability"}
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'Requests of the journey "{{ $labels.journey }}" are failing'
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumjourneyfailing"
      - alert: LyceumJourneySlow
        expr: journey:burning_fast:5m{objective="latency"}
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'The journey "{{ $labels.journey }}" is slow'
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumjourneyslow"
      # 5% of the budget in 6 hours.
      - alert: LyceumErrorBudgetBurning
        expr: |
          journey:burn_rate:30m > 6 and journey:burn_rate:6h > 6
          and avg_over_time(journey:bad_events:rate5m[30m]) * 1800 >= 10
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'At this rate, the journey "{{ $labels.journey }}" will miss its {{ $labels.objective }} objective'
          runbook_url: "{{ $externalLabels.lyceum_docs }}/operate/alerts.md#lyceumerrorbudgetburning"
