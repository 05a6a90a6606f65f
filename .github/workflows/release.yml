# A tag vX.Y.Z becomes a release: one archive for each platform, with checksums, an SBOM and build provenance, the
# manifest that krew installs from, and the image. The archives are all packed on Linux, because that is where two runs
# of krew/package give the same bytes.
#
# Started by hand, it is a trial: everything is built, run and packed, and nothing is published.
name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  names:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: The manifests download from this repository
        run: .github/set-repository --check "$GITHUB_REPOSITORY"
      - name: The tag is the version
        if: github.event_name == 'push'
        run: grep --line-regexp "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml

  build:
    needs: names
    strategy:
      matrix:
        include:
          # Static: runs on any Linux and in an empty image.
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl, name: linux_amd64 }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl, name: linux_arm64 }
          - { os: macos-15, target: x86_64-apple-darwin, name: darwin_amd64 }
          - { os: macos-15, target: aarch64-apple-darwin, name: darwin_arm64 }
          - { os: windows-2022, target: x86_64-pc-windows-msvc, name: windows_amd64 }
          - { os: windows-2022, target: aarch64-pc-windows-msvc, name: windows_arm64 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: A C compiler for static Linux
        if: endsWith(matrix.target, '-musl')
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends musl-tools
      - run: .github/install-rust --target ${{ matrix.target }}
        shell: bash
      - run: cargo build --release --locked --target ${{ matrix.target }}
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: binary_${{ matrix.name }}
          path: |
            target/${{ matrix.target }}/release/kubectl-skew
            target/${{ matrix.target }}/release/kubectl-skew.exe
          if-no-files-found: error
      - name: The gate server and the agent
        if: endsWith(matrix.target, '-musl')
        run: cargo build --release --locked --features server --target ${{ matrix.target }}
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        if: endsWith(matrix.target, '-musl')
        with:
          name: server_${{ matrix.name }}
          path: target/${{ matrix.target }}/release/kubectl-skew
          if-no-files-found: error

  example:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, name: linux_amd64 }
          - { os: ubuntu-24.04-arm, name: linux_arm64 }
          - { os: macos-15-intel, name: darwin_amd64 }
          - { os: macos-15, name: darwin_arm64 }
          - { os: windows-2022, name: windows_amd64 }
          - { os: windows-11-arm, name: windows_arm64 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 10
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: binary_${{ matrix.name }}
          path: binary
      - run: chmod +x binary/* && tests/systems/example binary/*
      - name: It needs no Visual C++ runtime, which a runner has and a new Windows has not
        if: runner.os == 'Windows'
        run: test "$(grep --count --ignore-case 'vcruntime[0-9_]*\.dll' binary/kubectl-skew.exe)" = 0

  release:
    needs: example
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write # the release
      packages: write # the image
      id-token: write # the identity that signs the provenance
      attestations: write # the provenance
    env:
      # The name that every file in plugin-manifest pulls.
      IMAGE: ghcr.io/kubectl-skew/kubectl-skew
      TAG: ${{ github.event_name == 'push' && github.ref_name || 'trial' }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: krew/tools/go.mod
          cache-dependency-path: krew/tools/go.sum
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: binaries
      - run: .github/install-rust
      - name: The licence of musl
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends musl
      - name: Pack
        run: |
          export SKEW_HOST_BINARY=$PWD/binaries/binary_linux_amd64/kubectl-skew
          chmod +x "$SKEW_HOST_BINARY"
          for directory in binaries/binary_*; do
            platform=${directory#binaries/binary_}
            krew/package "$directory"/kubectl-skew* "${platform%_*}" "${platform#*_}" dist
          done
      - name: List what is inside
        run: |
          cargo install --locked cargo-cyclonedx --version 0.5.7
          cargo cyclonedx --all-features --target all --format json --override-filename kubectl-skew.cdx
          cp kubectl-skew.cdx.json dist/
      - name: Render and check the plugin manifest
        run: |
          krew/render dist >dist/skew.yaml
          krew/validate dist/skew.yaml
      - name: Pack the server, which is not part of the plugin manifest
        run: |
          export SKEW_ARCHIVE=kubectl-skew-server SKEW_HOST_BINARY=$PWD/binaries/server_linux_amd64/kubectl-skew
          chmod +x "$SKEW_HOST_BINARY"
          for arch in amd64 arm64; do
            krew/package "binaries/server_linux_$arch/kubectl-skew" linux "$arch" dist
          done
      # The size that Docker reports for an image depends on its store, so the limit is on the binary.
      - name: Check that the server has at most 23 MB
        run: |
          for binary in binaries/server_linux_*/kubectl-skew; do
            size=$(stat --format %s "$binary")
            if [ "$size" -gt 23000000 ]; then
              echo "::error::$binary has $size bytes, more than 23 MB: look for a new dependency, or raise this limit"
              exit 1
            fi
          done
      # The Containerfile only copies files, so the other architecture needs no emulator.
      - name: Build the image, which must run and hold the licences
        run: |
          krew/licences .
          for arch in amd64 arm64; do
            docker build --platform "linux/$arch" --file plugin-manifest/Containerfile \
              --build-arg "BINARY=binaries/server_linux_$arch/kubectl-skew" --tag "$IMAGE:$TAG-$arch" .
          done
          docker run --rm --read-only "$IMAGE:$TAG-amd64" agent crd | diff - plugin-manifest/kustomize/crd.yaml
          docker cp "$(docker create "$IMAGE:$TAG-amd64"):/licenses" "$RUNNER_TEMP/licenses"
          for file in LICENSE THIRD-PARTY-LICENCES.txt THIRD-PARTY-RUST.html; do
            cmp "$file" "$RUNNER_TEMP/licenses/$file"
          done
      - name: Try it
        run: |
          tar --extract --gzip --directory "$RUNNER_TEMP" --file dist/kubectl-skew_*_linux_amd64.tar.gz
          tests/systems/example "$RUNNER_TEMP/kubectl-skew"
      # GitHub attests for a private repository only with Enterprise Cloud.
      - uses: actions/attest-build-provenance@0f67c3f4856b2e3261c31976d6725780e5e4c373 # v4.1.1
        if: github.event_name == 'push' && !github.event.repository.private
        with:
          subject-path: dist/*.tar.gz
      # Before the release, so that a released manifest never names an image that is missing.
      - name: Push the image for both architectures
        if: github.event_name == 'push'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker push "$IMAGE:$TAG-amd64"
          docker push "$IMAGE:$TAG-arm64"
          docker buildx imagetools create --tag "$IMAGE:$TAG" \
            "$IMAGE:$TAG-amd64" "$IMAGE:$TAG-arm64"
      - name: Release
        if: github.event_name == 'push'
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$TAG" --verify-tag --generate-notes dist/*
      # The bot can only update a plugin that krew-index has accepted. Set the repository variable once it has.
      - uses: rajatjindal/krew-release-bot@c970b8a8f6dbc2f2285a26e3ae160903b87002c3 # v0.0.51
        if: github.event_name == 'push' && vars.IN_KREW_INDEX == 'true'
        with:
          krew_template_file: krew/skew.krew.yaml.tmpl
