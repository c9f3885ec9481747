# Compatible updates come as one pull request for each ecosystem, because the tests take long.
version: 2
updates:
  - package-ecosystem: cargo
    directories: ["/", "/benches/peers"]
    schedule:
      interval: monthly
    groups:
      crates:
        update-types: [minor, patch]
    ignore:
      # Cargo.toml has the reason.
      - dependency-name: toml_edit
        versions: [">= 0.23, < 0.26"]

  - package-ecosystem: npm
    directories: ["/", "/examples/playwright"]
    schedule:
      interval: monthly
    groups:
      packages:
        update-types: [minor, patch]
    ignore:
      # These are the types of the oldest supported Node.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: pip
    directory: /examples/mkdocs
    schedule:
      interval: monthly

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
