locals {
  pod_network = "10.244.0.0/16"
}

resource "azurerm_kubernetes_cluster" "school" {
  name                              = var.name
  resource_group_name               = azurerm_resource_group.school.name
  location                          = var.location
  dns_prefix                        = var.name
  sku_tier                          = "Standard"
  automatic_upgrade_channel         = "patch"
  role_based_access_control_enabled = true

  default_node_pool {
    name                        = "lyceum"
    temporary_name_for_rotation = "rotating"
    vm_size                     = var.machines.size
    vnet_subnet_id              = azurerm_subnet.kubernetes.id
    zones                       = ["1", "2", "3"]
    auto_scaling_enabled        = true
    min_count                   = var.machines.min
    max_count                   = var.machines.max

    # Pods keep the search index and copies of files on the machine's own disks. Azure only encrypts all of those with this.
    host_encryption_enabled = true

    upgrade_settings {
      max_surge = "33%"
    }
  }

  identity {
    type = "SystemAssigned"
  }

  api_server_access_profile {
    authorized_ip_ranges = var.admin_networks
  }

  # Without a policy engine, network policies would do nothing.
  network_profile {
    network_plugin      = "azure"
    network_plugin_mode = "overlay"
    network_data_plane  = "cilium"
    network_policy      = "cilium"
    pod_cidr            = local.pod_network
  }

  storage_profile {
    blob_driver_enabled = true
  }

  web_app_routing {
    dns_zone_ids = [azurerm_dns_zone.school.id]
  }

  workload_autoscaler_profile {
    keda_enabled = true
  }
}

resource "azurerm_role_assignment" "network" {
  scope                = azurerm_subnet.kubernetes.id
  role_definition_name = "Network Contributor"
  principal_id         = azurerm_kubernetes_cluster.school.identity[0].principal_id
}

resource "azurerm_role_assignment" "dns" {
  scope                = azurerm_dns_zone.school.id
  role_definition_name = "DNS Zone Contributor"
  principal_id         = azurerm_kubernetes_cluster.school.web_app_routing[0].web_app_routing_identity[0].object_id
}
