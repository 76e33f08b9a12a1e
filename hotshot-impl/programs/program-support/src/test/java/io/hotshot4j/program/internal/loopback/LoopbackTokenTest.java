package io.hotshot4j.program.internal.loopback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.Guards;
import io.hotshot4j.program.internal.http.SubmitTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoopbackTokenTest {
  @Test
  void eachServerAdmitsOnlyItsOwnToken(@TempDir Path own, @TempDir Path other) throws IOException {
    Access access = new LoopbackToken().requireIn(own);
    try (Guards guards = Guards.open(access)) {
      SubmitTokens tokens = guards.tokens().orElseThrow();
      assertTrue(tokens.submitter(header(access)).isPresent());
      assertEquals(Optional.empty(), tokens.submitter(null));
      assertEquals(
          Optional.empty(), tokens.submitter(header(new LoopbackToken().requireIn(other))));
    }
  }

  private static String header(Access access) throws IOException {
    return Files.readString(access.submitTokens().orElseThrow()).replace("warm-up", "Bearer");
  }
}
