version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    # Most hijacked versions are withdrawn within days. Security updates don't wait.
    cooldown:
      default-days: 7
    groups:
      small:
        update-types: [minor, patch]
    ignore:
      # Version 3 can't share a process with those that acme-client and the library for passkeys bring (certificate-libraries.test.ts).
      - dependency-name: "@peculiar/x509"
        update-types: [version-update:semver-major]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: docker
    directory: /
    schedule:
      interval: weekly
    ignore:
      - dependency-name: node
        update-types: [version-update:semver-major]
  - package-ecosystem: terraform
    directory: /deploy/terraform/azure
    schedule:
      interval: monthly
