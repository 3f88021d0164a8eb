{{- if .Values.canary.enabled }}
{{- $new := printf "namespace=%q,job=\"lyceum\",rollouts_pod_template_hash=\"{{args.hash}}\"" .Release.Namespace }}
apiVersion: argoproj.io/v1alpha1
kind: AnalysisTemplate
metadata: {{- include "lyceum.metadata" (list $ "errors") | nindent 2 }}
spec:
  args:
    - name: hash
  metrics:
    - name: error-rate
      # Prometheus needs two scrapes for a rate.
      initialDelay: 1m
      interval: 30s
      # The second bad measurement rolls back.
      failureLimit: 1
      # The result is 0 for pods without errors, and empty if none can be scraped, which counts as bad too.
      successCondition: len(result) > 0 && result[0] <= {{ .Values.canary.errorRateMax }}
      provider:
        prometheus:
          address: {{ .Values.monitoring.prometheusUrl }}
          query: >-
            sum(rate(lyceum_http_requests_total{ {{- $new }},status=~"5.."}[2m]))
            / (sum(rate(lyceum_http_requests_total{ {{- $new -}} }[2m])) > 0)
            or 0 * max(up{ {{- $new -}} } == 1)
{{- end }}
