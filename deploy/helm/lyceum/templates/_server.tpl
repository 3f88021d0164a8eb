{{/* The tutoring server or the runner, with its Service and certificate. Takes (list $ ROLE PORT_NAME PORT). */}}
{{- define "lyceum.server" }}
{{- $ := first . }}
{{- $role := index . 1 }}
{{- $values := get $.Values $role }}
{{- $name := printf "%s-%s" (include "lyceum.name" $) $role }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "lyceum.metadata" (list $ $role) | nindent 2 }}
spec:
  replicas: {{ $values.replicas }}
  selector:
    matchLabels: {{- include "lyceum.componentSelector" (list $ $role) | nindent 6 }}
  template: {{- include "lyceum.pod" (list $ $role $values.resources) | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata: {{- include "lyceum.metadata" (list $ $role) | nindent 2 }}
spec:
  selector: {{- include "lyceum.componentSelector" (list $ $role) | nindent 4 }}
  ports:
    - { name: {{ index . 2 }}, port: {{ last . }}, targetPort: {{ index . 2 }} }
{{- if not $values.tlsSecret }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "lyceum.metadata" (list $ $role) | nindent 2 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "lyceum.metadata" (list $ $role) | nindent 2 }}
spec:
  secretName: {{ include "lyceum.tlsSecret" (list $ $role) }}
  commonName: {{ $name }}
  dnsNames: [{{ $name }}]
  # Ten years, because nodes only read the certificates that they trust when they start.
  duration: 87600h
  issuerRef: { name: {{ $name }} }
{{- end }}
{{- end }}
