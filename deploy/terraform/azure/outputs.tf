locals {
  database = "postgres://lyceum:${replace(urlencode(var.database_password), "+", "%20")}@${azurerm_postgresql_flexible_server.school.fqdn}"
  options  = "${azurerm_postgresql_flexible_server_database.school.name}?sslmode=verify-full"
  claim    = "lyceum-files"
  size     = "100Ti"
}

output "name_servers" {
  description = "Add these as NS records for the school's address in its parent zone."
  value       = azurerm_dns_zone.school.name_servers
}

output "database_url" {
  description = "For LYCEUM_DATABASE_URL, through PgBouncer."
  value       = "${local.database}:6432/${local.options}"
  sensitive   = true
}

output "bus_url" {
  description = "For LYCEUM_BUS_URL. Messages between nodes need a direct connection."
  value       = "${local.database}:5432/${local.options}"
  sensitive   = true
}

output "files_volume" {
  description = "The volume with the school's files and its claim, for kubectl apply."
  value = yamlencode({
    apiVersion = "v1"
    kind       = "List"
    items = [
      {
        apiVersion = "v1"
        kind       = "PersistentVolume"
        metadata   = { name = local.claim }
        spec = {
          capacity                      = { storage = local.size }
          accessModes                   = ["ReadWriteMany"]
          persistentVolumeReclaimPolicy = "Retain"
          # A file that one node has stored must be there for all others right away.
          mountOptions = ["nconnect=4", "lookupcache=positive", "actimeo=1"]
          csi = {
            driver       = "blob.csi.azure.com"
            volumeHandle = "${azurerm_storage_account.files.name}_${azurerm_storage_container.files.name}"
            volumeAttributes = {
              protocol       = "nfs"
              resourceGroup  = azurerm_resource_group.school.name
              storageAccount = azurerm_storage_account.files.name
              containerName  = azurerm_storage_container.files.name

              # A new container belongs to root, and Lyceum doesn't run as root.
              mountPermissions = "0777"
            }
          }
        }
      },
      {
        apiVersion = "v1"
        kind       = "PersistentVolumeClaim"
        metadata   = { name = local.claim }
        spec = {
          accessModes      = ["ReadWriteMany"]
          resources        = { requests = { storage = local.size } }
          storageClassName = ""
          volumeName       = local.claim
        }
      },
    ]
  })
}

output "trusted_proxies" {
  description = "For LYCEUM_TRUSTED_PROXIES: the network of the ingress controller's pods."
  value       = local.pod_network
}

output "helm_values" {
  description = "Values for Lyceum's chart. Put database_url and bus_url in the Secret lyceum-settings."
  value = yamlencode({
    size           = "fleet"
    publicUrl      = "https://${var.domain}"
    trustedProxies = [local.pod_network]
    settingsSecret = "lyceum-settings"
    settings       = { encrypted-volume = "yes" }
    fleet          = { filesClaim = local.claim }
    ingress = {
      className = "webapprouting.kubernetes.azure.com"
      annotations = {
        # Lyceum limits uploads itself, and finishing a large one takes a while.
        "nginx.ingress.kubernetes.io/proxy-body-size"         = "0"
        "nginx.ingress.kubernetes.io/proxy-request-buffering" = "off"
        "nginx.ingress.kubernetes.io/proxy-read-timeout"      = "300"
      }
    }
  })
}
