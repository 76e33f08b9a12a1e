package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.L1Arguments;
import io.hotshot4j.examples.common.cli.Subcommand;
import io.hotshot4j.examples.common.cli.Values;
import io.hotshot4j.examples.l2adaptor.KnownNetwork;
import io.hotshot4j.examples.l2adaptor.writer.Deployment;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.l1.Contract;
import io.hotshot4j.support.internal.l1.Deployer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deploys the plain inbox of a network on L1, and prints its address. */
@Command(
    name = "l2-adaptor deploy-inbox",
    description =
        "Deploys an inbox on L1, through which anyone can force a transaction into the network, and"
            + " prints its address. A network has one inbox, which all its rollups share.")
final class DeployInboxProgram extends Subcommand {
  @Mixin private L1Arguments l1 = new L1Arguments();

  @Option(
      names = "--sequencer-url",
      split = ",",
      paramLabel = "URL",
      converter = Values.Http.class,
      description = "Comma-separated API URLs of HotShot nodes. Required without --genesis.")
  private List<URI> sequencers = new ArrayList<>();

  @Option(
      names = "--genesis",
      paramLabel = "HASH",
      converter = Converters.HashValue.class,
      description = "Genesis hash of the network. [default: the hash that the first node reports]")
  private @Nullable Hash genesis;

  @Option(
      names = "--light-client",
      paramLabel = "ADDRESS",
      converter = Values.Address.class,
      description =
          "The network's light client, as 'l2-adaptor deploy' printed it. With it, deliveries can"
              + " be confirmed on L1. Forced transactions do not need that. [default: none]")
  private EthereumAddress lightClient = EthereumAddress.ZERO;

  @Option(
      names = "--step",
      paramLabel = "BLOCKS",
      converter = Step.class,
      description =
          "Members read up to L1 blocks whose numbers are multiples of this, 1 to 1024."
              + " [default: 1, or 4 on anvil]")
  private @Nullable Integer step;

  private static final class Step implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int) Converters.number(value, 1, 1024);
    }
  }

  @Override
  protected void run() throws IOException, InterruptedException {
    Rpc provider = l1.clients().get(0);
    Deployer deployer = new Deployer(provider, l1.requiredKey());
    Hash network = network();
    if (!lightClient.equals(EthereumAddress.ZERO)) {
      requireLightClient(provider, network);
    }
    int blocks = step == null ? Deployment.defaultStep(provider) : step;
    tell("Deploying an inbox for the network %s, with step %d...".formatted(network, blocks));
    EthereumAddress inbox =
        deployer.create(
            InboxContract.inbox(network, lightClient, blocks, InboxContract.WINDOW),
            BigInteger.ZERO);
    say("inbox " + inbox);
    tell(
        ("Upgrade every node to this release. Then restart each member with --l1-inbox %s and an"
                + " --l1-provider of its own. Their first batch fixes the inbox permanently.")
            .formatted(inbox));
  }

  private Hash network() {
    if (sequencers.isEmpty()) {
      if (genesis == null) {
        throw new ProgramException("name the network with --genesis or --sequencer-url");
      }
      return genesis;
    }
    Hash hash = KnownNetwork.genesis(Optional.ofNullable(genesis), Optional.empty(), sequencers);
    try (HotShotClient verified = HotShotClient.connect(hash, sequencers)) {
      return verified.genesis().hash();
    }
  }

  private void requireLightClient(Rpc provider, Hash network) throws IOException {
    Bytes followed = new Contract(provider, lightClient).read("genesis()", 1);
    if (!Hash.of(followed.toByteArray()).equals(network)) {
      throw new ProgramException(
          "--light-client %s follows the network 0x%s, not %s; correct it or omit it"
              .formatted(lightClient, followed.toHex(), network));
    }
  }
}
