{{- if .Values.tutor.enabled }}
{{- $name := printf "%s-tutor" (include "lyceum.name" .) }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "lyceum.metadata" (list $ "tutor") | nindent 2 }}
spec:
  replicas: {{ .Values.tutor.replicas }}
  selector:
    matchLabels: {{- include "lyceum.componentSelector" (list $ "tutor") | nindent 6 }}
  template: {{- include "lyceum.pod" (list $ "tutor" .Values.tutor.resources) | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata: {{- include "lyceum.metadata" (list $ "tutor") | nindent 2 }}
spec:
  selector: {{- include "lyceum.componentSelector" (list $ "tutor") | nindent 4 }}
  ports:
    - { name: grpc, port: 50051, targetPort: grpc }
{{- if not .Values.tutor.tlsSecret }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "lyceum.metadata" (list $ "tutor") | nindent 2 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "lyceum.metadata" (list $ "tutor") | nindent 2 }}
spec:
  secretName: {{ include "lyceum.tutorTlsSecret" . }}
  commonName: {{ $name }}
  dnsNames: [{{ $name }}]
  # Ten years, because nodes only read the certificates that they trust when they start.
  duration: 87600h
  issuerRef: { name: {{ $name }} }
{{- end }}
{{- end }}
