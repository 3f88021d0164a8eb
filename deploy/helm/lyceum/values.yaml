# docs/operate/kubernetes.md explains how to install. values.schema.json refuses unknown and invalid values.

# cluster: a few nodes that each keep a complete copy on their own volume. It needs nothing else.
# fleet: pods that keep nothing, on your PostgreSQL and S3, with autoscaling.
size: cluster

# Required. The address that people open, such as https://school.example.
publicUrl: ""
# Required. The networks of your ingress controller's pods, such as [10.244.0.0/16].
trustedProxies: []

image:
  # Required, unless you use the chart of a release, which names its own image.
  repository: ""
  # Default: the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The Secret whose entry master-key encrypts the school's files, backups and secrets. You create it, so that no upgrade
# can replace it.
masterKeySecret: lyceum-master-key
# A Secret with environment variables, such as LYCEUM_SMTP_URL. A fleet needs one with LYCEUM_DATABASE_URL.
settingsSecret: ""
# Any setting that isn't secret, by its name in docs/reference/settings.md, such as {mail-from: lyceum@school.example}.
# SCORM packages need content-url. The Ingress serves its host too, with a certificate in the Secret NAME-content-tls.
settings: {}
# Other environment variables, such as {OTEL_EXPORTER_OTLP_ENDPOINT: "http://collector:4318"}.
env: {}

cluster:
  # 1, 3, 5 or 7. You can raise it at any time. Before you lower it, read the guide.
  replicas: 3
  # Kubernetes doesn't let you change the storage, its class or its encryption later. Grow the claims themselves instead.
  storage: 50Gi
  storageClass: ""
  encryption:
    # aws, azure or google: creates a storage class with encrypted disks. Elsewhere, name an encrypted storageClass.
    cloud: ""
    # Your own key in that cloud's key service. Default: the provider's key.
    key: ""
  # Two copies on one machine fail together. Only turn this off to try things out.
  oneNodePerMachine: true
  resources: &resources
    requests: { cpu: 500m, memory: 1Gi }
    limits: { memory: 2Gi }

fleet:
  # A ReadWriteMany claim for the school's files, instead of LYCEUM_BLOBS_URL in settingsSecret.
  filesClaim: ""
  # Each role runs between minReplicas and maxReplicas pods. Make them equal to turn autoscaling off.
  web:
    minReplicas: 2
    maxReplicas: 10
    resources: *resources
  # With maxReplicas 0, the web pods hold the connections for live updates and games.
  live:
    minReplicas: 2
    maxReplicas: 10
    resources: *resources
  worker:
    minReplicas: 1
    maxReplicas: 5
    resources: *resources

backups:
  # The claim that gets the backups. Without one, none are made. You create it, so that uninstalling can't delete it.
  claim: ""
  schedule: "30 2 * * *"
  timeZone: Etc/UTC
  # The number of backups to keep.
  keep: 14
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }

autoscaling:
  # Of the requested CPU.
  cpuPercent: 70
  socketsPerPod: 5000
  dueJobsPerWorker: 20
  # How the autoscaler gets sockets and due jobs: through keda, through an adapter for Kubernetes' metrics APIs,
  # or not at all (none), which leaves only CPU.
  metrics: none

# Runs chat models in a pod of their own, instead of in every node. It needs LYCEUM_TUTOR_TOKEN in settingsSecret.
tutor:
  enabled: false
  replicas: 1
  # A Secret with tls.crt, tls.key and ca.crt for the name RELEASE-tutor. Default: cert-manager creates one.
  tlsSecret: ""
  # Settings of the tutoring server alone, such as model-url.
  settings: {}
  resources:
    requests: { cpu: "4", memory: 8Gi }
    limits: { memory: 16Gi }

# Tests programming assignments, with a Job for each run in a namespace of its own. It needs LYCEUM_RUNNER_TOKEN in
# settingsSecret. See docs/operate/runner.md.
runner:
  enabled: false
  replicas: 1
  # A Secret with tls.crt, tls.key and ca.crt for the name RELEASE-runner. Default: cert-manager creates one.
  tlsSecret: ""
  # Settings of the runner alone, such as runner-images, runner-networks and private-networks.
  settings: {}
  # It keeps up to 12 GB of built autograders.
  resources:
    requests: { cpu: 250m, memory: 512Mi, ephemeral-storage: 16Gi }
    limits: { memory: 3Gi }
  # For all runs together.
  quota: { pods: "32", limits.cpu: "32", limits.memory: 64Gi }

ingress:
  enabled: true
  # Default: the default class of your Kubernetes cluster.
  className: ""
  # The ClusterIssuer with which cert-manager gets the certificate. Without one, put yours in the Secret RELEASE-tls.
  clusterIssuer: ""
  annotations:
    # ingress-nginx would refuse uploads over 1 MB. Lyceum has its own limits.
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"

networkPolicy:
  enabled: true
  # The namespaces of your ingress controller and Prometheus. Default: any pod can reach the HTTP and gRPC ports.
  allowedNamespaces: []

monitoring:
  # Adds scraping and alerts for the Prometheus Operator, and dashboards for Grafana's sidecar.
  enabled: false
  # The labels that your Prometheus selects, such as {release: kube-prometheus-stack}.
  labels: {}
  # For KEDA and the canary, such as http://prometheus-operated.monitoring:9090.
  prometheusUrl: ""

# Releases the web pods of a fleet step by step with Argo Rollouts, and goes back if the new ones answer with errors.
canary:
  enabled: false
  # The share of new pods at each step, in percent.
  steps: [10, 50]
  stepDuration: 5m
  # The share of requests with a status of 500 or above that counts as a failure.
  errorRateMax: 0.01
  # A version that changes the database can't be rolled back, so it's refused unless you set this.
  allowMigrations: false

# For example, for a cloud role that can use the bucket.
serviceAccountAnnotations: {}
podAnnotations: {}
nodeSelector: {}
tolerations: []
# For example, for the certificate authority of your database.
extraVolumes: []
extraVolumeMounts: []
