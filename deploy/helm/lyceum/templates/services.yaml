apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "lyceum.metadata" (list $ "") | nindent 2 }}
  {{- with .Values.serviceAccountAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
---
apiVersion: v1
kind: Service
metadata: {{- include "lyceum.metadata" (list $ "") | nindent 2 }}
spec:
  selector: {{- include "lyceum.componentSelector" (list $ (ternary "web" "node" (eq .Values.size "fleet"))) | nindent 4 }}
  ports:
    - { name: http, port: 8080, targetPort: http }
    - { name: grpc, port: 50051, targetPort: grpc, appProtocol: kubernetes.io/h2c }
{{- if include "lyceum.hasLivePods" . }}
---
apiVersion: v1
kind: Service
metadata: {{- include "lyceum.metadata" (list $ "live") | nindent 2 }}
spec:
  selector: {{- include "lyceum.componentSelector" (list $ "live") | nindent 4 }}
  ports:
    - { name: http, port: 8080, targetPort: http }
{{- end }}
