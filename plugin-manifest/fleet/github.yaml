# A GitHub workflow that checks every cluster of a kubeconfig each night. The summary has a row for each cluster.
#
# Checked by actionlint 1.7.12. Not run on GitHub.
name: version skew of the fleet
on:
  schedule:
    - cron: "15 4 * * *"
permissions:
  contents: read
jobs:
  version-skew:
    runs-on: ubuntu-latest
    env:
      SKEW_VERSION: v0.1.0
      SKEW_TARGET: next # for each cluster; quote a version, because YAML reads 1.40 as the number 1.4
    steps:
      - name: Install
        run: |
          archive=kubectl-skew_${SKEW_VERSION}_linux_amd64.tar.gz
          # This address is a placeholder: use a binary that you built (docs/install.md).
          releases=https://github.com/kubectl-skew/kubectl-skew/releases/download
          curl --fail --location --remote-name "${releases}/${SKEW_VERSION}/${archive}"
          curl --fail --location --remote-name "${releases}/${SKEW_VERSION}/${archive}.sha256"
          sha256sum --check "${archive}.sha256"
          tar --extract --gzip --file "${archive}" kubectl-skew
      - name: Judge
        env:
          FLEET_KUBECONFIG: ${{ secrets.FLEET_KUBECONFIG }}
        run: |
          umask 077
          printf '%s' "$FLEET_KUBECONFIG" >"$RUNNER_TEMP/kubeconfig"
          ./kubectl-skew --kubeconfig "$RUNNER_TEMP/kubeconfig" --all-contexts --target "$SKEW_TARGET" \
            --output-file "markdown=$GITHUB_STEP_SUMMARY"
