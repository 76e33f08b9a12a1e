package io.hotshot4j.examples.tutorial.cli;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the JavaScript client without a network. {@link TutorialTest} uses it in a browser. */
@Tag("slow")
class JavaScriptTest {
  private static final String BIN = "../node_modules/.bin/";

  @Test
  void itsTestsPass() throws Exception {
    WebScripts.install("tests").run("node", "--test");
  }

  @Test
  void itsTypesAreConsistent() throws Exception {
    String options = "--allowJs --checkJs --noEmit --strict --skipLibCheck --target es2024";
    WebScripts.install("types")
        .run((BIN + "tsc hotshot.js --module nodenext " + options).split(" "));
  }

  @Test
  void itIsFormatted() throws Exception {
    WebScripts.install("format")
        .run(
            BIN + "prettier",
            "--check",
            "--print-width=100",
            "--end-of-line=auto",
            "*.js",
            "../../../tutorial/page/{index,exchange}.*");
  }
}
