{{- range $component := ternary (include "lyceum.fleetRoles" .) "node" (eq .Values.size "fleet") | splitList " " }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "lyceum.metadata" (list $ $component) | nindent 2 }}
spec:
  maxUnavailable: 1
  # A broken pod must not keep a machine from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "lyceum.componentSelector" (list $ $component) | nindent 6 }}
{{- end }}
