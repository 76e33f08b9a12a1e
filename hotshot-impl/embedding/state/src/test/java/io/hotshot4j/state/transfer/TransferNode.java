package io.hotshot4j.state.transfer;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A process of {@link LargeStateTransferTest}. Its arguments are its directory, its index and the
 * ports of all nodes. It reads commands from its input, and ends with that.
 */
final class TransferNode {
  static final int MEMBERS = 4;
  private static final int VALUE_BYTES = 128 << 10;
  private static final int MIB_PER_CALL = 4;

  private TransferNode() {}

  public static void main(String[] arguments) throws IOException {
    List<Integer> ports = Stream.of(arguments).skip(2).map(Integer::valueOf).toList();
    try (ReplicatedState<Long> node =
            start(Path.of(arguments[0]), Integer.parseInt(arguments[1]), ports);
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      input
          .lines()
          .forEach(line -> System.out.println("done " + line + ": " + run(node, line.split(" "))));
    }
  }

  private static ReplicatedState<Long> start(Path directory, int index, List<Integer> ports)
      throws IOException {
    List<KeyPair> keys = IntStream.range(0, MEMBERS).mapToObj(Ed25519::insecureKeyPair).toList();
    List<PeerAddress> peers =
        ports.stream().limit(MEMBERS).map(port -> new PeerAddress("127.0.0.1", port)).toList();
    StateMachine<Long> machine =
        (state, transaction, _) -> Outcome.done(grow(state, transaction.bytes().toLong()));
    Path storage = directory.resolve("storage");
    if (index < MEMBERS && Files.notExists(storage)) {
      NextStart.of(() -> FileStorage.open(storage)).markNewKey(keys.get(index).publicKey());
    }
    return ReplicatedState.builder(
            machine, Backend.jdbc("jdbc:sqlite:" + directory.resolve("state.db")))
        .genesis(
            Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)))))
        .crypto(Ed25519.suite(Ed25519.insecureKeyPair(index)))
        .storage(FileStorage.open(storage))
        .transport(local ->
            MeshTransport.open(
                MeshOptions.of(local)
                    .withHost("127.0.0.1")
                    .withPort(ports.get(index))
                    .withPeers(peers)
                    .withObservers(1)))
        .options(options ->
            options.withSnapshotEvery(Long.getLong("snapshot.every")).withRetainedBlocks(10))
        .requestLifetime(Duration.ofMinutes(5))
        .start();
  }

  /** Adds so many MiB of random values. */
  private static long grow(Store state, long mib) {
    for (long bytes = 0; bytes < mib << 20; bytes += VALUE_BYTES) {
      long number = state.add("values", 1);
      byte[] value = new byte[VALUE_BYTES];
      new SplittableRandom(number).nextBytes(value);
      state.put(Bytes.ofLong(number), Bytes.wrap(value));
    }
    return state.add("calls", 1);
  }

  private static String run(ReplicatedState<Long> node, String[] command) {
    if (command[0].equals("digest")) {
      return node.read(Consistency.LINEARIZABLE, TransferNode::digest).join();
    }
    int left = Integer.parseInt(command[1]);
    do {
      node.execute(Transaction.of(Bytes.ofLong(Math.min(left, MIB_PER_CALL)))).join();
      left -= MIB_PER_CALL;
    } while (left > 0);
    return node.summary().bytes() + " bytes at height " + node.summary().height();
  }

  private static String digest(StateView state) {
    CRC32C crc = new CRC32C();
    long values = state.getLong("values");
    for (long number = 1; number <= values; number++) {
      state.get(Bytes.ofLong(number)).orElseThrow().updateChecksum(crc);
    }
    return "%d calls, %d bytes of values, CRC %08x"
        .formatted(state.getLong("calls"), values * VALUE_BYTES, crc.getValue());
  }
}
