package io.hotshot4j.examples.l2adaptor.process;

import io.hotshot4j.harness.Program;

/** Programs that are not part of the JVM. */
final class Programs {
  static final String MISSING = "npm is not on the PATH; install Node.js 26 or later for this test";

  private Programs() {}

  /** Whether what brings anvil and the wallets is there. */
  static boolean present() {
    return Program.isInstalled("npm");
  }
}
