# Builds archive, Debian package and image for a tag such as v0.4.0, and drafts a release with them.
# This workflow is checked with actionlint, but has never run.
name: release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      # The programs run on systems whose C library is at least as new as this one's.
      image: rust:bookworm
      # mmdebstrap mounts folders in the root of the image.
      options: --privileged
    env:
      FD_COMMIT: ${{ github.sha }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Compare the tag with the version
        run: |
          grep -Fx "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml ||
            { echo "Cargo.toml has another version than the tag $GITHUB_REF_NAME"; exit 1; }
      - name: Install tools
        run: |
          apt-get update
          apt-get install --yes clang libclang-dev dpkg-dev mmdebstrap umoci skopeo
      - name: Build archive and package
        run: cargo xtask package
      - name: Run a city from the archive
        run: ops/try-archive.sh target/fd-*.tar.gz
      - name: Build the image
        run: |
          version=${GITHUB_REF_NAME#v}
          ops/image.sh target/fd_*.deb target/image
          cd target
          skopeo copy "oci:image:$version" "docker-archive:fd-$version-image.tar:fd:$version"
          gzip "fd-$version-image.tar"
          sha256sum "fd-$version-image.tar.gz" >> SHA256SUMS
      - uses: actions/upload-artifact@v7
        with:
          name: release
          if-no-files-found: error
          path: |
            target/fd-*.tar.gz
            target/fd_*.deb
            target/SHA256SUMS

  # A job of its own, so that no build script runs with the right to write.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum --check SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "fd ${GITHUB_REF_NAME#v}" \
            --notes "CHANGELOG.md lists the changes." ./*
