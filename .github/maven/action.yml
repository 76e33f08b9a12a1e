name: Maven
description: Uses the runner's Maven to fetch the version that the build needs, and puts that on the PATH.

runs:
  using: composite
  steps:
    - shell: bash
      working-directory: ${{ runner.temp }}
      env:
        VERSION: 3.10.3
      run: |
        mvn -B -q dependency:copy "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
        tar xzf "apache-maven-$VERSION-bin.tar.gz"
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
