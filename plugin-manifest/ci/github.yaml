# A GitHub workflow that checks a cluster on every pull request that would upgrade its control plane. STOP
# ends the job, the job's summary shows the report, and code scanning lists the findings.
#
# If something required was not assessed, code scanning refuses the upload: that step fails too, and earlier alerts stay
# open. The summary still has the report.
#
# Checked by actionlint 1.7.12, and read against the source of codeql-action 4.36.2. Not run on GitHub.
name: version skew
on:
  pull_request:
    paths: [clusters/**]
permissions:
  actions: read # the upload needs it in a private repository
  contents: read
  security-events: write # to upload the findings
jobs:
  version-skew:
    runs-on: ubuntu-latest
    env:
      SKEW_VERSION: v0.1.0
      SKEW_TARGET: "1.37" # quoted: an unquoted 1.40 is the number 1.4 in YAML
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
          CLUSTER_KUBECONFIG: ${{ secrets.CLUSTER_KUBECONFIG }}
        run: |
          umask 077
          printf '%s' "${CLUSTER_KUBECONFIG:?the secret is missing or empty}" >"$RUNNER_TEMP/kubeconfig"
          ./kubectl-skew --kubeconfig "$RUNNER_TEMP/kubeconfig" --target "$SKEW_TARGET" --preflight \
            --output-file "markdown=$GITHUB_STEP_SUMMARY" --output-file sarif=skew.sarif
      - name: List the findings
        if: ${{ !cancelled() && hashFiles('skew.sarif') != '' }}
        uses: github/codeql-action/upload-sarif@v4
        with:
          sarif_file: skew.sarif
