# The least that a school needs.
publicUrl: https://school.example
trustedProxies: [10.244.0.0/16]
image: { repository: registry.example/lyceum }
