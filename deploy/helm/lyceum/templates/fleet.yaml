{{- if eq .Values.size "fleet" }}
{{- range $role := include "lyceum.fleetRoles" . | splitList " " }}
{{- $pods := get $.Values.fleet $role }}
{{- $isCanary := and $.Values.canary.enabled (eq $role "web") }}
---
{{ include "lyceum.workloadKind" (list $ $role) }}
metadata:
  {{- include "lyceum.metadata" (list $ $role) | nindent 2 }}
  {{- if and $.Values.canary.enabled (not $isCanary) }}
  annotations:
    # Argo CD only updates these once the canary has passed.
    argocd.argoproj.io/sync-wave: "1"
  {{- end }}
spec:
  # Only the autoscaler sets replicas, also if their number is fixed. Otherwise an upgrade could reset it.
  minReadySeconds: 5
  selector:
    matchLabels: {{- include "lyceum.componentSelector" (list $ $role) | nindent 6 }}
  strategy:
    {{- if $isCanary }}
    canary:
      maxSurge: 25%
      maxUnavailable: 0
      analysis:
        # After the first step, so that there are new pods to measure.
        startingStep: 1
        templates:
          - templateName: {{ include "lyceum.name" $ }}-errors
        args:
          - name: hash
            valueFrom: { podTemplateHashValue: Latest }
      steps:
        {{- range $.Values.canary.steps }}
        - setWeight: {{ . }}
        - pause: { duration: {{ $.Values.canary.stepDuration }} }
        {{- end }}
    {{- else }}
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 0
    {{- end }}
  template: {{- include "lyceum.pod" (list $ $role $pods.resources) | nindent 4 }}
{{- end }}
{{- end }}
