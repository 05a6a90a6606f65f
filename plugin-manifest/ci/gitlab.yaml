# A GitLab job that stops a pipeline before the control plane is upgraded, and passes again after the upgrade. The test
# report has a case for each node and minor. KUBECONFIG is a file variable of the project, or comes from GitLab's agent.
# Set the variable SKEW_CONTEXT to the cluster's context: the agent's kubeconfig has no current one.
#
# The kubectl-skew command was run on kube-apiserver 1.37.2. Not checked with any version of GitLab.
version-skew:
  stage: test
  image: debian:stable-slim
  variables:
    SKEW_VERSION: v0.1.0
    SKEW_TARGET: "1.37" # quoted: an unquoted 1.40 is the number 1.4 in YAML
  before_script:
    - apt-get update && apt-get install --yes --no-install-recommends ca-certificates curl
    - archive=kubectl-skew_${SKEW_VERSION}_linux_amd64.tar.gz
    # This address is a placeholder: use a binary that you built (docs/install.md).
    - releases=https://github.com/kubectl-skew/kubectl-skew/releases/download
    - curl --fail --location --remote-name "${releases}/${SKEW_VERSION}/${archive}"
    - curl --fail --location --remote-name "${releases}/${SKEW_VERSION}/${archive}.sha256"
    - sha256sum --check "${archive}.sha256"
    - tar --extract --gzip --file "${archive}" kubectl-skew
  script:
    - ./kubectl-skew --context "${SKEW_CONTEXT:?set it to the context of the cluster}"
      --target "$SKEW_TARGET" --preflight --output-file junit=skew.xml --output-file html=skew.html
  artifacts:
    when: always
    paths: [skew.xml, skew.html]
    reports:
      junit: skew.xml
