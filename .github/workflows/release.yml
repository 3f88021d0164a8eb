# A tag such as v0.3.0 publishes the package, the image and the chart. See "Make a release" in CONTRIBUTING.md.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  publish:
    needs: ci
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: write
      packages: write
      # For signing with the identity of this workflow, so there is no key to lose.
      id-token: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          package-manager-cache: false
      - uses: sigstore/cosign-installer@v4.0.0
      - uses: azure/setup-helm@v4
      - uses: docker/setup-qemu-action@v3
      - uses: docker/setup-buildx-action@v3
      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}

      - name: Check that the tag is the version
        run: |
          version=$(node --print "require('./package.json').version")
          test "$GITHUB_REF_NAME" = "v$version"
          {
            echo "VERSION=$version"
            echo "IMAGE=ghcr.io/${GITHUB_REPOSITORY,,}"
          } >> "$GITHUB_ENV"

      - run: npm ci && npm run release
      - name: List what the package contains
        uses: anchore/sbom-action@v0
        env:
          SYFT_SELECT_CATALOGERS: +javascript-package-cataloger
        with:
          path: dist/package
          output-file: dist/lyceum-${{ env.VERSION }}.spdx.json
          upload-artifact: false
          upload-release-assets: false

      - name: Push the image without a version
        id: image
        uses: docker/build-push-action@v6
        with:
          context: .
          platforms: linux/amd64,linux/arm64
          outputs: type=image,name=${{ env.IMAGE }},push-by-digest=true,name-canonical=true,push=true
          sbom: true
          provenance: mode=max
          labels: |
            org.opencontainers.image.source=${{ github.server_url }}/${{ github.repository }}
            org.opencontainers.image.version=${{ env.VERSION }}
      - name: Scan it for vulnerabilities
        uses: anchore/scan-action@v7
        with:
          image: ${{ env.IMAGE }}@${{ steps.image.outputs.digest }}
          severity-cutoff: high
          only-fixed: true
          output-format: table
      - name: Sign it, and give it its version
        env:
          DIGEST: ${{ steps.image.outputs.digest }}
        run: |
          cosign sign --yes "$IMAGE@$DIGEST"
          docker buildx imagetools create --tag "$IMAGE:$VERSION" "$IMAGE@$DIGEST"

      - name: Publish and sign the chart
        run: |
          yq --inplace '.image.repository = strenv(IMAGE)' deploy/helm/lyceum/values.yaml
          helm package deploy/helm/lyceum --version "$VERSION" --app-version "$VERSION" --destination "$RUNNER_TEMP"
          helm push "$RUNNER_TEMP/lyceum-$VERSION.tgz" "oci://$IMAGE/charts" 2>&1 | tee "$RUNNER_TEMP/pushed"
          cosign sign --yes "$IMAGE/charts/lyceum@$(awk '/^Digest:/ { print $2 }' "$RUNNER_TEMP/pushed")"

      - name: Publish the package
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          package="dist/lyceum-$VERSION.tgz"
          cosign sign-blob --yes --bundle "$package.sigstore.json" "$package"
          awk '/^## /{ section++ } section == 1' CHANGELOG.md > dist/notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Lyceum $VERSION" --notes-file dist/notes.md dist/lyceum-*
