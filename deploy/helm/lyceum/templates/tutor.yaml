{{- if .Values.tutor.enabled }}
{{- include "lyceum.server" (list $ "tutor" "grpc" 50051) }}
{{- end }}
