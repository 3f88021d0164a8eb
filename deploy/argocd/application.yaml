# A fleet that Argo CD keeps as this file says, with a canary for each new version. See docs/operate/kubernetes.md.
# Copy it to your own repository, and replace every address that ends in .example.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: lyceum
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: lyceum
  source:
    # Where a release published the chart, without oci://.
    repoURL: registry.example/charts
    chart: lyceum
    # To update, change this and commit.
    targetRevision: 0.5.0
    helm:
      valuesObject:
        size: fleet
        publicUrl: https://school.example
        trustedProxies: [10.244.0.0/16]
        settingsSecret: lyceum-settings
        ingress:
          clusterIssuer: letsencrypt
        autoscaling:
          metrics: keda
        monitoring:
          enabled: true
          prometheusUrl: http://prometheus-operated.monitoring:9090
        canary:
          enabled: true
  syncPolicy:
    # Without selfHeal, a sync that stopped at a failed canary isn't started again until you commit.
    automated:
      prune: true
    retry:
      limit: 0
