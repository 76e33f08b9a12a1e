package io.hotshot4j.engine;

import io.hotshot4j.api.types.BlockLimits;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if the gas limit permits blocks that the network cannot carry. A leader cannot trim a
 * block, so enough large transactions in the clients' pools would hold up the chain. Clients move
 * the limit towards their own target, so every block is checked. Used on the {@link Worker} thread.
 */
final class GasLimitWarning {
  private static final Logger LOG = LoggerFactory.getLogger(GasLimitWarning.class);
  private static final long GAS_PER_TRANSACTION = 21_000;

  /**
   * The least gas for ten bytes of a block before Prague. A zero byte costs 4 gas. Refunds for
   * clearing storage pay for the keys of an access list, which take 33 bytes each.
   */
  private static final long GAS_PER_TEN_BYTES = 39;

  /**
   * The least gas for ten bytes of a block from Prague on. A zero byte costs 10 gas (EIP-7623), but
   * 6 of them, or 7 with refunds, also pay for an access list, whose keys take 33 bytes for 1,900
   * gas.
   */
  private static final long GAS_PER_TEN_BYTES_FROM_PRAGUE = 89;

  private static final int RESERVED_BYTES = 16 << 10;
  private static final int RESERVED_ENTRIES = 4;

  private final ForkSchedule forks;
  private boolean warned;

  GasLimitWarning(ForkSchedule forks) {
    this.forks = forks;
  }

  /**
   * Returns the highest gas limit with which every execution block stays within these block limits,
   * when a batch of L1 messages takes {@code entryBytes} of the payload.
   */
  static long highestSafeLimit(BlockLimits limits, Fork fork, int entryBytes) {
    long perTenBytes = fork == Fork.CANCUN ? GAS_PER_TEN_BYTES : GAS_PER_TEN_BYTES_FROM_PRAGUE;
    return Math.max(
        0,
        Math.min(
            perTenBytes * (limits.maxBlockBytes() - RESERVED_BYTES - entryBytes) / 10,
            GAS_PER_TRANSACTION
                * (limits.maxTransactions() - RESERVED_ENTRIES - Integer.signum(entryBytes))));
  }

  void check(ExecutionBlock block, BlockLimits limits, int entryBytes) {
    long safe = highestSafeLimit(limits, forks.at(block.timestamp()), entryBytes);
    if (!warned && block.fields().gasLimit() > safe) {
      warned = true;
      LOG.warn(
          "the gas limit permits blocks that are too large: it is {}, and the network"
              + " carries {} bytes and {} entries. Any user can hold up the chain by filling a"
              + " block with data. Set the gas limit target of all execution clients to at most"
              + " {}, or raise the network's limits",
          block.fields().gasLimit(),
          limits.maxBlockBytes(),
          limits.maxTransactions(),
          safe);
    }
  }
}
