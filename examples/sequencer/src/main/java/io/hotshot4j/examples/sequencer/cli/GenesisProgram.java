package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.GenesisL1Arguments;
import io.hotshot4j.program.internal.commands.NewGenesisProgram;
import io.hotshot4j.program.internal.options.NodeConverters;
import io.hotshot4j.settlement.Settlement;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes the genesis of a new network of sequencers. */
@Command(
    name = "sequencer genesis",
    sortOptions = false,
    description =
        "Writes the genesis of a new network, with the newest protocol version, and prints its hash."
            + " Run it once, and give the file to every node and the CDN server. The options cannot"
            + " be changed later. Never overwrites a file.")
final class GenesisProgram extends NewGenesisProgram {
  @Option(
      names = "--chain-id",
      paramLabel = "ID",
      converter = Converters.ChainId.class,
      description = "Distinguishes networks with the same members, 0 or more. [default: random]")
  private long chainId = new SecureRandom().nextLong(1, 1L << 53); // JSON parsers keep 53 bits.

  @Option(
      names = "--max-transactions",
      paramLabel = "COUNT",
      converter = Converters.Count.class,
      description = "Maximum number of transactions in a block, 1 or more. [default: 10000]")
  private int maxTransactions = Genesis.DEFAULT_MAX_TRANSACTIONS;

  @Option(
      names = "--max-block-size",
      paramLabel = "SIZE",
      converter = NodeConverters.BlockSize.class,
      description = "The largest block that the network carries, from 1M to 16M. [default: 4M]")
  private int maxBlockBytes = Genesis.DEFAULT_MAX_BLOCK_BYTES;

  @Option(
      names = "--da-committee",
      paramLabel = "COUNT",
      converter = Converters.Nodes.class,
      description =
          "Size of the data availability (DA) committee, whose members store full payloads. The"
              + " others store shares. [default: all members store all payloads]")
  private @Nullable Integer daCommittee;

  @Option(
      names = "--l1-chain-id",
      paramLabel = "ID",
      converter = GenesisL1Arguments.ChainId.class,
      description =
          "Chain id of the only L1 on which contracts for the network can be deployed, such as 1"
              + " for Ethereum's main network. [default: any L1]")
  private @Nullable Long l1ChainId;

  @Override
  protected Genesis genesis(List<Seat> seats) {
    if (daCommittee != null && daCommittee > seats.size()) {
      throw new ProgramException(
          "--da-committee is %s, but must be at most the number of members, %s"
              .formatted(daCommittee, seats.size()));
    }
    Genesis genesis =
        l1ChainId == null
            ? Settlement.genesisWithoutL1(seats)
            : Settlement.genesis(seats, l1ChainId);
    return genesis
        .withChainId(chainId)
        .withMaxTransactions(maxTransactions)
        .withMaxBlockBytes(maxBlockBytes)
        .withAvailability(
            daCommittee == null ? Availability.ALL : Availability.committee(daCommittee));
  }
}
