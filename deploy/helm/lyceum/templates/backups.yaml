{{- if .Values.backups.claim }}
{{- $name := include "lyceum.name" . }}
{{- $isFleet := eq .Values.size "fleet" }}
{{- $hasFiles := and $isFleet .Values.fleet.filesClaim }}
{{- $settings := dict "data" "/data/school" "master-key" "/secrets/school/master-key" }}
{{- if $hasFiles }}{{ $_ := set $settings "blobs-url" "file:///files" }}{{ end }}
{{- /* Only where the school is. Other settings can need what only its own pods have, such as a token. */}}
{{- $settings = mergeOverwrite $settings (pick .Values.settings "data" "blobs-url" "database-url") }}
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "lyceum.metadata" (list $ "backup") | nindent 2 }}
spec:
  schedule: {{ .Values.backups.schedule | quote }}
  timeZone: {{ .Values.backups.timeZone }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A job that can't be scheduled would otherwise hold up all later ones.
      activeDeadlineSeconds: 43200
      template:
        metadata:
          labels: {{- include "lyceum.componentSelector" (list $ "backup") | nindent 12 }}
          {{- with .Values.podAnnotations }}
          annotations: {{- toYaml . | nindent 12 }}
          {{- end }}
        spec:
          {{- include "lyceum.podBasics" . | nindent 10 }}
          serviceAccountName: {{ $name }}
          restartPolicy: Never
          {{- if not $isFleet }}
          # On the first node's machine, it can mount that node's volume and ask it through the socket there.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels: { statefulset.kubernetes.io/pod-name: {{ $name }}-0 }
          {{- end }}
          containers:
            - name: backup
              {{- include "lyceum.containerBasics" . | nindent 14 }}
              command: [sh, -ec]
              # Old backups are only deleted after a new one has been written and checked.
              args:
                - |
                  cd /backups
                  rm -f {{ $name }}-2*.backup.part
                  lyceum backup "{{ $name }}-`date -u +%Y-%m-%dT%H-%M-%S`.backup"
                  ls -r {{ $name }}-2*.backup | tail -n +{{ add1 .Values.backups.keep }} | xargs -r rm -v
              resources: {{- toYaml .Values.backups.resources | nindent 16 }}
              {{- if $isFleet }}
              envFrom:
                - secretRef: { name: {{ .Values.settingsSecret }} }
              {{- end }}
              env:
                {{- include "lyceum.settingsEnv" $settings | trim | nindent 16 }}
                {{- range $variable, $value := .Values.env }}
                - name: {{ $variable }}
                  value: {{ $value | quote }}
                {{- end }}
              volumeMounts:
                - { name: backups, mountPath: /backups }
                - { name: data, mountPath: /data }
                - { name: tmp, mountPath: /tmp }
                - { name: master-key, mountPath: /secrets/school, readOnly: true }
                {{- if $hasFiles }}
                - { name: files, mountPath: /files }
                {{- end }}
                {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 16 }}{{ end }}
          volumes:
            - name: backups
              persistentVolumeClaim: { claimName: {{ .Values.backups.claim }} }
            - name: data
              {{- if $isFleet }}
              emptyDir: {}
              {{- else }}
              persistentVolumeClaim: { claimName: data-{{ $name }}-0 }
              {{- end }}
            - { name: tmp, emptyDir: {} }
            {{- include "lyceum.masterKeyVolume" . | nindent 12 }}
            {{- if $hasFiles }}
            - name: files
              persistentVolumeClaim: { claimName: {{ .Values.fleet.filesClaim }} }
            {{- end }}
            {{- with .Values.extraVolumes }}{{ toYaml . | nindent 12 }}{{ end }}
{{- end }}
