package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.l2adaptor.Adaptor;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.SignedStates;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.cli.L2AdaptorProgram;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.examples.sequencer.node.SequencerGateway;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.types.FinalizedState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real sequencers, contracts and an adaptor, through two changes of members. */
@Tag("slow")
class ChangingMembersTest {
  private static final EthereumKey PAYER = Mnemonic.account(Wallet.MNEMONIC, 0);
  private static final Duration INTERVAL = Duration.ofMillis(100);

  @Test
  void aWriterThatStartsAfterTheSignersAreGoneTakesTheContractThroughEveryEnd(
      @TempDir Path directory) throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    try (HotshotNetwork hotshot = new HotshotNetwork(directory);
        Anvil l1 = Anvils.chain();
        Anvil l2 = Anvils.rollup(Wallet.CHAIN)) {
      Genesis genesis = hotshot.genesis();
      List<URI> urls = new ArrayList<>(hotshot.addresses(0));
      EthereumCommittee founders = EthereumCommittee.of(genesis).orElseThrow();
      EthereumAddress lightClient = Anvils.deployLightClient(l1, genesis, urls);
      EthereumAddress rollup = Anvils.deployRollup(l1, genesis, lightClient);

      change(hotshot, List.of(0, 1, 2, 3), List.of(4, 5, 6, 7));
      change(hotshot, List.of(4, 5, 6, 7), List.of(5, 6, 7, 8));
      IntStream.rangeClosed(5, 8).mapToObj(hotshot::address).forEach(urls::add);
      // The last newcomer was not there when the founders signed.
      Http http = new Http("test", 1 << 20);
      Eventually.retryUntil(
          "the newcomer has the first end",
          () ->
              http.getJson(
                      hotshot.address(8), "/v0/state-signature/epoch/1", Duration.ofSeconds(20))
                  .field("end")
                  .field("complete")
                  .isTrue());

      try (HotShotClient client = HotShotClient.of(genesis, urls);
          Adaptor adaptor = adaptor(genesis, urls, l1, l2, rollup)) {
        assertTrue(adaptor.port() > 0);
        Eventually.retryUntil(
            "both ends without a batch", () -> read(l1, lightClient, "newest()") == 3);
        assertEquals(1, read(l1, rollup, "sequencedUntil()"));
        long end = client.epochs().latest().root().height().value();
        client.submit(Wallet.CHAIN, new Envelope(0, new Wallet(3).transfer(0).encoded()).encoded());
        Eventually.retryUntil(
            "a batch of epoch 3", () -> read(l1, rollup, "sequencedUntil()") > end);
      }

      FinalizedState forged =
          new FinalizedState(1, 1 << 30, Hash.ZERO, Hash.ZERO, 1, 1, founders.hash());
      Bytes update =
          SignedStates.call(
              "update",
              genesis.hash(),
              forged,
              founders,
              List.of(hotshot.key(0), hotshot.key(1), hotshot.key(2)));
      assertThrows(RpcErrorException.class, () -> call(l1, lightClient, update));
      call(l1, Anvils.deployLightClient(l1, genesis, urls), update); // Still in epoch 1.

      EthereumAddress later = deploy(l1, hotshot.address(8), genesis);
      assertEquals(3, read(l1, later, "newest()"));
      Bytes committee = new AbiWriter().call("committee()");
      assertEquals(call(l1, lightClient, committee), call(l1, later, committee));
    }
  }

  /** Starts the newcomers, changes the members, and stops each leaver as soon as it may leave. */
  private static void change(HotshotNetwork hotshot, List<Integer> from, List<Integer> to) {
    to.stream().filter(index -> !from.contains(index)).forEach(_ -> hotshot.add());
    SequencerGateway member = hotshot.node(from.getFirst()).gateway();
    Membership current = member.epochStatus().orElseThrow().membership();
    Roster next = new Roster(to.stream().map(hotshot::key).map(Seat::of).toList());
    Change change =
        new Change(
            current.domain(),
            current.epoch(),
            current.committee(),
            current.epoch().value(),
            Instant.ofEpochSecond(Instant.now().getEpochSecond() + 3600),
            next);
    for (int index : from) {
      change = change.approvedBy(Ed25519.signer(hotshot.key(index)));
    }
    assertTrue(member.submitChange(change));
    for (int index : from) {
      if (!to.contains(index)) {
        Sequencer leaver = hotshot.node(index);
        Eventually.retryUntil(
            "node " + index + " may leave",
            () -> leaver.gateway().membersStatus().orElseThrow().node().mayLeave());
        leaver.close();
      }
    }
    // Leavers wait only for a quorum, so one member may still be in the earlier epoch.
    long epoch = current.epoch().next().value();
    for (int index : to) {
      SequencerGateway successor = hotshot.node(index).gateway();
      Eventually.retryUntil(
          "node " + index + " is in epoch " + epoch,
          () ->
              successor.epochStatus().orElseThrow().membership().epoch().value() == epoch
                  && successor.membersStatus().orElseThrow().epoch() == epoch);
    }
  }

  private static Adaptor adaptor(
      Genesis genesis, List<URI> urls, Anvil l1, Anvil l2, EthereumAddress rollup) {
    return Adaptors.start(
        genesis,
        urls,
        l2,
        Optional.of(
            new WriterSettings(
                rollup,
                INTERVAL,
                Duration.ofSeconds(20),
                1L << 30,
                1L << 40,
                Duration.ZERO,
                Optional.empty())),
        Optional.of(PAYER),
        l1.url());
  }

  /** Runs {@code deploy} and returns the light client's address. */
  private static EthereumAddress deploy(Anvil l1, URI node, Genesis genesis) {
    StringWriter out = new StringWriter();
    String arguments =
        "--namespace 7 --l1-provider %s --sequencer-url %s --genesis %s"
            .formatted(l1.url(), node, genesis.hash());
    int status =
        L2AdaptorProgram.subcommand(
                "deploy", Map.of("ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", Wallet.MNEMONIC))
            .orElseThrow()
            .setOut(new PrintWriter(out))
            .execute(arguments.split(" "));
    assertEquals(0, status);
    return EthereumAddress.parse(
        out.toString().lines().findFirst().orElseThrow().replace("light client ", ""));
  }

  private static Bytes call(Anvil l1, EthereumAddress contract, Bytes data) throws IOException {
    Map<String, String> call = Map.of("to", contract.toString(), "data", "0x" + data.toHex());
    return Bytes.ofHex(l1.call("eth_call", call, "latest").asString(""));
  }

  /** Returns the first word of a function's result. */
  private static long read(Anvil l1, EthereumAddress contract, String function) throws IOException {
    return call(l1, contract, new AbiWriter().call(function)).asReadOnlyBuffer().getLong(24);
  }
}
