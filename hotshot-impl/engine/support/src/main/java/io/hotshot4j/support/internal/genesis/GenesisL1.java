package io.hotshot4j.support.internal.genesis;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;
import java.util.OptionalLong;

/**
 * Reads and writes the chain id of the one L1 on which a network may settle. Members sign states
 * for a genesis, so those of a rehearsal on another L1 would be valid on the real one too. The id
 * is in the hashed application data, just before the {@link GenesisRulesAndMachineVersion}. A
 * genesis can instead say that its network has no L1 at all.
 */
public final class GenesisL1 {
  private static final Bytes TAG = CanonicalWriter.tagged("hotshot4j/l1-chain", 0).toBytes();
  private static final int LENGTH = TAG.length() + Long.BYTES;
  private static final Bytes NO_L1 = CanonicalWriter.tagged("hotshot4j/no-l1", 0).toBytes();

  private GenesisL1() {}

  /** Returns the chain id of the L1 that a genesis names, if it names one. */
  public static OptionalLong chainId(Genesis genesis) {
    Bytes data = GenesisRulesAndMachineVersion.otherData(genesis);
    int at = data.length() - LENGTH;
    boolean hasTag = at >= 0 && data.slice(at, TAG.length()).equals(TAG);
    long id = hasTag ? data.slice(at + TAG.length(), Long.BYTES).toLong() : 0;
    return id > 0 ? OptionalLong.of(id) : OptionalLong.empty();
  }

  /** Returns the application data that precedes both the L1's chain id and the versions. */
  public static Bytes otherData(Genesis genesis) {
    Bytes data = GenesisRulesAndMachineVersion.otherData(genesis);
    return chainId(genesis).isPresent() ? data.slice(0, data.length() - LENGTH) : data;
  }

  /** Returns a copy of a genesis that names this L1, in place of any other. */
  public static Genesis naming(Genesis genesis, long chainId) {
    if (chainId < 1) {
      throw new IllegalArgumentException("the chain id of L1 must be at least 1, not " + chainId);
    }
    return replace(genesis, new CanonicalWriter(LENGTH).raw(TAG).i64(chainId).toBytes());
  }

  /** Returns a copy of a genesis that names no L1. */
  public static Genesis unnamed(Genesis genesis) {
    return replace(genesis, Bytes.EMPTY);
  }

  /**
   * Returns a copy of a genesis whose application data says only that the network never has an L1.
   * Add the versions afterwards.
   */
  public static Genesis withoutL1(Genesis genesis) {
    return genesis.withApplication(NO_L1);
  }

  /**
   * Returns whether a genesis says that its network never has an L1. One that merely names no L1
   * may still have a bridge.
   */
  public static boolean isWithoutL1(Genesis genesis) {
    return GenesisRulesAndMachineVersion.otherData(genesis).equals(NO_L1);
  }

  private static Genesis replace(Genesis genesis, Bytes name) {
    Bytes all = genesis.application();
    int end = GenesisRulesAndMachineVersion.otherData(genesis).length();
    return genesis.withApplication(
        new CanonicalWriter(all.length() + LENGTH)
            .raw(otherData(genesis))
            .raw(name)
            .raw(all.slice(end, all.length() - end))
            .toBytes());
  }
}
