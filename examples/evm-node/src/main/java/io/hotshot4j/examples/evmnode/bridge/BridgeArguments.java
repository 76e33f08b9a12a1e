package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.ParentChain;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.contracts.Contracts;
import io.hotshot4j.examples.evmnode.settlement.NodeApi;
import io.hotshot4j.examples.evmnode.settlement.Nodes;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.Progress;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The options of {@code deploy --bridge}, and its checks. */
public final class BridgeArguments {

  private static final Duration CLIENT_LAG = Duration.ofSeconds(3);

  @Option(
      names = "--bridge",
      description =
          "Also deploy the bridge, and pay into it the value of all coins that the chain has. That"
              + " ether leaves the bridge only through withdrawals.")
  private boolean wanted;

  @Option(
      names = "--evm-genesis",
      paramLabel = "FILE",
      description = "The execution clients' genesis file. Required with --bridge.")
  private @Nullable Path evmGenesis;

  @Option(
      names = "--eth-url",
      paramLabel = "URL",
      converter = Converters.Http.class,
      description = "JSON-RPC URL of an execution client that you trust. Required with --bridge.")
  private @Nullable URI ethUrl;

  @Option(
      names = "--step",
      paramLabel = "BLOCKS",
      converter = Converters.Step.class,
      description =
          "Members read up to L1 blocks whose numbers are multiples of this, 1 to 1024."
              + " [default: 1, or 4 on anvil]")
  private @Nullable Long step;

  @Option(
      names = "--window",
      defaultValue = "12h",
      paramLabel = "DURATION",
      converter = Converters.Window.class,
      description =
          "The bridge refuses deposits while a message is unconfirmed for longer than this, 1m to"
              + " 720h. [default: 12h]")
  private Duration window = Duration.ZERO;

  @Option(
      names = "--dry-run",
      description =
          "With --bridge: check everything and print the cost, but send nothing."
              + " Needs no account.")
  private boolean dryRun;

  @Option(
      names = "--new-chain",
      description =
          "With --bridge, instead of --sequencer-url: no node of this chain has ever run. If one"
              + " has, and the chain follows another inbox, the bridge's funds are lost.")
  private boolean isNewChain;

  @Option(
      names = "--bridge-epoch",
      paramLabel = "EPOCH",
      converter = ToEpoch.class,
      description =
          "With --bridge: use the bridge whose light client starts in this epoch. Required if that"
              + " of an earlier epoch has funds. [default: the current epoch]")
  private @Nullable Epoch epoch;

  /** Converts the number of an epoch. */
  public static final class ToEpoch implements ITypeConverter<Epoch> {
    @Override
    public Epoch convert(String value) {
      return new Epoch(Converters.number(value, 1, View.MAX_VALUE));
    }
  }

  /** Returns whether a bridge is to be deployed. */
  public boolean isWanted() {
    if (wanted ? evmGenesis == null || ethUrl == null : dryRun) {
      throw new ProgramException(
          wanted
              ? "--bridge requires --evm-genesis and --eth-url, to count the chain's coins"
              : "--dry-run requires --bridge");
    }
    return wanted;
  }

  /** Returns whether nothing is to be sent. */
  public boolean isDryRun() {
    return dryRun;
  }

  /**
   * What a deployment creates and pays, in wei.
   *
   * @param first the members with which the light client starts
   * @param funding what the bridge must hold
   * @param missing the part of that which it lacks
   */
  public record Plan(
      L1Bridge bridge, Membership first, BigInteger funding, BigInteger missing, BigInteger fees) {
    /** Throws unless the account can pay for all of it. */
    public void requireFunds(Rpc l1, String payer) throws IOException {
      BigInteger balance = l1.balance(payer);
      if (balance.compareTo(missing.add(fees)) < 0) {
        String result =
            missing.signum() == 0
                ? "it cannot pay the fees. Fund the account"
                : "the bridge would not cover the chain's coins. Fund the account, or send coins to"
                    + " address zero on the EVM chain, which destroys them";
        throw new IOException(
            "%s has only %s on L1, so %s".formatted(payer, Ether.format(balance), result));
      }
    }
  }

