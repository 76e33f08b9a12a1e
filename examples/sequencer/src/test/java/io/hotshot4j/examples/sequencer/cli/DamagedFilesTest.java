package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.examples.sequencer.members.SampleMembers;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.tiers.Matrix;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Damages each file of a data directory in each way, and starts a sequencer on it. The rules are
 * those of doc/network/recovery.md#damaged-files. {@code -Ddamage.seed}, {@code -Ddamage.seeds} and
 * {@code -Ddamage.files} set the first seed, the number of seeds and a pattern for the files.
 */
@Tag("slow")
class DamagedFilesTest {
  private static final Pattern REMEDY =
      Pattern.compile(
          "(?i)sequencer rejoin|restore|replace it|copy |move .* away|submit .*again|resubmit");

  /** Every start verifies these, and the peers supply what is lost. */
  private static final Set<String> UNCHECKED = Set.of("peers", "end-signatures");

  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
            var line = new StringBuilder(event.getFormattedMessage());
            for (var e = event.getThrowableProxy(); e != null; e = e.getCause()) {
              line.append(": ").append(e.getMessage());
            }
            warnings.add(line.toString());
          }
        }
      };
  private final Map<String, String> answers = new LinkedHashMap<>();

  @TempDir private Path temporary = Path.of(".");

  @BeforeEach
  void listen() {
    appender.start();
    root.addAppender(appender);
  }

  @AfterEach
  void stopListening() {
    root.detachAppender(appender);
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS) // For many seeds; each wait has its own limit.
  void everyFileIsRepairedOrRefused() throws IOException {
    List<String> failures = new ArrayList<>();
    try (RichDirectory rich = new RichDirectory(temporary.resolve("rich"))) {
      rich.fill();
      Assertions.assertEquals(
          List.of(),
          ChainTools.of(NodeHome.of(rich.path)).unknownFiles(),
          "add them to HomeFileBackupPolicy");
      List<Path> files = files(rich.path);
      System.out.println("files: " + files);
      learnAnswers(rich);
      long first = Long.getLong("damage.seed", 1);
      for (long seed = first; seed < first + Long.getLong("damage.seeds", 1); seed++) {
        for (Path file : files) {
          if (file.toString().matches(System.getProperty("damage.files", ".*"))) {
            damageInEachWay(rich, file, seed, failures);
          }
        }
      }
    }
    assertTrue(failures.isEmpty(), String.join("\n", failures));
  }

  private void learnAnswers(RichDirectory rich) throws IOException {
    Path copy = copy(rich.path);
    assertTrue(check(copy).matches("good: [^\n]*\\s*"), check(copy));
    try (Sequencer node = rich.start(copy)) {
      for (String question : rich.questions) {
        answers.put(
            question,
            Eventually.value(
                    question,
                    () ->
                        Optional.of(rich.get(node, question)).filter(it -> it.statusCode() == 200))
                .body());
      }
    }
    delete(copy);
  }

  private void damageInEachWay(RichDirectory rich, Path file, long seed, List<String> failures)
      throws IOException {
    for (Damage damage : Matrix.sample(file.toString(), 2, List.of(Damage.values()))) {
      if (damage != Damage.DELETE && Files.size(rich.path.resolve(file)) == 0) {
        continue;
      }
      Path copy = copy(rich.path);
      var random =
          new Random(new SplittableRandom(seed).nextLong() + (file + "" + damage).hashCode());
      String trial =
          "seed %d, %s, %s: ".formatted(seed, file, damage.apply(copy.resolve(file), random));
      try {
        System.out.println(trial + judge(rich, copy, file, damage));
      } catch (AssertionError | RuntimeException e) {
        // All failures are reported together.
        failures.add(trial + "FAILED " + e + "; warnings: " + warnings.stream().limit(3).toList());
        System.out.println(failures.getLast());
      }
      delete(copy);
    }
  }

  /** Returns what the node did, or fails if that is not allowed. */
  private String judge(RichDirectory rich, Path copy, Path file, Damage damage) {
    String name = String.valueOf(file.getFileName());
    String checked = check(copy);
    Optional<Bytes> record = safetyRecord(copy);
    warnings.clear();
    Optional<String> refusal = run(rich, copy, file, checked.startsWith("good"));
    if (refusal.isPresent()) {
      assertTrue(explains(refusal.get(), name), "no file or no remedy in: " + refusal.get());
      assertFalse(refusal.get().matches("(?s).*(Exception|NextStart).*"), refusal.get());
      assertFalse(file.startsWith("query"), "derived data has stopped the node");
      assertTrue(explains(checked, name), "check says: " + checked);
      // The key may be given with --key instead.
      assertTrue(
          !checked.startsWith("good") || name.equals("key.pem") && damage == Damage.DELETE,
          checked);
      return "refused: " + refusal.get();
    }
    if (name.equals("safety")) {
      assertEquals(safetyRecord(rich.path), record, "the node runs with another safety record");
    }
    List<String> about = warnings.stream().filter(line -> line.contains(name)).toList();
    boolean isUnchecked = damage == Damage.DELETE || UNCHECKED.contains(name);
    assertTrue(about.isEmpty() || isUnchecked || checked.contains(name), "check says: " + checked);
    return "runs: " + about.stream().findFirst().orElse("");
  }

  /** Returns the node's refusal, or else compares its answers and has it decide a block. */
  private Optional<String> run(RichDirectory rich, Path copy, Path file, boolean wasGood) {
    Sequencer started;
    try {
      started = rich.start(copy);
    } catch (RuntimeException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    try (Sequencer node = started) {
      CompletableFuture<String> ended =
          node.ended().toCompletableFuture().handle((_, e) -> e == null ? "" : "" + e.getMessage());
      Eventually.until(
          "the node is ready or has ended",
          () -> ended.isDone() || node.gateway().readiness().ready(),
          node.gateway()::readiness);
      if (ended.isDone()) {
        return Optional.of(ended.join());
      }
      assertEquals(Optional.of(SampleMembers.key(0).publicKey()), node.gateway().key());
      String name = String.valueOf(file.getFileName());
      answers.forEach((question, _) -> compare(rich, node, question, name));
      rich.decide(node, 10);
      requirePending(rich, node, name);
      if (!wasGood && !name.startsWith("log-")) {
        Eventually.until(
            "the file is repaired", () -> check(copy).startsWith("good"), () -> check(copy));
      }
      assertFalse(ended.isDone(), () -> "the node has ended: " + ended.join());
      return Optional.empty();
    }
  }

  /** A node may say that it cannot tell yet, but for good only about a damaged block. */
  private void compare(RichDirectory rich, Sequencer node, String question, String name) {
    Eventually.until(
        question + " is answered",
        () -> {
          HttpResponse<String> answer = rich.get(node, question);
          if (answer.statusCode() == 503) {
            return name.matches("log-\\d+") && isExplained(name);
          }
          assertTrue(
              answer.body().equals(answers.get(question)),
              () -> "wrong answer to %s: %.300s".formatted(question, answer.body()));
          return true;
        });
  }

  /** The node takes 2 s to submit them again, so this waits only if their files are involved. */
  private void requirePending(RichDirectory rich, Sequencer node, String name) {
    if (name.startsWith("accepted") && !isExplained(name) || name.equals("chain.sqlite")) {
      for (Transaction transaction : rich.pending) {
        String route = "v0/availability/transaction/hash/" + transaction.hash();
        Eventually.until(
            "a pending transaction is decided", () -> rich.get(node, route).statusCode() == 200);
      }
    }
  }

  private boolean isExplained(String name) {
    return warnings.stream().anyMatch(line -> explains(line, name));
  }

  private static boolean explains(String message, String name) {
    return message.contains(name) && REMEDY.matcher(message).find();
  }

  private static String check(Path directory) {
    var none = new ByteArrayOutputStream();
    Run run =
        Run.of(
            StatePrograms.commandLine(
                    SEQUENCER, "check", Map.of(), InputStream.nullInputStream(), none)
                .orElseThrow(),
            directory.toString());
    LogLevel.INFO.apply(); // The command sets the level for the whole JVM.
    return run.exitCode() == 0 ? run.out() : run.err() + run.out();
  }

  private static Optional<Bytes> safetyRecord(Path directory) {
    try (StorageView view = StorageView.open(directory.resolve("consensus"))) {
      return view.state().safetyRecord();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).map(directory::relativize).sorted().toList();
    }
  }

  private Path copy(Path directory) throws IOException {
    Path copy = Files.createTempDirectory(temporary, "state");
    for (Path file : files(directory)) {
      Files.createDirectories(copy.resolve(file).resolveSibling(""));
      Files.copy(directory.resolve(file), copy.resolve(file));
    }
    return copy;
  }

  private static void delete(Path directory) throws IOException {
    for (Path file : files(directory)) {
      Files.deleteIfExists(directory.resolve(file));
    }
  }
}
