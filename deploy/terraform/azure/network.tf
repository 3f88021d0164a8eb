resource "azurerm_resource_group" "school" {
  name     = var.name
  location = var.location
}

resource "azurerm_virtual_network" "school" {
  name                = var.name
  resource_group_name = azurerm_resource_group.school.name
  location            = var.location
  address_space       = ["10.20.0.0/16"]
}

resource "azurerm_subnet" "kubernetes" {
  name                 = "kubernetes"
  resource_group_name  = azurerm_resource_group.school.name
  virtual_network_name = azurerm_virtual_network.school.name
  address_prefixes     = ["10.20.0.0/22"]
  service_endpoints    = ["Microsoft.Storage"]
}

resource "azurerm_subnet" "database" {
  name                 = "database"
  resource_group_name  = azurerm_resource_group.school.name
  virtual_network_name = azurerm_virtual_network.school.name
  address_prefixes     = ["10.20.4.0/27"]
  # PostgreSQL archives its log there, and Azure would add this itself.
  service_endpoints = ["Microsoft.Storage"]

  delegation {
    name = "postgresql"
    service_delegation {
      name    = "Microsoft.DBforPostgreSQL/flexibleServers"
      actions = ["Microsoft.Network/virtualNetworks/subnets/join/action"]
    }
  }
}

# The ingress controller adds the school's record.
resource "azurerm_dns_zone" "school" {
  name                = var.domain
  resource_group_name = azurerm_resource_group.school.name
}
