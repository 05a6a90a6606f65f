# Runs all checks, with the same command that contributors use.
name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: tests/control-plane/1.37/go.mod
          cache-dependency-path: "**/go.sum"
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cache/kubectl-skew
          key: built-${{ runner.arch }}-${{ hashFiles('tests/control-plane/**', 'Cargo.*', '.ci/run') }}
          restore-keys: built-${{ runner.arch }}-
      - run: .github/install-rust --component clippy,rustfmt
      # A second apiserver on one host needs a host name of its own, which only root may give.
      - run: sudo --preserve-env=PATH,HOME,CARGO_HOME,RUSTUP_HOME,RUSTUP_TOOLCHAIN .ci/run

  # Other systems compile all of `cargo test`, and run the unit tests and those that depend on the file system.
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2022]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .github/install-rust
        shell: bash
      - run: cargo test --locked --lib
      - run: cargo test --locked --test it cli::inputs
      - run: cargo run --locked -- demo
      - run: cargo run --locked --no-default-features -- demo --target 1.37

  # What `.ci/nightly dependencies` checks, and the advisories.
  dependencies:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: EmbarkStudios/cargo-deny-action@91bf2b620e09e18d6eb78b92e7861937469acedb # v2.0.17
        with:
          command: check
          arguments: --all-features
