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
    String files = "declarations.ts page/exchange.js page/exit.js";
    WebScripts.install("types")
        .run((BIN + "tsc " + files + " --module nodenext " + options).split(" "));
  }

  @Test
  void itIsFormatted() throws Exception {
    WebScripts.install("format")
        .run(
            BIN + "prettier",
            "--check",
            "--print-width=100",
            "--end-of-line=auto",
            "*.{js,ts}",
            "page");
  }

  @Test
  void allJavaScriptInTheRepositoryPassesEslint() throws Exception {
    String script =
        "here=$PWD; cd ../../../../.. && \"$here/"
            + BIN
            + "eslint\" --config \"$here/eslint.config.js\" examples hotshot-impl";
    WebScripts.install("lint").run("sh", "-c", script);
  }
}
