{{- /* What the schema can't say. All problems are reported together, before anything is changed. */}}
{{- $problems := list }}
{{- $isFleet := eq .Values.size "fleet" }}

{{- if not .Values.publicUrl }}
{{- $problems = append $problems "Set publicUrl to the address that people open, such as https://school.example." }}
{{- end }}
{{- if and (hasPrefix "http:" .Values.publicUrl) (not (regexMatch "^http://((.+[.])?localhost|127[0-9.]+)(:|$)" .Values.publicUrl)) }}
{{- $problems = append $problems "Set publicUrl to an https:// address. Browsers need that to sign in." }}
{{- end }}
{{- if not .Values.trustedProxies }}
{{- $problems = append $problems "Set trustedProxies to the network of your ingress controller's pods, such as {10.244.0.0/16}." }}
{{- end }}
{{- if not .Values.image.repository }}
{{- $problems = append $problems "Set image.repository to the place where you pushed the image." }}
{{- end }}
{{- if and (or $isFleet .Values.tutor.enabled .Values.runner.enabled) (not .Values.settingsSecret) }}
{{- $problems = append $problems "Set settingsSecret. A fleet needs LYCEUM_DATABASE_URL in it, a tutoring server LYCEUM_TUTOR_TOKEN, and a runner LYCEUM_RUNNER_TOKEN." }}
{{- end }}
{{- if and .Values.cluster.encryption.cloud .Values.cluster.storageClass }}
{{- $problems = append $problems "Set either cluster.encryption.cloud or cluster.storageClass. The first creates a class of its own." }}
{{- end }}
{{- if and .Values.cluster.encryption.key (not .Values.cluster.encryption.cloud) }}
{{- $problems = append $problems "Set cluster.encryption.cloud, or the key wouldn't be used." }}
{{- end }}
{{- range $role := include "lyceum.fleetRoles" . | splitList " " }}
{{- $pods := get $.Values.fleet $role }}
{{- if or (not $pods.minReplicas) (gt (int $pods.minReplicas) (int $pods.maxReplicas)) }}
{{- $problems = append $problems (printf "fleet.%s.minReplicas must be between 1 and fleet.%s.maxReplicas." $role $role) }}
{{- end }}
{{- end }}
{{- if and .Values.canary.enabled (not (and $isFleet .Values.monitoring.enabled)) }}
{{- $problems = append $problems "A canary needs size: fleet and monitoring.enabled. Nodes of a cluster are updated one at a time instead." }}
{{- end }}
{{- if and (or .Values.canary.enabled (eq .Values.autoscaling.metrics "keda")) (not .Values.monitoring.prometheusUrl) }}
{{- $problems = append $problems "Set monitoring.prometheusUrl. KEDA and the canary get their numbers there." }}
{{- end }}
{{- /* Values end up in Git, and in the description of every pod. */}}
{{- range $name, $value := .Values.settings }}
{{- if or (has $name (list "tutor-token" "runner-token" "demo-password")) (regexMatch "://[^/]*@" (toString $value)) }}
{{- $problems = append $problems (printf "The setting %s contains a secret. Put it in your settingsSecret as LYCEUM_%s." $name ($name | upper | replace "-" "_")) }}
{{- end }}
{{- end }}

{{- /* Every namespace has this ConfigMap. It isn't found by `helm template` and Argo CD, which can't see Secrets either. */}}
{{- $namespace := .Release.Namespace }}
{{- if lookup "v1" "ConfigMap" $namespace "kube-root-ca.crt" }}
{{- $key := .Values.masterKeySecret }}
{{- if not (lookup "v1" "Secret" $namespace $key | dig "data" "master-key" "") }}
{{- $command := printf "kubectl create secret generic %s --namespace %s --from-literal master-key=$(openssl rand -base64 32)" $key $namespace }}
{{- $problems = append $problems (printf "The Secret %s has no master-key. Put the school's key back, or for a new school, run: %s" $key $command) }}
{{- end }}
{{- if and .Values.backups.claim (not (lookup "v1" "PersistentVolumeClaim" $namespace .Values.backups.claim)) }}
{{- $problems = append $problems (printf "Create the claim %s in the namespace %s, or change backups.claim." .Values.backups.claim $namespace) }}
{{- end }}
{{- with $secret := .Values.settingsSecret }}
{{- $found := lookup "v1" "Secret" $namespace $secret }}
{{- $needed := dict "LYCEUM_DATABASE_URL" $isFleet "LYCEUM_TUTOR_TOKEN" $.Values.tutor.enabled "LYCEUM_RUNNER_TOKEN" $.Values.runner.enabled }}
{{- $_ := set $needed "LYCEUM_BLOBS_URL" (and $isFleet (not $.Values.fleet.filesClaim) (not (get $.Values.settings "blobs-url"))) }}
{{- if not $found }}
{{- $problems = append $problems (printf "Create the Secret %s in the namespace %s, or change settingsSecret." $secret $namespace) }}
{{- end }}
{{- range $variable, $isNeeded := $needed }}
{{- if and $isNeeded (not (dig "data" $variable "" $found)) }}
{{- $problems = append $problems (printf "Add %s to the Secret %s." $variable $secret) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Stopped nodes still count as voters, so stopping too many would leave no majority. */}}
{{- $running := lookup "apps/v1" "StatefulSet" $namespace (include "lyceum.name" .) | dig "spec" "replicas" 0 | int }}
{{- range $number := untilStep (int .Values.cluster.replicas) $running 1 }}
{{- $pod := printf "%s-%d" (include "lyceum.name" $) $number }}
{{- range lookup "v1" "Pod" $namespace $pod | dig "status" "containerStatuses" list }}
{{- if and .ready (not $isFleet) }}
{{- $problems = append $problems (printf "%s is still a member. Before you lower cluster.replicas, run: kubectl exec --namespace %s %s -- lyceum cluster leave --yes" $pod $namespace $pod) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- if $problems }}
{{- fail (printf "\n%s" (join "\n" $problems)) }}
{{- end }}
