package io.hotshot4j.program.internal.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.cli.UserPaths.Written;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class UserPathsTest {
  @TempDir Path working;
  @TempDir Path etc;

  private UserPaths paths() {
    return new UserPaths(Map.of("HOME", "/h", "ID", "7", "EMPTY", "", "TILDE", "~/x"), working);
  }

  private Written inFile(String text) {
    return new Written(text, false, false, Optional.of(etc.resolve("sequencer.conf")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "~ | /h",
        "~/x/ | /h/x",
        "$HOME/x | /h/x",
        "${HOME}/node-$ID/n${ID}a | /h/node-7/n7a",
        "\"~/a b\" | /h/a b",
        "'/a # b=c' | /a # b=c",
        "/a/~/it's | /a/~/it's",
        "./~old.pem | ./~old.pem",
      })
  void quotesTheTildeAndVariablesAreReplaced(String written, String meant) {
    assertEquals(working.resolve(meant), paths().path(Written.variable(written)));
  }

  @Test
  void anArgumentHasNoComment() {
    assertEquals(Path.of("/node # a=1"), paths().path(Written.argument("/node # a=1")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "`` | is empty",
        "\"\" | is empty",
        "$NONE/x | $NONE, which is not set",
        "/a/${EMPTY} | ${EMPTY}, which is not set",
        "/a$ID | write a variable as ${NAME}",
        "/${ID}$ID | write a variable as ${NAME}",
        "/a/# | write /a/, or put it in quotes",
        "/$(POD) | write a variable as ${NAME}",
        "${NO_SUCH_VARIABLE:-/a}/b | write /a/b",
        "/a$$ | write /a$",
        "${TILDE} | write ~/x",
        "~bob/x | write a plain absolute path",
        "@x | write ./@x",
        "\"/a | write /a",
        "\"$HOME\"/a | write /h/a",
        "\u201c/a\u201d | write /a",
        "` /a\u00a0` | write /a",
        "/a\\ b | write /a b",
        "'/a' # the disk | write /a,",
        "/a #1 | write /a, or put it in quotes",
        "/a ; the disk | write /a, or put it in quotes",
        "/a#disk | write /a, or put it in quotes",
        "/a# disk | write /a, or put it in quotes",
        "/aTZ=UTC | write a plain absolute path, or put it in quotes",
        "/a\ufffd | locale",
      })
  void otherSyntaxIsRefusedWithThePathToWrite(String written, String advice) {
    assertRefused(advice, () -> paths().path(Written.variable(written)));
    assertRefused(advice, () -> paths().storage(Written.variable(written)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"$NONE", "a$ID", "x ", "x # y", "x#y", "'x", "~old", "a=b"})
  void suchSyntaxMayBePartOfANameThatExists(String name) throws IOException {
    Path existing = Files.createDirectories(working.resolve(name));
    assertEquals(existing, paths().path(Written.variable(name)));
    assertEquals(existing.resolve("7"), paths().path(Written.variable(name + "/$ID")));
  }

  @ParameterizedTest
  @CsvSource({"~/x, ~/x", "$HOME/x, $HOME/x", "\"x\", \"x\"", "a/$ID/new, a/$ID"})
  void aPathWithTwoMeaningsIsRefused(String written, String existing) throws IOException {
    Files.createDirectories(working.resolve(existing));
    assertRefused(
        ", or " + working.resolve(written), () -> paths().storage(Written.variable(written)));
  }

  /** Release 0.8 kept the state of these in a$b, ab and "a b". */
  @ParameterizedTest
  @ValueSource(strings = {"a$$b", "a${EMPTY}b", "a\u00a0b"})
  void aNameThatWasRewrittenIsAcceptedOnlyAsAnArgument(String name) throws IOException {
    Path existing = Files.createDirectories(working.resolve(name));
    assertEquals(existing, paths().path(Written.argument(name)));
    assertRefused("write", () -> paths().storage(inFile(existing.toString())));
  }

  @Test
  void memoryIsNoDirectory() {
    assertEquals(Optional.empty(), paths().storage(Written.variable("\"memory\"")).directory());
    assertEquals(Optional.empty(), paths().storage(inFile("memory")).directory());
    assertTrue(paths().storage(Written.variable("./memory")).directory().isPresent());
  }

  @Test
  void aRelativePathInAFileIsBesideThatFileOrRefused() throws IOException {
    Path here = working.resolve("a");
    Path beside = etc.resolve("a");
    assertRefused("write " + here + " or " + beside, () -> paths().storage(inFile("a")));
    assertEquals(Files.createDirectory(beside), paths().path(inFile("a")));
    Files.createDirectory(here);
    assertRefused("write " + here + " or " + beside, () -> paths().storage(inFile("a")));
    Files.delete(beside);
    assertRefused("write " + here, () -> paths().storage(inFile("a")));
    Written local = new Written("new", false, false, Optional.of(working.resolve("a.conf")));
    assertEquals(working.resolve("new"), paths().path(local));
  }

  private static void assertRefused(String cause, Executable step) {
    String message = String.valueOf(assertThrows(TypeConversionException.class, step).getMessage());
    assertTrue(message.contains(cause), message);
  }
}
