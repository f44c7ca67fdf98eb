# Publishes the archives of `mvn package -Pdist` as a GitHub release, with a Homebrew formula and a Scoop manifest.
# The repository is the git remote "origin". README.md has the commands.
project:
  name: quorumbook
  description: An interactive workbook that teaches ZooKeeper and Kafka on real clusters
  authors:
    - The Quorumbook contributors
  copyright: The Quorumbook contributors
  license: Apache-2.0
  links:
    homepage: 'https://{{repoHost}}/{{repoOwner}}/{{repoName}}'
  languages:
    java:
      groupId: org.quorumbook
      version: 17

release:
  github:
    changelog:
      external: CHANGELOG.md

# JReleaser's own .sha256 files lack the file name that `sha256sum -c` needs, so those of the build are published.
checksum:
  individual: false

distributions:
  quorumbook:
    type: JAVA_BINARY
    executable:
      name: quorumbook
      windowsExtension: cmd
    artifacts:
      - path: target/quorumbook-{{projectVersion}}.zip
    brew:
      active: ALWAYS
    scoop:
      active: ALWAYS

files:
  globs:
    - pattern: target/quorumbook-*{{projectVersion}}*.tar.gz
    - pattern: target/quorumbook-student-{{projectVersion}}*.zip
    - pattern: target/quorumbook-{{projectVersion}}-*.zip
    - pattern: target/quorumbook-*{{projectVersion}}*.sha256
