# Blob Storage doesn't speak S3. Pods mount it over NFS instead, and Lyceum uses it as a shared folder.
resource "azurerm_storage_account" "files" {
  name                              = "${var.name}files"
  resource_group_name               = azurerm_resource_group.school.name
  location                          = var.location
  account_tier                      = "Standard"
  account_replication_type          = "ZRS"
  is_hns_enabled                    = true
  nfsv3_enabled                     = true
  infrastructure_encryption_enabled = true
  allow_nested_items_to_be_public   = false

  # NFS has no sign-in, so the network is what protects the files.
  network_rules {
    default_action             = "Deny"
    bypass                     = ["AzureServices"]
    virtual_network_subnet_ids = [azurerm_subnet.kubernetes.id]
  }

  lifecycle {
    prevent_destroy = true
  }
}

resource "azurerm_storage_container" "files" {
  name               = "files"
  storage_account_id = azurerm_storage_account.files.id

  lifecycle {
    prevent_destroy = true
  }
}
