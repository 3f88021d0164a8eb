# Plans the module against a simulated Azure, which checks the provider's schema and our own rules.
mock_provider "azurerm" {
  mock_resource "azurerm_subnet" {
    defaults = { id = "/subscriptions/0/resourceGroups/g/providers/Microsoft.Network/virtualNetworks/n/subnets/s" }
  }
  mock_resource "azurerm_virtual_network" {
    defaults = { id = "/subscriptions/0/resourceGroups/g/providers/Microsoft.Network/virtualNetworks/n" }
  }
  mock_resource "azurerm_dns_zone" {
    defaults = { id = "/subscriptions/0/resourceGroups/g/providers/Microsoft.Network/dnsZones/z" }
  }
  mock_resource "azurerm_private_dns_zone" {
    defaults = { id = "/subscriptions/0/resourceGroups/g/providers/Microsoft.Network/privateDnsZones/z" }
  }
  mock_resource "azurerm_storage_account" {
    defaults = { id = "/subscriptions/0/resourceGroups/g/providers/Microsoft.Storage/storageAccounts/a" }
  }
  mock_resource "azurerm_postgresql_flexible_server" {
    defaults = {
      id   = "/subscriptions/0/resourceGroups/g/providers/Microsoft.DBforPostgreSQL/flexibleServers/s"
      fqdn = "database.example"
    }
  }
  mock_resource "azurerm_kubernetes_cluster" {
    defaults = {
      web_app_routing = { web_app_routing_identity = [{ object_id = "1", client_id = "2", user_assigned_identity_id = "3" }] }
    }
  }
}

variables {
  name              = "lindenfeld"
  location          = "westeurope"
  domain            = "learn.lindenfeld.example"
  database_password = "a long password/with+signs@in it"
  admin_networks    = ["203.0.113.0/24"]
}

run "the_data_is_private" {
  command = plan
  assert {
    condition     = !azurerm_postgresql_flexible_server.school.public_network_access_enabled
    error_message = "The database can be reached from the internet."
  }
  assert {
    condition     = azurerm_storage_account.files.network_rules[0].default_action == "Deny"
    error_message = "The files can be reached from the internet."
  }
  assert {
    condition     = output.database_url == "postgres://lyceum:a%20long%20password%2Fwith%2Bsigns%40in%20it@database.example:6432/lyceum?sslmode=verify-full"
    error_message = "The address doesn't escape the password, or doesn't verify the server."
  }
}

run "the_disks_are_encrypted" {
  command = plan
  assert {
    condition     = azurerm_kubernetes_cluster.school.default_node_pool[0].host_encryption_enabled && azurerm_storage_account.files.infrastructure_encryption_enabled
    error_message = "helm_values says that the volumes are encrypted, but they aren't."
  }
}

run "the_chart_knows_the_values" {
  command = plan
  assert {
    condition     = length(setsubtract(keys(yamldecode(output.helm_values)), keys(yamldecode(file("../../helm/lyceum/values.yaml"))))) == 0
    error_message = "helm_values has a value that the chart would refuse."
  }
}

run "wrong_values_are_refused" {
  command = plan
  variables {
    domain            = "https://learn.lindenfeld.example"
    database_password = "short"
    admin_networks    = []
  }
  expect_failures = [var.domain, var.database_password, var.admin_networks]
}
