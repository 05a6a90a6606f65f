# The plan fails if the gate fails, and shows the verdict and the causes. The cause version-skew/upgrade-path is a
# skipped minor. After the upgrade, allow-reached lets plans pass again.
#
# This checks only version skew, because it also runs when no upgrade is due. It passes beside a control plane node that
# is down. For the plan that you apply as the upgrade, add &preflight=true to the url: the answer is then GO or STOP.
#
# Give the cluster's resource `depends_on = [data.http.skew]`. Without it, a run with -target skips this check.
#
# If the gate server cannot read the cluster (503), the provider tries again and then fails without the gate server's reason: it is in
# the gate server's log.
#
# Needs the provider hashicorp/http 3.3 or newer. Run with OpenTofu 1.11.5 and the provider 3.6.0.
variable "skew_gate" {
  description = "The address of the gate server, such as https://kubectl-skew-gate.kubectl-skew.svc"
  type        = string
}
variable "skew_token" {
  type      = string
  sensitive = true
}
variable "skew_ca_cert_pem" {
  description = "The authority of the gate server's certificate, if the system does not trust it"
  type        = string
  default     = null
}
variable "kubernetes_version" { type = string }

data "http" "skew" {
  url                = "${var.skew_gate}/v1/gate?allow-reached=true&fail-on-skip=true&target=${urlencode(var.kubernetes_version)}"
  request_headers    = { Authorization = "Bearer ${var.skew_token}" }
  ca_cert_pem        = var.skew_ca_cert_pem
  request_timeout_ms = 90000

  retry {
    attempts = 5
  }

  lifecycle {
    postcondition {
      condition = self.status_code == 200
      error_message = try(format(
        "Gate fails: %s · %s",
        join(", ", jsondecode(self.response_body).gateCauses),
        jsondecode(self.response_body).summary.text,
      ), self.response_body)
    }
  }
}
