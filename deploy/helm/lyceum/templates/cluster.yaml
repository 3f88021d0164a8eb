{{- if eq .Values.size "cluster" }}
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "lyceum.metadata" (list $ "") | nindent 2 }}
spec:
  replicas: {{ .Values.cluster.replicas }}
  serviceName: {{ include "lyceum.name" . }}-peers
  # No node is ready without a majority, so none may wait for another to be ready. Updates still go one at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels: {{- include "lyceum.componentSelector" (list $ "node") | nindent 6 }}
  template: {{- include "lyceum.pod" (list $ "node" .Values.cluster.resources) | nindent 4 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with include "lyceum.encryptedClass" . | default .Values.cluster.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.cluster.storage }}
---
# Gives each node a name that stays, also while it isn't ready.
apiVersion: v1
kind: Service
metadata: {{- include "lyceum.metadata" (list $ "peers") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "lyceum.componentSelector" (list $ "node") | nindent 4 }}
  ports:
    - { name: peer, port: 50061, targetPort: peer }
{{- end }}
