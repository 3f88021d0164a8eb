# A fleet that only uses what Kubernetes itself knows.
size: fleet
publicUrl: https://school.example
trustedProxies: [10.244.0.0/16]
image: { repository: registry.example/lyceum, pullSecrets: [registry] }
settingsSecret: lyceum-settings
settings: { log-level: warn, drain-seconds: 20 }
env: { OTEL_EXPORTER_OTLP_ENDPOINT: "http://collector:4318" }
fleet: { filesClaim: lyceum-files }
autoscaling: { metrics: adapter }
tutor: { enabled: true, tlsSecret: tutor-tls }
runner:
  enabled: true
  settings: { runner-networks: "10.30.0.5, fd00:30::/64", private-networks: 198.51.100.0/24 }
ingress: { className: traefik, clusterIssuer: letsencrypt }
networkPolicy: { allowedNamespaces: [traefik, monitoring] }
nodeSelector: { kubernetes.io/os: linux }
tolerations: [{ key: school, operator: Exists }]
extraVolumes: [{ name: database-ca, configMap: { name: database-ca } }]
extraVolumeMounts: [{ name: database-ca, mountPath: /database-ca }]
backups: { claim: lyceum-backups }
