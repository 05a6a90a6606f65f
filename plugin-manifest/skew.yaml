apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: skew
spec:
  version: v0.1.0
  # The repository's address is a placeholder: install from a clone, with krew/install.
  homepage: https://github.com/kubectl-skew/kubectl-skew
  shortDescription: Check version skew before a cluster upgrade
  description: |
    Checks a cluster, or a saved dump of one, against the Kubernetes version skew
    policy: may the control plane be upgraded to a version, through which minors,
    which nodes must be upgraded first, and what is out of policy today. Shows
    every kubelet and kube-proxy against each minor on the way, the plan with the
    fewest node upgrades, and what was not assessed. Its exit code is a gate for
    pipelines. It only reads from the cluster.
  caveats: |
    To enable completion, run once:

        kubectl skew completion kubectl --install

    Before you uninstall, delete kubectl_complete-skew from krew's bin directory.
    On Windows, kubectl cannot complete plugins.
  platforms:
  - selector:
      matchLabels:
        os: linux
        arch: amd64
    bin: kubectl-skew
    uri: https://github.com/kubectl-skew/kubectl-skew/releases/download/v0.1.0/kubectl-skew_v0.1.0_linux_amd64.tar.gz
    sha256: "0000000000000000000000000000000000000000000000000000000000000000"
  - selector:
      matchLabels:
        os: linux
        arch: arm64
    bin: kubectl-skew
    uri: https://github.com/kubectl-skew/kubectl-skew/releases/download/v0.1.0/kubectl-skew_v0.1.0_linux_arm64.tar.gz
    sha256: "0000000000000000000000000000000000000000000000000000000000000000"
  - selector:
      matchLabels:
        os: darwin
        arch: amd64
    bin: kubectl-skew
    uri: https://github.com/kubectl-skew/kubectl-skew/releases/download/v0.1.0/kubectl-skew_v0.1.0_darwin_amd64.tar.gz
    sha256: "0000000000000000000000000000000000000000000000000000000000000000"
  - selector:
      matchLabels:
        os: darwin
        arch: arm64
    bin: kubectl-skew
    uri: https://github.com/kubectl-skew/kubectl-skew/releases/download/v0.1.0/kubectl-skew_v0.1.0_darwin_arm64.tar.gz
    sha256: "0000000000000000000000000000000000000000000000000000000000000000"
  - selector:
      matchLabels:
        os: windows
        arch: amd64
    bin: kubectl-skew.exe
    uri: https://github.com/kubectl-skew/kubectl-skew/releases/download/v0.1.0/kubectl-skew_v0.1.0_windows_amd64.tar.gz
    sha256: "0000000000000000000000000000000000000000000000000000000000000000"
  - selector:
      matchLabels:
        os: windows
        arch: arm64
    bin: kubectl-skew.exe
    uri: https://github.com/kubectl-skew/kubectl-skew/releases/download/v0.1.0/kubectl-skew_v0.1.0_windows_arm64.tar.gz
    sha256: "0000000000000000000000000000000000000000000000000000000000000000"
