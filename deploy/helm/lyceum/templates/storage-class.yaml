{{- if include "lyceum.encryptedClass" . }}
{{- $cloud := .Values.cluster.encryption.cloud }}
{{- $drivers := dict "aws" "ebs.csi.aws.com" "azure" "disk.csi.azure.com" "google" "pd.csi.storage.gke.io" }}
{{- $keyParameters := dict "aws" "kmsKeyId" "azure" "diskEncryptionSetID" "google" "disk-encryption-kms-key" }}
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: {{ include "lyceum.encryptedClass" . }}
  labels: {{- include "lyceum.labels" . | nindent 4 }}
provisioner: {{ get $drivers $cloud }}
# Deleting a claim or the namespace must not delete the school.
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
# Azure and Google encrypt every disk. AWS has to be asked.
parameters:
  {{- if eq $cloud "aws" }}
  type: gp3
  encrypted: "true"
  {{- else if eq $cloud "azure" }}
  skuName: Premium_LRS
  {{- else }}
  type: pd-balanced
  {{- end }}
  {{- with .Values.cluster.encryption.key }}
  {{ get $keyParameters $cloud }}: {{ . | quote }}
  {{- end }}
{{- end }}