  /**
   * Checks, before anything is sent, that the bridge would be safe.
   *
   * @param out receives what will be spent
   */
  public Plan check(L1Client l1, Genesis genesis, List<URI> nodes, Consumer<String> out)
      throws IOException, InterruptedException {
    Rpc client = new JsonRpc(Objects.requireNonNull(ethUrl), L1Arguments.TIMEOUT);
    Supply supply =
        Supply.of(
            Allocation.read(Objects.requireNonNull(evmGenesis)),
            client,
            genesis.initialState(),
            Json.quantity(decided(client, genesis, nodes, l1.scheduler())));
    Plan plan = plan(l1, genesis, nodes, supply.funding(), out);

    Checks.requireNoCode(client, new EthereumAddress(plan.bridge().exit()));

    out.accept(
        ("The bridge %s will lock %s: the %s of block 0, less %s at address zero, plus 1 gwei for"
                + " its first message. It lacks %s. Allow up to %s for fees.")
            .formatted(
                new EthereumAddress(plan.bridge().address()),
                Ether.format(supply.funding()),
                Ether.format(supply.allocated()),
                Ether.format(supply.destroyed()),
                Ether.format(plan.missing()),
                Ether.format(plan.fees())));
    out.accept(
        "Keep at least one node without --retain: a withdrawal that no node can prove is lost.");
    return plan;
  }

  private Plan plan(
      L1Client l1, Genesis genesis, List<URI> nodes, BigInteger funding, Consumer<String> out)
      throws IOException {
    try (HotShotClient hotshot = nodes.isEmpty() ? null : HotShotClient.of(genesis, nodes)) {
      List<Membership> epochs =
          hotshot == null ? List.of(Membership.of(genesis)) : all(hotshot.epochs());
      LongSupplier height = hotshot == null ? () -> 0 : hotshot::height;
      long blocks = step == null ? ParentChain.defaultStep(l1) : step;
      L1Contracts contracts = L1Contracts.connect(l1);
      L1Bridge bridge =
          contracts.planBridge(
              epochs, height, nodes, Optional.ofNullable(epoch), blocks, window, funding, out);
      int first = epoch == null ? epochs.size() : (int) epoch.value();
      BigInteger held = l1.balance(new EthereumAddress(bridge.address()).toString());
      BigInteger missing = funding.subtract(held).max(BigInteger.ZERO);
      BigInteger fees = contracts.estimateFees(bridge, Contracts.executionBlocks());
      return new Plan(bridge, epochs.get(first - 1), funding, missing, fees);
    }
  }

  private static List<Membership> all(EpochHistory history) {
    return LongStream.rangeClosed(1, history.latest().epoch().value())
        .mapToObj(each -> history.membership(new Epoch(each)).orElseThrow())
        .toList();
  }

  /** Returns the number of a decided block of a chain that can still activate a bridge. */
  private long decided(Rpc client, Genesis genesis, List<URI> urls, Scheduler time)
      throws IOException, InterruptedException {
    if (urls.isEmpty()) {
      // A client that was wiped or is syncing also has only block 0.
      if (!isNewChain) {
        throw new IOException(
            "--bridge requires --sequencer-url, to check that the chain follows no other inbox, or"
                + " --new-chain if no node of it has ever run");
      }
      if (client.call("eth_blockNumber").counter() > 0) {
        throw new IOException(
            "the chain has started, so --bridge requires --sequencer-url, to check that it follows"
                + " no other bridge");
      }
      return 0;
    }
    Nodes nodes = new Nodes(urls);
    if (!nodes.ask(NodeApi::genesis).equals(genesis.hash())) {
      throw new IOException("the nodes run another chain; check --genesis and --sequencer-url");
    }
    NodeApi.Tip tip = nodes.ask(NodeApi::tip);
    if (tip.position().isPresent()) {
      throw new IOException(
          "the chain follows %s for good, so the funds of a new bridge would be lost"
              .formatted(new EthereumAddress(tip.position().get().inbox())));
    }
    // A client learns of a decided block just after its node.
    return new Progress(_ -> {}, CLIENT_LAG, time)
        .await("the client", "This run has sent nothing", () -> Checks.require(client, tip))
        .number();
  }
}
