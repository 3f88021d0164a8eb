terraform {
  required_version = ">= 1.8"
  required_providers {
    azurerm = {
      source  = "registry.terraform.io/hashicorp/azurerm"
      version = "~> 4.74"
    }
  }
}

# It takes the subscription from ARM_SUBSCRIPTION_ID, and the account from `az login`.
provider "azurerm" {
  features {}
}
