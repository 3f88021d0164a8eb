# A tag such as v0.3.0 publishes the package, the image and the chart. See docs/design/releases.md.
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
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: sigstore/cosign-installer@faadad0cce49287aee09b3a48701e75088a2c6ad # v4.0.0
      - uses: azure/setup-helm@1a275c3b69536ee54be43f2070a358922e12c8d4 # v4.3.1
      - uses: docker/setup-qemu-action@c7c53464625b32c7a7e944ae62b3e17d2b600130 # v3.7.0
      - uses: docker/setup-buildx-action@8d2750c68a42422c14e847fe6c8ac0403b4cbd6f # v3.12.0
      - uses: docker/login-action@c94ce9fb468520275223c153574b00df6fe4bcc9 # v3.7.0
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

      - run: npm ci && npm run translations -- --complete && npm run release
      - name: List what the package contains
        uses: anchore/sbom-action@e22c389904149dbc22b58101806040fa8d37a610 # v0.24.0
        env:
          SYFT_SELECT_CATALOGERS: +javascript-package-cataloger
        with:
          path: dist/package
          output-file: dist/lyceum-${{ env.VERSION }}.spdx.json
          upload-artifact: false
          upload-release-assets: false

      - name: Push the image without a version
        id: image
        uses: docker/build-push-action@10e90e3645eae34f1e60eeb005ba3a3d33f178e8 # v6.19.2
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
        uses: anchore/scan-action@e1165082ffb1fe366ebaf02d8526e7c4989ea9d2 # v7.4.0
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
