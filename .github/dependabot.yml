# Some libraries need extra tests: see "Update libraries" in node/docs/develop/releasing.md.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /.ci/rules]
    schedule: {interval: weekly}
    groups:
      # Modules that must be updated together.
      pekko: {patterns: ["org.apache.pekko:*"]}
      jackson: {patterns: ["com.fasterxml.jackson*"]}
  - package-ecosystem: npm
    directories:
      - /.ci/rules
      - /tui-client/src/test/mcp-client
      - /tui-client/src/test/resources/oidc-provider
    schedule: {interval: weekly}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
