{{- if .Values.runner.enabled }}
{{- $name := printf "%s-runner" (include "lyceum.name" .) }}
{{- $runs := include "lyceum.runsNamespace" . }}
{{- include "lyceum.server" (list $ "runner" "http" 8080) }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "lyceum.metadata" (list $ "runner") | nindent 2 }}
---
apiVersion: v1
kind: Namespace
metadata:
  name: {{ $runs }}
  labels:
    {{- include "lyceum.labels" . | nindent 4 }}
    # So that not even the runner can start a privileged pod. Autograders are root, which "restricted" would refuse.
    pod-security.kubernetes.io/enforce: baseline
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: runs, namespace: {{ $runs }} }
spec:
  hard: {{- toYaml .Values.runner.quota | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: runner, namespace: {{ $runs }} }
rules:
  - { apiGroups: [batch], resources: [jobs], verbs: [create, delete] }
  - { apiGroups: [""], resources: [pods], verbs: [list] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [get, create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: runner, namespace: {{ $runs }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: runner }
subjects: [{ kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }} }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: {{ $runs }} }
rules:
  - { apiGroups: [node.k8s.io], resources: [runtimeclasses], resourceNames: [gvisor], verbs: [get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: {{ $runs }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $runs }} }
subjects: [{ kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }} }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: no-network, namespace: {{ $runs }} }
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
{{- $networks := dict }}
{{- range $setting := list "runner-networks" "private-networks" }}
{{- $found := list }}
{{- range get $.Values.runner.settings $setting | nospace | splitList "," | compact }}
{{- $found = append $found (ternary . (printf "%s/%s" . (ternary "128" "32" (contains ":" .))) (contains "/" .)) }}
{{- end }}
{{- $_ := set $networks $setting $found }}
{{- end }}
# An autograder's setup.sh reaches the cluster's DNS, public IPv4 addresses and runner-networks.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: setup, namespace: {{ $runs }} }
spec:
  podSelector:
    matchLabels: { lyceum/purpose: setup }
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
      ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
              - 0.0.0.0/8
              - 10.0.0.0/8
              - 100.64.0.0/10
              - 127.0.0.0/8
              # Azure's agent for its machines.
              - 168.63.129.16/32
              - 169.254.0.0/16
              - 172.16.0.0/12
              - 192.0.0.0/24
              - 192.168.0.0/16
              - 198.18.0.0/15
              - 224.0.0.0/3
              {{- range get $networks "private-networks" }}
              {{- if not (contains ":" .) }}
              - {{ . }}
              {{- end }}
              {{- end }}
        {{- range get $networks "runner-networks" }}
        - ipBlock: { cidr: {{ quote . }} }
        {{- end }}
{{- end }}
