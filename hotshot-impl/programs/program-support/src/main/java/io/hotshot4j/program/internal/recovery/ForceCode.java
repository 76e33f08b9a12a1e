package io.hotshot4j.program.internal.recovery;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The code that confirms one forced rejoin. It is random, and stored only in the data directory
 * until it is used. A command that is left in a script therefore does nothing on a new disk or a
 * restored backup, where no record shows that it has run before.
 */
final class ForceCode {
  private ForceCode() {}

  /** Uses up the directory's code. If the given one differs, throws with a new code. */
  static void redeem(NodeHome home, String given) {
    Path file = home.path().resolve(".force-code");
    try {
      if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), given.getBytes(US_ASCII))) {
        Files.delete(file);
        return;
      }
      String code = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
      DurableFiles.write(file, code.getBytes(US_ASCII));
      throw new ProgramException(
          "a forced rejoin gives up all blocks that the members no longer have. Nothing has changed"
              + " yet. To go on, repeat the command with --confirm "
              + code);
    } catch (IOException e) {
      throw new ProgramException("cannot use " + file + ": " + FailureText.message(e), e);
    }
  }
}
