name: Release

# Needs the secrets SIGNING_KEY (an exported gpg key without a passphrase) and CENTRAL_TOKEN (of the
# Central Portal, in Base64). The image and the chart are public at once. A maintainer then publishes
# the draft here and the deployment there.
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    strategy:
      matrix:
        include:
          - {os: ubuntu-24.04, architecture: amd64}
          - {os: ubuntu-24.04-arm, architecture: arm64}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with: {maven-version: 3.10.3}
      - run: sudo apt-get update && sudo apt-get install -y etcd-server
      - run: .ci/run
      - run: |
          gpg --batch --import <<<"$KEY"
          SIGNING_KEY=$(gpg --list-secret-keys --with-colons | awk -F: '$1 == "fpr" { print $10; exit }') \
            REPOSITORY_URL=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY IMAGE_REPOSITORY=ghcr.io/${GITHUB_REPOSITORY,,} \
            scripts/release.sh "${GITHUB_REF_NAME#v}"
        env:
          KEY: ${{ secrets.SIGNING_KEY }}
      - run: sudo --preserve-env deploy/packages/check.sh "$PWD/target/release"
      - run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}-${{ matrix.architecture }}
          podman load --input target/release/balsa-*.oci.tar
          podman build --format docker --tag "$image" deploy/image
          podman login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          podman push "$image"
        env:
          TOKEN: ${{ github.token }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.architecture }}
          path: target/release

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
      - name: One list of checksums for both architectures
        run: |
          cp arm64/*arm64* amd64
          cd amd64
          sha256sum -- balsa* >SHA256SUMS
          gpg --batch --import <<<"$KEY"
          gpg --batch --yes --armor --detach-sign SHA256SUMS
        env:
          KEY: ${{ secrets.SIGNING_KEY }}
      - name: The image and the chart
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}
          podman login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          podman manifest create balsa "docker://$image-amd64" "docker://$image-arm64"
          podman manifest push balsa "docker://$image"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm push amd64/balsa-*.tgz "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
      - name: The jars
        run: >
          curl --fail-with-body --header "Authorization: Bearer $TOKEN"
          --form "bundle=@amd64/balsa-${GITHUB_REF_NAME#v}-maven.zip"
          https://central.sonatype.com/api/v1/publisher/upload
        env:
          TOKEN: ${{ secrets.CENTRAL_TOKEN }}
      - run: |
          awk '/^## / { section++ } section == 1' CHANGELOG.md >notes.md
          gh release create "$GITHUB_REF_NAME" --draft --notes-file notes.md amd64/*
