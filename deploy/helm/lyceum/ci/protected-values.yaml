# A cluster on encrypted disks, with a backup each night.
publicUrl: https://school.example
trustedProxies: [10.244.0.0/16]
image: { repository: registry.example/lyceum }
cluster:
  encryption: { cloud: aws, key: "arn:aws:kms:eu-central-1:111122223333:key/example" }
backups: { claim: lyceum-backups, keep: 2 }
