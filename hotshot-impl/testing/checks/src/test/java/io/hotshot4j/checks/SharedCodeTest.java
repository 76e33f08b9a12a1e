package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** No module has its own copy of what {@code support} does. */
@Tag("slow")
class SharedCodeTest {
  private static final Map<Path, String> SOURCES = SourceTree.mainSources();

  @ParameterizedTest
  @EnumSource
  void thereIsNoCopy(SharedCode job) {
    List<Path> users = job.users(SOURCES);
    assertEquals(List.of(), job.copies(users));
    assertEquals(Set.of(), job.staleExceptions(users), "remove the exception");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "RENAME # Files.move(a, b, ATOMIC_MOVE);",
        "RENAME # file.renameTo(other);",
        "LOCK # channel.tryLock();",
        "LOCK # file.getChannel().lock();",
        "LOCK # FileChannel in = open(); if (in.tryLock() == null) {}",
        "DECODE # charset.newDecoder();",
        "DECODE # new String(bytes, StandardCharsets.UTF_16LE);",
        "HTTP # HttpClient.newHttpClient();",
        "JSON # new JsonFactory().createParser(text);"
      })
  void aCopyIsFound(SharedCode job, String code) {
    List<Path> copy = job.users(Map.of(Path.of("examples/Copy.java"), code));
    assertEquals(1, job.copies(copy).size());
    boolean hasNoExceptions = job == SharedCode.LOCK;
    assertEquals(hasNoExceptions, job.staleExceptions(copy).isEmpty());
    assertEquals(List.of(), job.users(Map.of(Path.of(Part.SUPPORT.directory(), "A.java"), code)));
  }
}
