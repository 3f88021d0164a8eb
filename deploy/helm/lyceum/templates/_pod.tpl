{{/* What every pod has, also those of hooks and tests. */}}
{{- define "lyceum.podBasics" -}}
# Kubernetes would add variables such as LYCEUM_PORT, and Lyceum refuses settings that it doesn't know.
enableServiceLinks: false
automountServiceAccountToken: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "lyceum.containerBasics" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
# So that `kubectl describe` shows why Lyceum refused to start.
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{- define "lyceum.masterKeyVolume" -}}
- name: master-key
  secret:
    secretName: {{ .Values.masterKeySecret }}
    defaultMode: 0400
    items: [{ key: master-key, path: master-key }]
{{- end }}

{{/* Settings by name as environment variables. */}}
{{- define "lyceum.settingsEnv" -}}
{{- range $name, $value := . }}
- name: LYCEUM_{{ $name | upper | replace "-" "_" }}
  value: {{ $value | toString | quote }}
{{- end }}
{{- end }}

{{/* The settings that the chart makes for a component, as YAML. Takes (list $ COMPONENT). */}}
{{- define "lyceum.ownSettings" -}}
{{- $ := first . }}
{{- $component := last . }}
{{- $name := include "lyceum.name" $ }}
# Lyceum can keep a folder of its own private, but not the root of a volume.
data: /data/school
{{- if eq $component "tutor" }}
roles: tutor
tls-cert: /secrets/tutor/tls.crt
tls-key: /secrets/tutor/tls.key
{{- else if eq $component "runner" }}
roles: runner
runner-engine: kubernetes
runner-namespace: {{ include "lyceum.runsNamespace" $ }}
tls-cert: /secrets/runner/tls.crt
tls-key: /secrets/runner/tls.key
{{- else }}
node-name: $(POD_NAME)
master-key: /secrets/school/master-key
public-url: {{ $.Values.publicUrl | quote }}
trusted-proxies: {{ join "," $.Values.trustedProxies | quote }}
# Time for the ingress controller and kube-proxy to stop sending requests to a pod that is being deleted.
drain-seconds: 10
{{- if $.Values.tutor.enabled }}
tutor-url: https://{{ $name }}-tutor:50051
{{- end }}
{{- if $.Values.runner.enabled }}
runner-url: https://{{ $name }}-runner:8080
{{- end }}
{{- if eq $component "node" }}
{{- $domain := printf "%s-peers.%s.svc:50061" $name $.Release.Namespace }}
{{- if include "lyceum.encryptedClass" $ }}
encrypted-volume: "yes"
{{- end }}
peer-host: 0.0.0.0
peer-address: $(POD_NAME).{{ $domain }}
peers: {{ range until (int $.Values.cluster.replicas) }}{{ if . }},{{ end }}{{ $name }}-{{ . }}.{{ $domain }}{{ end }}
{{- else }}
roles: {{ $component }}
{{- if $.Values.fleet.filesClaim }}
blobs-url: file:///files
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* The pod of a node, a role of a fleet, the tutoring server or the runner. Takes (list $ COMPONENT RESOURCES). */}}
{{- define "lyceum.pod" -}}
{{- $ := first . }}
{{- $component := index . 1 }}
{{- $isTutor := eq $component "tutor" }}
{{- $isRunner := eq $component "runner" }}
{{- $hasSchool := not (or $isTutor $isRunner) }}
{{- /* The servers whose certificate it has or trusts. */}}
{{- $servers := list }}
{{- range list "tutor" "runner" }}
{{- if and (get $.Values .).enabled (or $hasSchool (eq . $component)) }}{{ $servers = append $servers . }}{{ end }}
{{- end }}
{{- $hasFiles := and $.Values.fleet.filesClaim (eq $.Values.size "fleet") $hasSchool }}
{{- $selector := include "lyceum.componentSelector" (list $ $component) }}
{{- $settings := include "lyceum.ownSettings" (list $ $component) | fromYaml }}
{{- $settings = mergeOverwrite $settings (ternary $.Values (get $.Values $component) $hasSchool).settings -}}
metadata:
  labels: {{- $selector | nindent 4 }}
  {{- with $.Values.podAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- include "lyceum.podBasics" $ | nindent 2 }}
  serviceAccountName: {{ include "lyceum.name" $ }}{{ if $isRunner }}-runner{{ end }}
  # After draining, a node takes up to 15 seconds to finish its requests.
  terminationGracePeriodSeconds: {{ add 20 (get $settings "drain-seconds" | int) }}
  affinity:
    podAntiAffinity:
      {{- if and (eq $component "node") $.Values.cluster.oneNodePerMachine }}
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {{- $selector | nindent 14 }}
      {{- end }}
      preferredDuringSchedulingIgnoredDuringExecution:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - weight: 100
          podAffinityTerm:
            topologyKey: {{ . }}
            labelSelector:
              matchLabels: {{- $selector | nindent 16 }}
        {{- end }}
  {{- if gt (len $servers) 1 }}
  # Node reads additional authorities from one file only.
  initContainers:
    - name: authorities
      {{- include "lyceum.containerBasics" $ | nindent 6 }}
      resources: {{- toYaml (last .) | nindent 8 }}
      command: [sh, -c, "awk 1 /secrets/*/ca.crt > /tmp/ca.crt"]
      volumeMounts:
        - { name: tmp, mountPath: /tmp }
        {{- range $servers }}
        - { name: {{ . }}-tls, mountPath: /secrets/{{ . }}, readOnly: true }
        {{- end }}
  {{- end }}
  containers:
    - name: lyceum
      {{- include "lyceum.containerBasics" $ | nindent 6 }}
      resources: {{- toYaml (last .) | nindent 8 }}
      {{- if and $.Values.settingsSecret $hasSchool }}
      envFrom:
        - secretRef: { name: {{ $.Values.settingsSecret }} }
      {{- end }}
      env:
        - name: POD_NAME
          valueFrom: { fieldRef: { fieldPath: metadata.name } }
        {{- include "lyceum.settingsEnv" $settings | trim | nindent 8 }}
        {{- if not $hasSchool }}
        # It reads what students write, so it gets none of the other secrets.
        - name: LYCEUM_{{ upper $component }}_TOKEN
          valueFrom: { secretKeyRef: { name: {{ $.Values.settingsSecret }}, key: LYCEUM_{{ upper $component }}_TOKEN } }
        {{- else if $servers }}
        - name: NODE_EXTRA_CA_CERTS
          value: {{ if gt (len $servers) 1 }}/tmp/ca.crt{{ else }}/secrets/{{ first $servers }}/ca.crt{{ end }}
        {{- end }}
        {{- range $name, $value := $.Values.env }}
        - name: {{ $name }}
          value: {{ $value | quote }}
        {{- end }}
      ports:
        {{- if not $isTutor }}
        - { name: http, containerPort: 8080 }
        {{- end }}
        {{- if has $component (list "node" "web" "tutor") }}
        - { name: grpc, containerPort: 50051 }
        {{- end }}
        {{- if eq $component "node" }}
        - { name: peer, containerPort: 50061 }
        {{- end }}
      {{- $alive := ternary "tcpSocket: { port: grpc }" "httpGet: { path: /healthz, port: http }" $isTutor }}
      {{- if $isRunner }}{{ $alive = replace " }" ", scheme: HTTPS }" $alive }}{{ end }}
      # The port only opens once a new node has its data or its search index, which can take minutes.
      startupProbe:
        {{ $alive }}
        periodSeconds: 2
        timeoutSeconds: 5
        failureThreshold: 900
      # It doesn't depend on the database or a leader, because a restart wouldn't bring those back.
      livenessProbe:
        {{ $alive }}
        timeoutSeconds: 10
        failureThreshold: 6
      readinessProbe:
        {{ $alive | replace "/healthz" "/readyz" }}
        periodSeconds: 2
        timeoutSeconds: 5
        failureThreshold: 2
      volumeMounts:
        - { name: data, mountPath: /data }
        - { name: tmp, mountPath: /tmp }
        {{- if $hasSchool }}
        - { name: master-key, mountPath: /secrets/school, readOnly: true }
        {{- end }}
        {{- range $servers }}
        - { name: {{ . }}-tls, mountPath: /secrets/{{ . }}, readOnly: true }
        {{- end }}
        {{- if $isRunner }}
        - { name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true }
        {{- end }}
        {{- if $hasFiles }}
        - { name: files, mountPath: /files }
        {{- end }}
        {{- with $.Values.extraVolumeMounts }}{{ toYaml . | nindent 8 }}{{ end }}
  volumes:
    - { name: tmp, emptyDir: {} }
    {{- if ne $component "node" }}
    - { name: data, emptyDir: {} }
    {{- end }}
    {{- if $hasSchool }}
    {{- include "lyceum.masterKeyVolume" $ | nindent 4 }}
    {{- end }}
    {{- if $isRunner }}
    - name: account
      projected:
        sources:
          - serviceAccountToken: { path: token }
          - configMap: { name: kube-root-ca.crt }
    {{- end }}
    {{- range $servers }}
    - name: {{ . }}-tls
      secret:
        secretName: {{ include "lyceum.tlsSecret" (list $ .) }}
        defaultMode: 0400
        {{- if $hasSchool }}
        items: [{ key: ca.crt, path: ca.crt }]
        {{- end }}
    {{- end }}
    {{- if $hasFiles }}
    - name: files
      persistentVolumeClaim: { claimName: {{ $.Values.fleet.filesClaim }} }
    {{- end }}
    {{- with $.Values.extraVolumes }}{{ toYaml . | nindent 4 }}{{ end }}
{{- end }}
