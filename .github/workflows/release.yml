name: Release

# CONTRIBUTING.md lists the secrets, and what Maven Central needs first. Nothing becomes public
# before Central has validated the jars. The image and the chart then are public at once, and a
# maintainer publishes the draft here and the deployment there.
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
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The linters need the history.
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5.1
        with: {maven-version: 3.10.3}
      - uses: mamba-org/setup-micromamba@v3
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
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.architecture }}
          path: target/release

  # Fails if the namespace is not registered, or the signing key is not on a key server.
  jars:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/download-artifact@v8
        with: {name: amd64}
      - run: |
          central() {
            curl --silent --show-error --fail-with-body --request POST --header "Authorization: Bearer $TOKEN" \
              "https://central.sonatype.com/api/v1/publisher/$1" "${@:2}"
          }
          id=$(central upload --form "bundle=@balsa-${GITHUB_REF_NAME#v}-maven.zip")
          state=PENDING
          while [[ $state = PENDING || $state = VALIDATING ]]; do
            sleep 10
            central "status?id=$id" | tee status.json
            state=$(jq --raw-output .deploymentState status.json)
          done
          [ "$state" = VALIDATED ]
        shell: bash
        env:
          TOKEN: ${{ secrets.CENTRAL_TOKEN }}

  images:
    needs: jars
    strategy:
      matrix:
        include:
          - {os: ubuntu-24.04, architecture: amd64}
          - {os: ubuntu-24.04-arm, architecture: arm64}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: ${{ matrix.architecture }}
          path: target/release
      - run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}-${{ matrix.architecture }}
          podman load --input target/release/balsa-*.oci.tar
          podman build --format docker --tag "$image" deploy/image
          podman login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          podman push "$image"
        env:
          TOKEN: ${{ github.token }}

  publish:
    needs: images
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
      - run: |
          awk '/^## / { section++ } section == 1' CHANGELOG.md >notes.md
          gh release create "$GITHUB_REF_NAME" --draft --notes-file notes.md amd64/*
