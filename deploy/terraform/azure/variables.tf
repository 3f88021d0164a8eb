variable "name" {
  description = "Starts the name of everything that is created. Storage accounts and database servers need one that is unique in all of Azure."
  type        = string
  validation {
    condition     = can(regex("^[a-z][a-z0-9]{2,18}$", var.name))
    error_message = "Use 3 to 19 lowercase letters and digits, starting with a letter."
  }
}

variable "location" {
  description = "An Azure region with availability zones, such as westeurope."
  type        = string
}

variable "domain" {
  description = "The address of the school, such as learn.school.example. It becomes a DNS zone."
  type        = string
  validation {
    condition     = can(regex("^([a-z0-9-]+\\.)+[a-z]{2,}$", var.domain))
    error_message = "Give only the name, without https:// or a path."
  }
}

variable "database_password" {
  description = "The password of PostgreSQL's user lyceum. It's kept in the state, so keep that private."
  type        = string
  sensitive   = true
  validation {
    condition     = length(var.database_password) >= 24
    error_message = "Use at least 24 characters, for example from: openssl rand -base64 24"
  }
}

variable "admin_networks" {
  description = "The networks that may reach the Kubernetes API, such as 203.0.113.0/24."
  type        = list(string)
  validation {
    condition     = length(var.admin_networks) > 0 && alltrue([for each in var.admin_networks : can(cidrhost(each, 0))])
    error_message = "Name at least one network, in CIDR notation."
  }
}

variable "machines" {
  description = "The machines that run Lyceum's pods. See docs/operate/sizing.md."
  type        = object({ size = optional(string, "Standard_D4ds_v5"), min = optional(number, 3), max = optional(number, 9) })
  default     = {}
  validation {
    condition     = var.machines.min >= 2 && var.machines.max >= var.machines.min
    error_message = "Keep at least two machines, so that one can fail, and a maximum that isn't below the minimum."
  }
}

variable "database" {
  description = "The size of PostgreSQL. Its disk grows by itself."
  type        = object({ size = optional(string, "GP_Standard_D4ds_v5"), storage_mb = optional(number, 131072) })
  default     = {}
}
