{{- if eq .Values.size "fleet" }}
{{- $targets := .Values.autoscaling }}
{{- $socketRole := ternary "live" "web" (not (empty (include "lyceum.hasLivePods" .))) }}
{{- range $role := include "lyceum.fleetRoles" . | splitList " " }}
{{- $pods := get $.Values.fleet $role }}
---
{{- if eq $targets.metrics "keda" }}
{{- $own := printf "namespace=%q,job=\"lyceum\"" $.Release.Namespace }}
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {{- include "lyceum.metadata" (list $ $role) | nindent 2 }}
spec:
  scaleTargetRef:
    {{- include "lyceum.workloadKind" (list $ $role) | nindent 4 }}
    name: {{ include "lyceum.name" $ }}-{{ $role }}
  minReplicaCount: {{ $pods.minReplicas }}
  maxReplicaCount: {{ $pods.maxReplicas }}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior: {{- include "lyceum.scalingBehavior" $ | nindent 8 }}
  triggers:
    - type: cpu
      metricType: Utilization
      metadata:
        value: {{ $targets.cpuPercent | quote }}
    {{- if eq $role $socketRole }}
    - type: prometheus
      metadata:
        serverAddress: {{ $.Values.monitoring.prometheusUrl }}
        query: sum(lyceum_sockets{ {{- $own }},role="{{ $role }}"})
        threshold: {{ $targets.socketsPerPod | quote }}
    {{- else if eq $role "worker" }}
    - type: prometheus
      metadata:
        serverAddress: {{ $.Values.monitoring.prometheusUrl }}
        # Every pod reports the jobs of the whole school.
        query: max(lyceum_jobs_due{ {{- $own -}} })
        threshold: {{ $targets.dueJobsPerWorker | quote }}
    {{- end }}
{{- else }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {{- include "lyceum.metadata" (list $ $role) | nindent 2 }}
spec:
  scaleTargetRef:
    {{- include "lyceum.workloadKind" (list $ $role) | nindent 4 }}
    name: {{ include "lyceum.name" $ }}-{{ $role }}
  minReplicas: {{ $pods.minReplicas }}
  maxReplicas: {{ $pods.maxReplicas }}
  behavior: {{- include "lyceum.scalingBehavior" $ | nindent 4 }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: {{ $targets.cpuPercent }} }
    {{- if and (eq $targets.metrics "adapter") (eq $role $socketRole) }}
    - type: Pods
      pods:
        metric: { name: lyceum_sockets }
        target: { type: AverageValue, averageValue: {{ $targets.socketsPerPod | quote }} }
    {{- else if and (eq $targets.metrics "adapter") (eq $role "worker") }}
    - type: External
      external:
        metric: { name: lyceum_jobs_due }
        target: { type: AverageValue, averageValue: {{ $targets.dueJobsPerWorker | quote }} }
    {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Removing a pod moves its connections, and the next lecture starts soon. So pods go slowly. */}}
{{- define "lyceum.scalingBehavior" -}}
scaleDown:
  stabilizationWindowSeconds: 900
  policies:
    - { type: Pods, value: 1, periodSeconds: 120 }
{{- end }}
