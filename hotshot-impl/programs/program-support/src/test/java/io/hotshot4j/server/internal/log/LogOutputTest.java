package io.hotshot4j.server.internal.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class LogOutputTest {
  private static final Logger LOG = LoggerFactory.getLogger("io.hotshot4j.Sample");
  private static final int BOUND = 10 << 10;

  @TempDir Path directory;

  @BeforeEach
  @AfterEach
  void leaveTheLogAsItWas() throws Exception {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    new ContextInitializer(context).autoConfig();
  }

  @Test
  void jsonHasWhatIsKnownAsNumbersAndText() throws IOException {
    Path file = open(LogOutput.Format.JSON, 1);
    LogOutput.setNode("ab12");
    LOG.info("decided block {} in view {}, after {}", height(7), new View(9), new View(8));
    LOG.warn("a stranger says {}", "\"x\"\n{\"level\":\"ERROR\"}\r\u2028\u0085\u001b[2J \u00fc");
    LOG.error("failed", new IOException("no room", new IllegalStateException("disk")));
    List<JsonNode> lines = parsed(file);
    assertEquals(3, lines.size());
    JsonNode decided = lines.get(0);
    assertTrue(
        decided.path("time").asString("").matches("\\d{4}-\\d\\d-\\d\\dT[0-9:]{8}\\.\\d{3}Z"),
        decided.toString());
    assertEquals("INFO", decided.path("level").asString());
    assertEquals("io.hotshot4j.Sample", decided.path("logger").asString());
    assertEquals("decided block 7 in view 9, after 8", decided.path("message").asString());
    assertEquals("ab12", decided.path("node").asString());
    assertTrue(decided.path("height").isNumber() && decided.path("view").isNumber());
    assertEquals(7, decided.path("height").asLong());
    assertEquals(9, decided.path("view").asLong());
    assertNull(decided.get("exception"));
    assertEquals(
        "a stranger says \"x\"\n{\"level\":\"ERROR\"}\r\u2028\u0085\u001b[2J \u00fc",
        lines.get(1).path("message").asString());
    assertNull(lines.get(1).get("view"));
    String exception = lines.get(2).path("exception").asString("");
    assertTrue(exception.startsWith("java.io.IOException: no room\n\tat "), exception);
    assertTrue(exception.contains("Caused by: java.lang.IllegalStateException: disk"), exception);
  }

  @Test
  void textIsOneLineAnEvent() throws IOException {
    Path file = open(LogOutput.Format.TEXT, 1);
    LOG.info("a stranger says {}", "x\n2026-01-01T00:00:00.000Z ERROR Node lost\u001b[2J");
    LOG.error("failed", new IOException("no\nroom"));
    LogOutput.flush();
    List<String> lines = Files.readAllLines(file);
    assertEquals(2, lines.size(), lines.toString());
    assertTrue(
        lines
            .get(0)
            .contains(
                "Z INFO  Sample a stranger says x 2026-01-01T00:00:00.000Z ERROR"
                    + " Node lost [2J"),
        lines.get(0));
    assertTrue(lines.get(1).contains("ERROR Sample failed java.io.IOException: no room at "));
  }

  @Test
  void fullFilesArePutAsideAndTheOldestGo() throws IOException {
    Path file = open(LogOutput.Format.JSON, 2);
    int count = 0;
    for (long written = 0; written < 5 * BOUND; written += 100) {
      LOG.info("event {} {}", count++, "x".repeat(100));
    }
    LogOutput.flush();
    try (Stream<Path> all = Files.list(directory)) {
      assertEquals(
          List.of("node.log", "node.log.1", "node.log.2"),
          all.map(path -> path.getFileName().toString()).sorted().toList());
    }
    long last = -1;
    for (String name : List.of("node.log.2", "node.log.1", "node.log")) {
      assertTrue(Files.size(directory.resolve(name)) < BOUND + 1_000, name);
      for (JsonNode line : parsed(directory.resolve(name))) {
        long number = Long.parseLong(line.path("message").asString("").split(" ")[1]);
        assertTrue(last < 0 || number == last + 1, number + " after " + last);
        last = number;
      }
    }
    assertEquals(count - 1, last);
    assertTrue(LogOutput.isFile());
  }

  @Test
  void aFileThatCannotBeWrittenIsRefusedAndTheLogStays() throws IOException {
    assertThrows(IOException.class, () -> open(LogOutput.Format.TEXT, directory));
    assertThrows(
        IllegalArgumentException.class, () -> new LogFile(directory.resolve("%d"), BOUND, 1));
    assertFalse(LogOutput.isFile());
    LogOutput.open(LogOutput.Format.JSON, Optional.empty());
    assertTrue(LogOutput.isJsonOnStandardError());
  }

  @Test
  void aMovedFileIsReopened() throws IOException {
    Path file = open(LogOutput.Format.TEXT, 1);
    LOG.info("x".repeat(BOUND - 200));
    LogOutput.flush();
    Path moved = Files.move(file, directory.resolve("moved"));
    LogOutput.reopen();
    LOG.info("y".repeat(500));
    LOG.info("last");
    LogOutput.flush();
    assertEquals(1, Files.readAllLines(moved).size());
    assertEquals(3, Files.readAllLines(file).size());
  }

  @Test
  void ifReopeningFailsTheOldFileStaysInUse() throws IOException {
    Path file = open(LogOutput.Format.TEXT, 1);
    Path moved = Files.move(file, directory.resolve("moved"));
    Files.createDirectory(file);
    LogOutput.reopen();
    LogOutput.flush();
    assertTrue(Files.readString(moved).contains("cannot reopen the log file"));
  }

  @Test
  void aFileThatARotationCouldNotOpenIsTriedAgainAtTheNextLine() throws IOException {
    Path logs = directory.resolve("logs");
    open(LogOutput.Format.TEXT, logs.resolve("node.log"));
    Files.move(logs, directory.resolve("moved"));
    Files.createFile(logs);
    appender().rollover();
    LOG.info("lost");
    LogOutput.flush();
    Files.delete(logs);
    Files.createDirectories(logs); // The writer thread may create it first, to report the loss.
    LOG.info("next");
    LogOutput.flush();
    assertTrue(Files.readString(logs.resolve("node.log")).contains("next"));
  }

  @Test
  void withoutSignalsAMovedFileIsNoticedAtTheNextLine() throws IOException {
    Path file = open(LogOutput.Format.TEXT, 1);
    appender().followName();
    Files.move(file, directory.resolve("moved"));
    LOG.info("next");
    LogOutput.flush();
    assertTrue(Files.readString(file).contains("next"));
  }

  @Test
  void aLinkIsNeverRotated() throws IOException {
    for (Path target : List.of(Path.of("/dev/null"), directory.resolve("real"))) {
      Path link = Files.createSymbolicLink(directory.resolve("to-" + target.getFileName()), target);
      open(LogOutput.Format.TEXT, link);
      LOG.info("x".repeat(2 * BOUND));
      LOG.info("next");
      LogOutput.flush();
      assertTrue(Files.isSymbolicLink(link), link.toString());
    }
    assertTrue(Files.exists(directory.resolve("real.1")));
  }

  private static ReopeningAppender appender() {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    var queue = (LogQueue) context.getLogger("ROOT").iteratorForAppenders().next();
    return (ReopeningAppender) queue.output();
  }

  private Path open(LogOutput.Format format, int kept) throws IOException {
    Path file = directory.resolve("node.log");
    LogOutput.open(format, Optional.of(new LogFile(file, BOUND, kept)));
    return file;
  }

  private static void open(LogOutput.Format format, Path file) throws IOException {
    LogOutput.open(format, Optional.of(new LogFile(file, BOUND, 1)));
  }

  private static BlockHeight height(long value) {
    return new BlockHeight(value);
  }

  private static List<JsonNode> parsed(Path file) throws IOException {
    LogOutput.flush();
    return Files.readAllLines(file).stream().map(LogOutputTest::parse).toList();
  }

  private static JsonNode parse(String line) {
    return new ObjectMapper().readTree(line);
  }
}
