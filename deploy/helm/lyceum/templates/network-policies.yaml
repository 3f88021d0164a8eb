{{- if .Values.networkPolicy.enabled }}
# Only incoming connections are limited. Where Lyceum connects to depends on what the school's admins set up.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "lyceum.metadata" (list $ "") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "lyceum.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "lyceum.selector" . | nindent 14 }}
---
# The peer port, the tutoring server and the runner stay closed to everyone else.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "lyceum.metadata" (list $ "public") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "lyceum.selector" . | nindent 6 }}
    matchExpressions:
      - { key: app.kubernetes.io/component, operator: In, values: [node, web, live, worker] }
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 8080
        - port: 50051
      {{- with .Values.networkPolicy.allowedNamespaces }}
      from:
        - namespaceSelector:
            matchExpressions:
              - { key: kubernetes.io/metadata.name, operator: In, values: {{ toJson . }} }
      {{- end }}
{{- end }}
