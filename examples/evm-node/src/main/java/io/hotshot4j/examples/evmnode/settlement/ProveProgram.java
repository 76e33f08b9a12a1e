package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.L1Arguments;
import io.hotshot4j.examples.common.cli.Subcommand;
import io.hotshot4j.examples.common.cli.Values;
import io.hotshot4j.examples.l2adaptor.writer.SettledState;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcErrorException;
import io.hotshot4j.support.internal.text.Problems;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
  private static final String WRONG_HASH =
      "0x" + AbiWriter.selector("WrongBlockHash(bytes32,bytes32)").toHex();

  @Parameters(
      paramLabel = "NUMBER",
      converter = Converters.Height.class,
      description = "Number of the execution block.")
  private long number;

  @Option(
      names = "--execution-blocks",
      required = true,
      paramLabel = "ADDRESS",
      converter = Values.Address.class,
      description = "The 'execution blocks' address that 'evm-node deploy' printed. Required.")
  private EthereumAddress contract = EthereumAddress.ZERO;

  @Option(
      names = "--l1-provider",
      required = true,
      split = ",",
      paramLabel = "URL",
      converter = Values.Http.class,
      description = "JSON-RPC URL of L1. Of a comma-separated list, the first is used. Required.")
  private List<URI> providers = new ArrayList<>();

  @Option(
      names = "--sequencer-url",
      required = true,
      split = ",",
      paramLabel = "URL",
      converter = Values.Http.class,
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
    Rpc l1 = new JsonRpc(providers.get(0), L1Arguments.TIMEOUT);
    EthereumAddress lightClient = lightClient(l1);
    // All reads name one block, because the light client may get a new state between them.
    BigInteger l1Number = l1.call("eth_blockNumber").quantity();
    new Nodes(nodes).ask(node -> prove(node, l1, lightClient, l1Number)).forEach(this::say);
  }

  private EthereumAddress lightClient(Rpc l1) throws IOException {
    try {
      return SettledState.lightClientOf(l1, contract);
    } catch (RpcErrorException e) {
      throw new IOException(
          "%s does not name a light client (%s); check --execution-blocks"
              .formatted(contract, Problems.text(e)),
          e);
    }
  }

  /** Returns the lines of the result, if the contract accepts this node's proof. */
  private List<String> prove(NodeApi node, Rpc l1, EthereumAddress lightClient, BigInteger l1Number)
      throws IOException, DecodeException {
    String l1Block = "0x" + l1Number.toString(16);
    Optional<SettledState> newest = SettledState.read(l1, lightClient, node.genesis(), l1Block);
    Block carrier = node.carrier(number);
    SettledState.Proof proof = node.settled(carrier, newest);
    Hash hash = Objects.requireNonNullElse(expected, carrier.header().stateCommitment());
    Bytes call = proof.proveExecution(hash);
    try {
      Map<String, String> request = Map.of("to", contract.toString(), "data", "0x" + call.toHex());
      String height = "0x" + new AbiWriter().number(carrier.height().value()).toBytes().toHex();
      if (!l1.call("eth_call", request, l1Block).text().equalsIgnoreCase(height)) {
        throw new IOException(
            contract + " did not return the block's height; check --execution-blocks");
      }
    } catch (RpcErrorException e) {
      throw new IOException(refusal(e, hash, proof), e);
    }
    List<String> lines = new ArrayList<>();
    lines.add("execution block %d has hash %s".formatted(number, hash));
    lines.add(
        "  committed by HotShot block %d, leaf %s"
            .formatted(carrier.height().value(), carrier.commitment()));
    lines.add(
        "  final by the state at height %d, signed by the members of epoch %d"
            .formatted(proof.state().height(), proof.state().epoch()));
    lines.add(
        "  accepted by the light client %s, history slot %d".formatted(lightClient, proof.slot()));
    lines.add("  verified by the contract %s in L1 block %d".formatted(contract, l1Number));
    if (printsCall) {
      lines.add("call data 0x" + call.toHex());
    }
    return lines;
  }

  private static String refusal(RpcErrorException error, Hash hash, SettledState.Proof proof)
      throws IOException {
    if (error.data().isText() && error.data().text().startsWith(WRONG_HASH)) {
      return "the contract refuses the hash %s: HotShot block %s commits to %s"
          .formatted(hash, proof.block().height(), proof.block().header().stateCommitment());
    }
    return "the contract did not accept the proof (%s); check --execution-blocks, or try another node"
        .formatted(Problems.text(error));
  }
}
