{{- if eq .Values.size "fleet" }}
# Runs before any pod changes. If it fails, the old pods keep running, and the job stays so that you can read its log.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "lyceum.metadata" (list $ "migrate") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 4
  podFailurePolicy:
    rules:
      # Wrong settings, or a database that Lyceum refuses. Trying again wouldn't help.
      - action: FailJob
        onExitCodes: { operator: In, values: [73, 78] }
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget, status: "True" }]
  template:
    metadata:
      labels: {{- include "lyceum.componentSelector" (list $ "migrate") | nindent 8 }}
    spec:
      {{- include "lyceum.podBasics" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: migrate
          {{- include "lyceum.containerBasics" . | nindent 10 }}
          args: [database, migrate{{ if and .Values.canary.enabled (not .Values.canary.allowMigrations) }}, --reversible-only{{ end }}]
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 1Gi }
          envFrom:
            - secretRef: { name: {{ .Values.settingsSecret }} }
          {{- if or .Values.settings .Values.env }}
          # So that it reaches the database as the pods do, and a misspelled setting stops the upgrade here.
          env:
            {{- include "lyceum.settingsEnv" .Values.settings | trim | nindent 12 }}
            {{- range $name, $value := .Values.env }}
            - name: {{ $name }}
              value: {{ $value | quote }}
            {{- end }}
          {{- end }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
{{- end }}
