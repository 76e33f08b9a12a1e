package io.hotshot4j.adaptor;

import io.hotshot4j.adaptor.internal.Identity;
import io.hotshot4j.adaptor.internal.PostedParts;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Deploys and reads a rollup's contract on L1. Addresses are {@code 0x} and 40 hexadecimal digits.
 */
public final class RollupContract {
  private static final Duration PAUSE = Duration.ofMillis(100);

  private RollupContract() {}

  /**
   * Deploys a rollup contract to which anyone can post block commitments that HotShot's members
   * have signed (phase 2), and returns its address.
   *
   * @param firstHeight the first HotShot block of the rollup
   * @param lightClient the network's light client; see {@link L1Contracts#deployLightClient}
   */
  public static String deploy(
      L1Contracts l1, Hash genesis, long namespace, long firstHeight, String lightClient)
      throws IOException, InterruptedException {
    return l1.deploy(
        creation(
            genesis,
            namespace,
            firstHeight,
            EthereumAddress.parse(lightClient),
            EthereumAddress.ZERO));
  }

  /**
   * Deploys a rollup contract that trusts one operator, the paying account of {@code l1}, to post
   * the transactions themselves (phase 1), and returns its address.
   *
   * @param firstHeight the first HotShot block of the rollup
   */
  public static String deployOperated(
      L1Contracts l1, Hash genesis, long namespace, long firstHeight)
      throws IOException, InterruptedException {
    return l1.deploy(
        creation(
            genesis,
            namespace,
            firstHeight,
            EthereumAddress.ZERO,
            EthereumAddress.parse(l1.payer())));
  }

  private static Bytes creation(
      Hash genesis,
      long namespace,
      long firstHeight,
      EthereumAddress lightClient,
      EthereumAddress operator)
      throws IOException {
    Position.requireHeight(firstHeight);
    String file = "Rollup.json";
    try (InputStream in = RollupContract.class.getResourceAsStream(file)) {
      byte[] json = Objects.requireNonNull(in, file + " is missing from the jar").readAllBytes();
      return PaymentRunner.creation(
          Json.parseFields(file, json, "bytecode").field("bytecode").bytes(),
          new AbiWriter()
              .number(namespace)
              .address(lightClient)
              .address(operator)
              .number(firstHeight)
              .word(genesis));
    }
  }

  /**
   * Rebuilds a rollup node's state from L1, without HotShot, by executing the transactions after
   * the node's {@link Position} that were posted to a contract from {@link #deployOperated}. No
   * adaptor may feed the node meanwhile. The data is first checked against the contract's running
   * hash of all that was posted.
   *
   * @param provider a JSON-RPC URL of L1
   * @throws IllegalArgumentException if the node's position belongs to another rollup
   */
  public static void rebuild(URI provider, String address, RollupNode node)
      throws IOException, InterruptedException {
    try (L1Client l1 = L1Client.open(List.of(provider))) {
      Identity rollup = ContractLink.identify(l1, EthereumAddress.parse(address));
      Hash genesis = rollup.genesis().orElseThrow();
      Optional<Position> start = node.position();
      start.ifPresent(it -> NodeFeed.requireOwn(it, genesis, rollup.namespace()));
      OpaqueData reader = new OpaqueData(rollup.namespace());
      try (PostedParts parts =
          PostedParts.download(l1.patientProviders().getFirst(), rollup.address(), PAUSE)) {
        parts.forEach((height, part) -> {
          List<OrderedTransaction> block = read(reader, height, part);
          if (!block.isEmpty() && height >= start.map(Position::height).orElse(0L)) {
            node.execute(
                block,
                new Position(
                    genesis, rollup.namespace(), height + 1, start.flatMap(Position::checkpoint)));
          }
        });
      }
    }
  }

  private static List<OrderedTransaction> read(OpaqueData reader, long height, Bytes part)
      throws IOException {
    try {
      return reader.add(height, part);
    } catch (DecodeException e) {
      throw new IOException(
          "cannot use the data of HotShot block " + height + ": " + e.getMessage(), e);
    }
  }
}
