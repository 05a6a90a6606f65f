# A GitLab job that checks every cluster of a kubeconfig each night, with a test suite for each. KUBECONFIG is a file
# variable of the project with a context for each cluster.
#
# The kubectl-skew command was run on kube-apiserver 1.37.2. Not checked with any version of GitLab.
version-skew-fleet:
  stage: test
  image: debian:stable-slim
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  variables:
    SKEW_VERSION: v0.1.0
    SKEW_TARGET: next # for each cluster; quote a version, because YAML reads 1.40 as the number 1.4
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
    - ./kubectl-skew --all-contexts --target "$SKEW_TARGET" --output-file junit=skew.xml --output-file html=skew.html
  artifacts:
    when: always
    paths: [skew.xml, skew.html]
    reports:
      junit: skew.xml
