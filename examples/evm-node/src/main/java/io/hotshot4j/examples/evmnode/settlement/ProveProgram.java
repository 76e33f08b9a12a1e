package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has the contract on L1 prove the hash of an execution block. */
@Command(
    name = "evm-node prove",
    description =
        "Fetches the proof of an execution block from a node and has the contract on L1 verify"
            + " it. This is a read-only call, so it needs no account.")
public final class ProveProgram extends Subcommand {
  /** In the call, the selector, the hash and the seven words of the state precede the slot. */
  private static final int SLOT_OFFSET = 4 + 8 * Hash.LENGTH;

  @Parameters(
      paramLabel = "NUMBER",
      converter = Converters.Height.class,
      description = "Number of the execution block.")
  private long number;

  @Option(
      names = "--execution-blocks",
      required = true,
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description = "The 'execution blocks' address that 'evm-node deploy' printed. Required.")
  private EthereumAddress contract = EthereumAddress.ZERO;

  @Option(
      names = "--l1-provider",
      required = true,
      paramLabel = "URL",
      converter = Converters.Provider.class,
      description = "Comma-separated JSON-RPC URLs of L1 providers, used for failover. Required.")
  private List<URI> providers = new ArrayList<>();

  @Option(
      names = "--sequencer-url",
      required = true,
      split = ",",
      paramLabel = "URL",
      converter = Converters.Http.class,
      description = "Comma-separated API URLs of nodes, used for failover. Required.")
  private List<URI> nodes = new ArrayList<>();

  @Option(
      names = "--hash",
      paramLabel = "HASH",
      converter = Converters.HashValue.class,
      description = "The block hash to prove. [default: the hash that the node reports]")
  private @Nullable Hash expected;

  @Option(
      names = "--call-data",
      description = "Also print the data of the call, to send it from another contract or tool.")
  private boolean printsCall;

  @Override
  protected void run() throws IOException {
    String lightClient = lightClient();
    // All reads name one block, because the light client may get a new state between them.
    long l1Number = open(providers).head();
    new Nodes(nodes).ask(node -> prove(node, lightClient, l1Number)).forEach(this::say);
  }

  private String lightClient() throws IOException {
    try {
      return new Contract(open(providers), contract).address("lightClient()").toString();
    } catch (Contract.Refused e) {
      throw new IOException(
          "%s does not name a light client (%s); check --execution-blocks"
              .formatted(contract, FailureText.text(e)),
          e);
    }
  }

  /** Returns the lines of the result, if the contract accepts this node's proof. */
  private List<String> prove(NodeApi node, String lightClient, long l1Number)
      throws IOException, DecodeException {
    L1Contracts l1 = L1Contracts.connect(open(providers));
    long newest = l1.settledHeight(contract.toString(), node.genesis(), l1Number);
    Block carrier = node.carrier(number);
    NodeApi.Settled proof = node.settled(carrier, newest);
    Hash hash = Objects.requireNonNullElse(expected, carrier.header().stateCommitment());
    Bytes call =
        l1.proveExecution(contract.toString(), l1Number, proof.top(), carrier, proof.path(), hash);
    long slot = Contract.number(call.slice(SLOT_OFFSET, Hash.LENGTH), 0);
    List<String> lines = new ArrayList<>();
    lines.add("execution block %d has hash %s".formatted(number, hash));
    lines.add(
        "  committed by HotShot block %d, leaf %s"
            .formatted(carrier.height().value(), carrier.commitment()));
    lines.add(
        "  final by the state at height %d, signed by the members of epoch %d"
            .formatted(newest, proof.top().leaf().epoch().value()));
    lines.add("  accepted by the light client %s, history slot %d".formatted(lightClient, slot));
    lines.add("  verified by the contract %s in L1 block %d".formatted(contract, l1Number));
    if (printsCall) {
      lines.add("call data 0x" + call.toHex());
    }
    return lines;
  }
}
