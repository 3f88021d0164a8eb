{{/* Short enough for the longest suffix. */}}
{{- define "lyceum.name" -}}
{{- ternary .Release.Name (printf "%s-lyceum" .Release.Name) (contains "lyceum" .Release.Name) | trunc 45 | trimSuffix "-" -}}
{{- end }}

{{/* Selects every pod of this release. */}}
{{- define "lyceum.selector" -}}
app.kubernetes.io/name: lyceum
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* Selects the pods of one component. Takes (list $ COMPONENT). */}}
{{- define "lyceum.componentSelector" -}}
{{ include "lyceum.selector" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "lyceum.labels" -}}
{{ include "lyceum.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The name and labels of an object. Takes (list $ SUFFIX). */}}
{{- define "lyceum.metadata" -}}
name: {{ include "lyceum.name" (first .) }}{{ with last . }}-{{ . }}{{ end }}
namespace: {{ (first .).Release.Namespace }}
labels:
  {{- include "lyceum.labels" (first .) | nindent 2 }}
{{- end }}

{{/* The roles of a fleet that have pods, separated by spaces. */}}
{{- define "lyceum.fleetRoles" -}}
web {{ if include "lyceum.hasLivePods" . }}live {{ end }}worker
{{- end }}

{{- define "lyceum.hasLivePods" -}}
{{ if and (eq .Values.size "fleet") .Values.fleet.live.maxReplicas }}true{{ end }}
{{- end }}

{{/* The kind of object that runs a role of a fleet. Takes (list $ ROLE). */}}
{{- define "lyceum.workloadKind" -}}
{{- if and (first .).Values.canary.enabled (eq (last .) "web") -}}
apiVersion: argoproj.io/v1alpha1
kind: Rollout
{{- else -}}
apiVersion: apps/v1
kind: Deployment
{{- end }}
{{- end }}

{{/* Of the tutoring server or the runner. Takes (list $ ROLE). */}}
{{- define "lyceum.tlsSecret" -}}
{{ (get (first .).Values (last .)).tlsSecret | default (printf "%s-%s-tls" (include "lyceum.name" (first .)) (last .)) }}
{{- end }}

{{/* Where students' code runs. */}}
{{- define "lyceum.runsNamespace" -}}
{{ printf "%s-%s" .Release.Namespace (include "lyceum.name" .) | trunc 58 }}-runs
{{- end }}

{{/* The storage class that the chart creates, if any. Classes have no namespace, so its name includes that. */}}
{{- define "lyceum.encryptedClass" -}}
{{- if and (eq .Values.size "cluster") .Values.cluster.encryption.cloud -}}
{{ .Release.Namespace }}-{{ include "lyceum.name" . }}-encrypted
{{- end }}
{{- end }}
