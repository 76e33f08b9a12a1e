package io.hotshot4j.transport.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.internal.client.RelayClient.Notice;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CdnStartupGateTest {
  private static final CdnAddress SERVER = new CdnAddress("localhost", 1);
  private static final String IN_USE = "this key is in use by another process, at 127.0.0.1:2";
  private static final String DOWN = "no connection";

  private final List<String> consequences = new ArrayList<>();

  private final class Probe implements LocalNode, CdnStartup {
    private final boolean wasDisplaced;
    private boolean hasMesh = true;

    Probe(boolean wasDisplaced) {
      this.wasDisplaced = wasDisplaced;
    }

    @Override
    public Genesis genesis() {
      return Genesis.of(Committee.ofEqualStake(List.of(crypto().signer().publicKey())));
    }

    @Override
    public CryptoSuite crypto() {
      return Ed25519.suite(Ed25519.insecureKeyPair(0));
    }

    @Override
    public Optional<String> home() {
      return Optional.empty();
    }

    @Override
    public boolean hasRun() {
      return true;
    }

    @Override
    public void suggestTiming(Timing timing) {}

    @Override
    public Optional<Timing> storedTiming() {
      return Optional.empty();
    }

    @Override
    public boolean isRunning() {
      return false;
    }

    @Override
    public boolean wasDisplaced() {
      return wasDisplaced;
    }

    @Override
    public void displace(String reason) {
      consequences.add("displaced");
    }

    @Override
    public void fail(Throwable cause) {
      consequences.add("refused");
    }

    @Override
    public Transport open(Genesis genesis, Transport relay) {
      return relay;
    }

    @Override
    public boolean hasMesh() {
      return hasMesh;
    }
  }

  private CdnStartupGate connection(boolean keyInUse) {
    Probe node = new Probe(keyInUse);
    return new CdnStartupGate(
        node, CdnClientOptions.of(SERVER, node.crypto().signer(), 0), node, System::nanoTime);
  }

  @Test
  void anUnreachableServerIsAWarningOnlyAfterTheFirstMinute() {
    Probe node = new Probe(false);
    AtomicLong nanos = new AtomicLong();
    var options =
        CdnClientOptions.of(
            CdnAddress.parse("plaintext://late.invalid:1"), node.crypto().signer(), 0);
    CdnStartupGate connection = new CdnStartupGate(node, options, node, nanos::get);
    PrintStream before = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    try {
      for (int seconds : List.of(0, 59, 60)) {
        nanos.set(TimeUnit.SECONDS.toNanos(seconds));
        connection.onNotice(Notice.UNREACHABLE, DOWN + " after " + seconds);
      }
    } finally {
      System.setErr(before);
    }
    List<String> warnings =
        log.toString(StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.contains("WARN") && line.contains("late.invalid"))
            .map(line -> line.substring(line.indexOf(DOWN), line.indexOf(". If this lasts, check")))
            .toList();
    assertEquals(List.of(DOWN + " after 60"), warnings);
  }

  @Test
  void anUnreachableServerDoesNotHoldTheNodeBack() {
    CdnStartupGate connection = connection(false);
    assertFalse(connection.cleared.isDone());
    connection.onNotice(Notice.UNREACHABLE, DOWN);
    assertTrue(connection.cleared.isDone());
    assertTrue(connection.tryIndependence());
    connection.onNotice(Notice.OTHER, "observer limit of 1 reached");
    assertEquals(List.of(), consequences);
  }

  @Test
  void aKeyInUseHoldsTheNodeBackUntilItIsAdmitted() {
    CdnStartupGate refused = connection(false);
    refused.onNotice(Notice.KEY_IN_USE, IN_USE);
    for (CdnStartupGate connection : List.of(refused, connection(true))) {
      connection.onNotice(Notice.UNREACHABLE, DOWN);
      assertFalse(connection.tryIndependence());
      assertFalse(connection.cleared.isDone());
      connection.onConnected(SERVER);
      assertTrue(connection.cleared.isDone());
      assertTrue(connection.tryIndependence());
    }
    assertEquals(List.of(), consequences);
  }

  @Test
  void aRefusalJustBeforeTheMeshOpensCounts() {
    CdnStartupGate connection = connection(false);
    connection.onNotice(Notice.UNREACHABLE, DOWN);
    connection.onNotice(Notice.KEY_IN_USE, IN_USE);
    assertFalse(connection.tryIndependence());
    connection.onConnected(SERVER);
    assertTrue(connection.tryIndependence());
    assertEquals(List.of(), consequences);
    connection.onNotice(Notice.KEY_IN_USE, IN_USE);
    assertEquals(List.of("displaced"), consequences);
  }

  /** A transport that knows no peer without the server has not started until that answers. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  @Timeout(20)
  void aNodeThatHasRunOpensItsTransportWithoutTheServer(boolean hasMesh) throws Exception {
    Probe node = new Probe(false);
    node.hasMesh = hasMesh;
    var options =
        CdnClientOptions.of(SERVER, node.crypto().signer(), 0).withStoredGenesis(node.genesis());
    CdnStartupGate connection = new CdnStartupGate(node, options, node, System::nanoTime);
    connection.onNotice(Notice.UNREACHABLE, DOWN);
    CompletableFuture<NetworkConfig> signal = new CompletableFuture<>();
    try (Transport opened = connection.open(signal, startingAtOnce())) {
      CompletableFuture<Void> started = opened.start(Set.of(), new Inbox()).toCompletableFuture();
      assertFalse(started.isDone());
      signal.complete(
          new NetworkConfig(node.genesis(), Timing.defaults(), false, OptionalInt.of(0)));
      started.join();
    }
    assertEquals(List.of(), consequences);
    connection.onNotice(Notice.KEY_IN_USE, IN_USE);
    assertEquals(List.of("displaced"), consequences);
  }

  @Test
  @Tag("slow")
  @Timeout(20)
  void aServerOfAnotherNetworkThatAppearsLateFailsTheStart() throws IOException {
    Probe node = new Probe(false);
    int port = FreePorts.next();
    var foreign =
        CdnServerOptions.of(port, 1)
            .withAddress(InetAddress.getLoopbackAddress())
            .withGenesis(node.genesis().withMaxTransactions(1));
    try (Transport opened = CdnClient.connect(node, "tcp://127.0.0.1:" + port)) {
      CompletableFuture<Void> started = opened.start(Set.of(), new Inbox()).toCompletableFuture();
      CdnServer server = CdnServer.start(foreign, Ed25519.verifier());
      try (server) {
        var failure = assertThrows(ExecutionException.class, started::get);
        assertInstanceOf(CdnRefusedException.class, failure.getCause());
      }
    }
  }

  private static Transport startingAtOnce() {
    return (Transport)
        Proxy.newProxyInstance(
            Transport.class.getClassLoader(),
            new Class<?>[] {Transport.class},
            (_, _, _) -> CompletableFuture.completedFuture(null));
  }
}
