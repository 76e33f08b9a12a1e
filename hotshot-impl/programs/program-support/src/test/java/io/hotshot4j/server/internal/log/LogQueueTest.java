package io.hotshot4j.server.internal.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MarkerFactory;
import picocli.CommandLine.Command;

@Isolated("replaces standard error")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogQueueTest {
  private static final Logger LOG = LoggerFactory.getLogger("io.hotshot4j.Sample");

  private final PrintStream before = System.err;
  private final CompletableFuture<Boolean> stalled = new CompletableFuture<>();
  private volatile CompletableFuture<Boolean> thaw = new CompletableFuture<>();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final AtomicInteger signed = new AtomicInteger();

  @BeforeEach
  void stallTheLog() throws IOException {
    OutputStream pipe =
        new OutputStream() {
          @Override
          public void write(int value) {}

          @Override
          public void write(byte[] line, int offset, int length) {
            stalled.complete(true);
            thaw.join();
            lines.add(new String(line, offset, length, UTF_8).strip());
          }
        };
    System.setErr(new PrintStream(pipe, false, UTF_8));
    LogOutput.open(LogOutput.Format.TEXT, Optional.empty());
  }

  @AfterEach
  void restoreTheLog() throws Exception {
    thaw.complete(true);
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    System.setErr(before);
    new ContextInitializer(context).autoConfig();
  }

  @Test
  void aStalledLogDropsTheOldestLinesAndCountsThem() {
    LOG.warn("first");
    stalled.join();
    for (int i = 0; i < LogQueue.MAX_WAITING + 7; i++) {
      LOG.warn("line {}", i);
    }
    thaw.complete(true);
    Eventually.until("all is written", () -> lines.size() == LogQueue.MAX_WAITING + 2);
    assertTrue(lines.get(1).contains("dropped 7 log lines"), lines.get(1));
    for (int i = 0; i < LogQueue.MAX_WAITING; i++) {
      assertTrue(lines.get(i + 2).endsWith("line " + (i + 7)), lines.get(i + 2));
    }
  }

  @Test
  void aFullDiskHoldsTheFirstSignatureAndIsCounted(@TempDir Path directory) throws Exception {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.exists(full), "the host does not support /dev/full");
    Path file = directory.resolve("log");
    LogOutput.open(LogOutput.Format.TEXT, Optional.of(new LogFile(file, 1 << 20, 1)));
    Files.delete(file);
    Files.createSymbolicLink(file, full);
    LogOutput.reopen(); // Its line is the one that is lost.
    Thread signer =
        new Thread(() -> LOG.info(MarkerFactory.getDetachedMarker("FIRST_SIGNATURE"), "signs"));
    signer.start();
    Eventually.until(
        "it has tried", () -> !signer.isAlive() || signer.getState() == Thread.State.TIMED_WAITING);
    assertTrue(signer.isAlive());
    Files.delete(file);
    LogOutput.reopen();
    signer.join();
    assertTrue(Files.readString(file).contains("Sample signs"));
    LogOutput.flush();
    assertTrue(Files.readString(file).contains("dropped 1 log lines"));
  }

  @Test
  void oneTurboFilterServesTheWarmUpToo() {
    thaw.complete(true);
    assertTrue(LogOutput.hideWarmUp());
    var context = (LoggerContext) LoggerFactory.getILoggerFactory();
    assertEquals(1, context.getTurboFilterList().size());
  }

  @Test
  void noLevelHidesTheFirstSignature() {
    thaw.complete(true);
    LogLevel.ERROR.apply();
    LOG.info("other");
    LOG.info(MarkerFactory.getDetachedMarker("FIRST_SIGNATURE"), "{} {}", "it", "signs");
    assertEquals(1, lines.size());
    assertTrue(lines.get(0).endsWith("it signs"), lines::toString);
  }

  @Test
  @Tag("slow")
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aWrongOptionEndsACommandAlthoughItsLogIsStalled() {
    assertEquals(2, Programs.commandLine(new Sample(false), Map.of(), Map.of()).execute("--odd"));
  }

  @Command(name = "sample")
  private record Sample(boolean fails) implements Callable<Integer> {
    @Override
    public Integer call() {
      for (int i = 0; i < 1000; i++) {
        LOG.warn("line {}", i);
      }
      if (fails) {
        throw new ProgramException("the end");
      }
      return 0;
    }
  }

  @Test
  void aCommandEndsWithAllItsLinesWritten() {
    thaw.complete(true);
    assertEquals(0, Programs.commandLine(new Sample(false), Map.of(), Map.of()).execute());
    assertEquals(1000, lines.size());
    assertEquals(1, Programs.commandLine(new Sample(true), Map.of(), Map.of()).execute());
    assertEquals("sample: the end", lines.get(2000));
  }

  @Test
  @Tag("slow")
  void aFailedCommandEndsAlthoughItsLogIsStalled() {
    assertEquals(1, Programs.commandLine(new Sample(true), Map.of(), Map.of()).execute());
    assertEquals(List.of(), lines);
  }

  @Test
  @Tag("slow")
  void noVoteProposalOrTimeoutIsSignedBeforeItsLineIsWritten() {
    List<KeyPair> keys = List.of(Ed25519.insecureKeyPair(0), Ed25519.insecureKeyPair(1));
    Genesis genesis = Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)));
    MemoryNetwork network = MemoryNetwork.create();
    List<HotShotNode> nodes =
        keys.stream()
            .map(key ->
                HotShot.node(genesis)
                    .crypto(counting(Ed25519.suite(key)))
                    .transport(network.endpoint(key.publicKey().toPeerId()))
                    .storage(MemoryStorage.create())
                    .application(new Accepting())
                    .start())
            .toList();
    try {
      Eventually.until(
          "a member wants to sign",
          () ->
              signed.get() > 0
                  || Thread.getAllStackTraces().values().stream()
                      .anyMatch(stack -> has(stack, "firstSignature") && has(stack, "drain")));
      assertEquals(0, signed.get());
      Eventually.until(
          "it says why it is not ready",
          () -> nodes.stream().anyMatch(node -> node.readiness().detail().contains("its log")));
      assertEquals(0, signed.get());
      assertFalse(lines.toString().contains("in views above"));
      thaw.complete(true);
      Eventually.until("it signs", () -> signed.get() > 0);
      assertTrue(lines.toString().contains("and in views above it"), lines::toString);
    } finally {
      thaw.complete(true);
      nodes.forEach(HotShotNode::close);
    }
  }

  @Test
  @Tag("slow")
  void aMemberThatHasVotedBeforeSignsWhileItsLogIsStalled() {
    KeyPair key = Ed25519.insecureKeyPair(0);
    Genesis genesis = Genesis.of(Committee.ofEqualStake(List.of(key.publicKey())));
    MemoryStorage storage = MemoryStorage.create();
    Supplier<HotShotNode> start =
        () ->
            HotShot.node(genesis)
                .crypto(counting(Ed25519.suite(key)))
                .transport(MemoryNetwork.create().endpoint(key.publicKey().toPeerId()))
                .storage(storage)
                .application(new Accepting())
                .start();
    thaw.complete(true);
    try (HotShotNode node = start.get()) {
      node.requestBlock();
      Eventually.until("it decides", () -> node.status().decidedHeight().value() > 0);
    }
    thaw = new CompletableFuture<>();
    signed.set(0);
    try (HotShotNode node = start.get()) {
      node.requestBlock();
      Eventually.until("it signs", () -> signed.get() > 0);
    } finally {
      thaw.complete(true);
    }
  }

  /** Counts the signatures in views, because no sender can have a message before its signature. */
  private CryptoSuite counting(CryptoSuite real) {
    Signer signer =
        new Signer() {
          @Override
          public PublicKey publicKey() {
            return real.signer().publicKey();
          }

          @Override
          public CompletionStage<Signature> sign(Statement statement) {
            signed.addAndGet(statement.view().equals(View.GENESIS) ? 0 : 1);
            return real.signer().sign(statement);
          }
        };
    return new CryptoSuite(signer, real.verifier(), real.quorums());
  }

  private static boolean has(StackTraceElement[] stack, String method) {
    return Stream.of(stack).anyMatch(frame -> frame.getMethodName().equals(method));
  }

  private static final class Accepting implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return CompletableFuture.allOf();
    }
  }
}
