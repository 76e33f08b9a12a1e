package io.hotshot4j.examples.evmnode.cli;

import com.google.common.collect.ImmutableMap;
import io.hotshot4j.examples.evmnode.settlement.SettlementArguments;
import io.hotshot4j.examples.sequencer.cli.DerivedProgram;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the options of {@code evm-node} differ from a sequencer's. */
final class NodeOptions {
  /** The options for the execution client and their environment variables. */
  static final Map<String, String> VARIABLES =
      Stream.of(
              "--engine-url",
              "--jwt-secret",
              "--engine-allow-plaintext",
              "--engine-timeout",
              "--eth-url",
              "--evm-genesis",
              "--block-period",
              "--build-time",
              "--idle-period",
              "--fee-address",
              "--approve-fee-addresses",
              "--bridge-epoch")
          .collect(Collectors.toUnmodifiableMap(option -> option, NodeOptions::variable));

  private static final String PACED = "--block-period and --idle-period pace an EVM chain";

  private static final Map<String, String> REFUSED =
      Map.of(
          "--chain-id",
          "the genesis file sets the chain ID",
          "--submit-tokens",
          "transactions are sent to the execution client",
          "--retrieval",
          "an EVM chain has no DA committee",
          "--query-db",
          "this node needs the embedded query database",
          "--block-spacing",
          PACED,
          "--min-propose-time",
          PACED,
          "--max-propose-time",
          PACED,
          "--min-transactions",
          PACED,
          "--round-start-delay",
          PACED);

  private static final Map<String, String> DESCRIPTIONS =
      Map.of(
          "--genesis",
          "Genesis file from 'evm-node genesis'. A new node needs it. The node keeps a copy in its"
              + " storage directory and rejects any other genesis from then on.",
          "--peer-observers",
          "Number of non-members that may attach to this node over the mesh. They can read the"
              + " chain and relay transactions. [default: 0]",
          "--retain",
          "HotShot blocks to retain: 'all', a number of recent blocks (at least 1000), or a duration"
              + " such as 30d (at least 1h). With a limit, a new node starts from a"
              + " snapshot, and its execution client syncs from its own peers. [default: all]",
          "--page-origins",
          "Origins whose web pages may read the HTTP API from a browser (CORS), such as"
              + " https://explorer.example, or '*' for all. [default: only the node's own origin]");

  static final DerivedProgram PROGRAM =
      new DerivedProgram(
          EvmNodeProgram.NAME,
          ImmutableMap.<String, String>builder()
              .putAll(VARIABLES)
              .putAll(SettlementArguments.VARIABLES)
              .buildOrThrow(),
          REFUSED,
          DESCRIPTIONS);

  private NodeOptions() {}

  /** Returns an option's variable, which has the same prefix as the sequencer's. */
  static String variable(String option) {
    return "ESPRESSO_SEQUENCER_" + option.substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
  }
}
