package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each check of the backend kit finds a defect. */
class BrokenStateBackendTest {
  enum Flaw implements Defect {
    NONE,
    LOCKS_ITS_STORAGE,
    NEEDS_SORTED_IDS("readsExistingRecords"),
    SKIPS_EMPTY_UPDATES("writesTheHeadAlone"),
    TRUNCATES("storesAllSizes"),
    KEEPS_NEGATIVE_IDS("idsAreSigned"),
    EXCLUDES_THE_LAST_ID("idsAreSigned", "removesRanges"),
    ADDS_FIRST("removesFirst"),
    IGNORES_THE_HEAD("comparesTheHead", "detectsASecondWriter"),
    COMPARES_TOO_LATE("comparesTheHead", "detectsASecondWriter"),
    CACHES_THE_HEAD("detectsASecondWriter"),
    LOSES_RECORDS_AT_CLOSE("survivesARestart"),
    HIDES_WRITES_FROM_OTHER_THREADS("readsDuringWrites");

    private final Set<String> foundBy;

    Flaw(String... foundBy) {
      this.foundBy = Set.of(foundBy);
    }

    @Override
    public Set<String> foundBy() {
      return foundBy;
    }
  }

  @ExtendWith(Kit.Resolver.class)
  static class Flawed extends StateBackendTck {
    private final Flaw flaw;
    private final Map<Long, Bytes> records = new ConcurrentHashMap<>();
    private Optional<Bytes> stored = Optional.empty();
    private boolean isOpen;

    Flawed(Flaw flaw) {
      this.flaw = flaw;
    }

    @Override
    protected StateBackend open() throws IOException {
      if (flaw == Flaw.LOCKS_ITS_STORAGE && isOpen) {
        throw new IOException("locked");
      }
      isOpen = true;
      return new Tiny();
    }

    private final class Tiny implements StateBackend {
      private Optional<Bytes> cached = stored;
      private volatile Thread writer = Thread.currentThread();

      @Override
      public Optional<Bytes> head() {
        return flaw == Flaw.CACHES_THE_HEAD ? cached : stored;
      }

      @Override
      public Map<Long, Bytes> read(List<Long> ids) {
        if (flaw == Flaw.HIDES_WRITES_FROM_OTHER_THREADS
            && !writer.equals(Thread.currentThread())) {
          return Map.of();
        }
        return ids.stream()
            .filter(id ->
                records.containsKey(id) && (flaw != Flaw.NEEDS_SORTED_IDS || id >= ids.getFirst()))
            .collect(Collectors.toMap(id -> id, records::get));
      }

      @Override
      public void write(Update update) throws IOException {
        writer = Thread.currentThread();
        if (flaw == Flaw.SKIPS_EMPTY_UPDATES
            && update.added().isEmpty()
            && update.removed().isEmpty()) {
          return;
        }
        boolean matches = flaw == Flaw.IGNORES_THE_HEAD || head().equals(update.expected());
        if (matches || flaw == Flaw.COMPARES_TOO_LATE) {
          change(update);
        }
        if (!matches) {
          throw new IOException("another head");
        }
        stored = Optional.of(update.head());
        cached = stored;
      }

      private void change(Update update) {
        int limit = flaw == Flaw.TRUNCATES ? 65_535 : MAX_RECORD_BYTES;
        update.removed().forEach(this::remove);
        update
            .added()
            .forEach(
                (id, bytes) -> records.put(id, bytes.slice(0, Math.min(limit, bytes.length()))));
        if (flaw == Flaw.ADDS_FIRST) {
          update.removed().forEach(this::remove);
        }
      }

      private void remove(Range range) {
        long first = flaw == Flaw.KEEPS_NEGATIVE_IDS ? Math.max(0, range.first()) : range.first();
        long last = range.last() - (flaw == Flaw.EXCLUDES_THE_LAST_ID ? 1 : 0);
        records.keySet().removeIf(id -> first <= id && id <= last);
      }

      @Override
      public void close() {
        isOpen = false;
        if (flaw == Flaw.LOSES_RECORDS_AT_CLOSE) {
          records.clear();
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void defectIsFoundByTheRightChecks(Flaw flaw) {
    Kit.expect(Flawed.class, flaw);
  }

  @Test
  void everyCheckFindsADefect() {
    assertEquals(
        Kit.checksOf(Flawed.class, Flaw.NONE),
        Stream.of(Flaw.values())
            .flatMap(flaw -> flaw.foundBy().stream())
            .collect(Collectors.toSet()));
  }
}
