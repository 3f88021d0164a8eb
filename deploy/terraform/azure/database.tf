resource "azurerm_private_dns_zone" "database" {
  name                = "${var.name}.private.postgres.database.azure.com"
  resource_group_name = azurerm_resource_group.school.name
}

resource "azurerm_private_dns_zone_virtual_network_link" "database" {
  name                  = var.name
  resource_group_name   = azurerm_resource_group.school.name
  private_dns_zone_name = azurerm_private_dns_zone.database.name
  virtual_network_id    = azurerm_virtual_network.school.id
}

# Azure encrypts its disks and backups.
resource "azurerm_postgresql_flexible_server" "school" {
  name                          = var.name
  resource_group_name           = azurerm_resource_group.school.name
  location                      = var.location
  version                       = "17"
  sku_name                      = var.database.size
  storage_mb                    = var.database.storage_mb
  auto_grow_enabled             = true
  backup_retention_days         = 35
  administrator_login           = "lyceum"
  administrator_password        = var.database_password
  public_network_access_enabled = false
  delegated_subnet_id           = azurerm_subnet.database.id
  private_dns_zone_id           = azurerm_private_dns_zone.database.id

  high_availability {
    mode = "ZoneRedundant"
  }

  lifecycle {
    prevent_destroy = true
    # A failover swaps the zones, and the disk grows.
    ignore_changes = [zone, high_availability[0].standby_availability_zone, storage_mb]
  }

  depends_on = [azurerm_private_dns_zone_virtual_network_link.database]
}

resource "azurerm_postgresql_flexible_server_database" "school" {
  name      = "lyceum"
  server_id = azurerm_postgresql_flexible_server.school.id
  charset   = "UTF8"

  lifecycle {
    prevent_destroy = true
  }
}

# PgBouncer listens on port 6432, in transaction mode.
resource "azurerm_postgresql_flexible_server_configuration" "pooler" {
  name      = "pgbouncer.enabled"
  server_id = azurerm_postgresql_flexible_server.school.id
  value     = "true"
}
