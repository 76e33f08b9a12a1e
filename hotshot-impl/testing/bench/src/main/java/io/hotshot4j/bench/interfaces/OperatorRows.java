package io.hotshot4j.bench.interfaces;

import static io.hotshot4j.bench.interfaces.Row.check;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.node.chain.ReplayReport;
import io.hotshot4j.rollup.ExitProofWriter;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateReplay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Operators' tasks on whole chains and states. */
final class OperatorRows {
  private OperatorRows() {}

  /** Must run before the first snapshot, from which the member would start instead. */
  static void catchUp(Chain chain, Cost cost) throws Exception {
    check(join(chain, cost), "the member has skipped blocks");
    long bytes =
        LongStream.rangeClosed(1, chain.height().value())
            .mapToObj(height -> chain.node.engine().decided(new BlockHeight(height)).orElseThrow())
            .mapToLong(it -> it.block().header().payloadLength())
            .sum();
    cost.addWork(chain.size, bytes);
  }

  /** Times a new member until it has caught up, and returns whether it has executed all blocks. */
  private static boolean join(Chain chain, Cost cost) throws Exception {
    Path scratch = chain.scratch();
    try (ReplicatedState<Long> joined = cost.time(() -> chain.join(scratch))) {
      return joined
          .receipts(Consistency.LOCAL, BlockHeight.GENESIS, 1)
          .handle((_, failure) -> failure == null)
          .join();
    }
  }

  static void snapshot(Chain chain, Cost cost) throws Exception {
    chain.execute(new Registry.Announce(0)); // A node takes only one snapshot of a block.
    cost.time(chain::snapshot);
    addBytes(cost, snapshotBytes(chain));
  }

  private static long snapshotBytes(Chain chain) throws IOException {
    try (Stream<Path> files = Files.list(chain.home().resolve("consensus"))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("snapshot-"))
          .mapToLong(file -> file.toFile().length())
          .max()
          .orElseThrow();
    }
  }

  static void install(Chain chain, Cost cost) throws Exception {
    chain.snapshot();
    check(!join(chain, cost), "the member has not used the snapshot");
    addBytes(cost, snapshotBytes(chain));
  }

  static void backup(Chain chain, Cost cost) throws Exception {
    chain.snapshot();
    Path file = chain.scratch().resolve("backup");
    addBytes(cost, cost.time(() -> backup(chain, file)).bytes());
  }

  private static ChainReport backup(Chain chain, Path file) throws IOException {
    return ReplicatedState.chainTools(chain.home()).backup(file);
  }

  static void restore(Chain chain, Cost cost) throws Exception {
    chain.snapshot();
    Path file = chain.scratch().resolve("backup");
    addBytes(cost, backup(chain, file).bytes());
    cost.time(() -> ReplicatedState.chainTools(file.resolveSibling("home")).restore(file));
  }

  private static void addBytes(Cost cost, long bytes) {
    cost.addWork(bytes >> 10, bytes);
  }

  static void replay(Chain chain, Cost cost) throws Exception {
    StateBackend scratch = database(chain.scratch());
    ReplayReport done = cost.time(() -> StateReplay.of(chain.home(), new Registry()).run(scratch));
    cost.addWork(done.calls(), done.bytes());
  }

  /** Includes rebuilding the state from the snapshot. */
  static void exitProofs(Chain chain, Cost cost) throws Exception {
    Path scratch = chain.scratch();
    Path site = scratch.resolve("site");
    ExitProofWriter writer =
        ExitProofWriter.of(StateReplay.of(chain.home(), new Registry()), Registry.CASH)
            .at(chain.snapshot(), 1);
    long accounts = cost.time(() -> writer.write(database(scratch), site)).accounts();
    check(accounts == chain.size, "an account has no proof");
    try (Stream<Path> files = Files.list(site.resolve("accounts"))) {
      cost.addWork(accounts, files.mapToLong(file -> file.toFile().length()).sum());
    }
  }

  /** Returns a backend like that of the commands {@code replay} and {@code exit-proofs}. */
  private static StateBackend database(Path directory) {
    return Backend.jdbc("jdbc:sqlite:" + directory.resolve("state.db") + "?synchronous=OFF");
  }
}
