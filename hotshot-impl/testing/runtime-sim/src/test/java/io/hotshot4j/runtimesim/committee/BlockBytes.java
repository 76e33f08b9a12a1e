package io.hotshot4j.runtimesim.committee;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtimesim.internal.host.SimHost;
import io.hotshot4j.runtimesim.internal.host.SimHosts;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.node.PreparedStorage;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures the traffic of consecutive blocks among whole nodes, which sign the state at each. */
public final class BlockBytes {
  private static final Duration POLL = Duration.ofMillis(10);
  private static final int MEASURED = 4;

  /** The certificates of earlier views are not yet of full size. */
  private static final int FIRST_LEADER = 3;

  private static final int TRANSACTION_BYTES = 1024;

  /** The leaders of the measured blocks are not on the DA committee. */
  enum Role {
    LEADER,
    DA_MEMBER,
    ORDINARY
  }

  record Round(int leader, ByteCounts beforeVote, ByteCounts rest) {}

  private final int daCommittee;
  private final int kibibytes;
  private final List<KeyPair> keys;
  private final List<PeerId> peers;
  private final Genesis genesis;
  private final Map<View, Round> rounds = new HashMap<>();
  private final List<View> full = new ArrayList<>();
  private final Map<Hash, Block> proposed = new HashMap<>();
  private final List<Settlement> settlements = new ArrayList<>();
  private final List<Node> nodes = new ArrayList<>();

  /** The view of the latest proposal, or of the state that is being signed. */
  private View current = View.GENESIS;

  /** Runs a network with equal stakes; a DA committee of 0 members means none. */
  BlockBytes(int members, int daCommittee, int kibibytes) {
    this.daCommittee = daCommittee;
    this.kibibytes = kibibytes;
    keys = IntStream.range(0, members).mapToObj(Ed25519::insecureKeyPair).toList();
    peers = keys.stream().map(it -> it.publicKey().toPeerId()).toList();
    genesis =
        Settlement.genesisWithoutL1(
                keys.stream()
                    .map(it -> Settlement.seat(new Member(it.publicKey(), 1), it))
                    .toList())
            .withAvailability(new Availability(daCommittee));
    Dice dice = Dice.of(1);
    Universe universe = new Universe(dice.split(), null);
    universe.faults.heal();
    SimScheduler.run(
        universe, dice.split(), time -> run(time, new SimHosts(universe, time, dice, keys)));
  }

  private void run(SimScheduler time, SimHosts hosts) throws IOException, InterruptedException {
    hosts.net().setMostLatencyNanos(2_000_000);

    for (int i = 0; i < keys.size(); i++) {
      int index = i;
      settlements.add(Settlement.builder().build());
      nodes.add(hosts.get(i).start(boot -> start(boot, index)).orElseThrow());
    }
    BooleanSupplier isBuilt =
        () -> {
          nodes.getFirst().engine().requestBlock();
          return full.size() == MEASURED;
        };
    assertTrue(time.until(isBuilt, POLL, Duration.ofMinutes(5)), "the blocks are built");
    time.sleep(Duration.ofSeconds(3));
    Settlement settlement = settlements.get(keys.size() - 1);
    for (View view : full) {
      current = view;
      Block block =
          proposed.values().stream().filter(it -> it.view().equals(view)).findAny().orElseThrow();
      assertTrue(
          nodes.stream().allMatch(it -> it.engine().decided(block.height()).isPresent()),
          "all members have the payload");
      Hash root =
          settlement
              .tree()
              .map(it -> it.rootBelow(block.height().value()).orElseThrow())
              .orElse(block.header().stateCommitment());
      assertTrue(settlement.confirm(block, root), "the members sign the state");
      time.sleep(Duration.ofMillis(500));
    }
  }

  private Node start(SimHost.Boot boot, int index) {

    return boot.node()
        .key(keys.get(index))
        .genesis(genesis)
        .storage(() ->
            PreparedStorage.marked(MemoryStorage.create(), genesis, keys.get(index).publicKey()))
        .application(_ -> new FullBlocks(index))
        .with(
            new NodeExtension() {
              @Override
              public Transport wrapTransport(NodeRun run, Transport transport) {
                return new Counting(transport, peers.get(index));
              }
            })
        .with(settlements.get(index))
        .start();
  }

  /** Makes its own transactions, so that none are forwarded. */
  private final class FullBlocks extends SequencerApplication {
    private final int index;

    FullBlocks(int index) {
      super(new Archive(_ -> {}, (_, _) -> {}));
      this.index = index;
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      if (nodes.size() < keys.size()
          || index < Math.max(daCommittee, FIRST_LEADER)
          || full.size() == MEASURED) {
        return super.build(context);
      }
      View view = context.view();
      full.add(view);
      String format = "%" + (TRANSACTION_BYTES - Integer.BYTES - Long.BYTES) + "s";
      Payload payload =
          Payload.of(
              IntStream.range(0, kibibytes)
                  .mapToObj(i -> World.transaction(7, format.formatted(view + " " + i)))
                  .toList());
      return super.build(context)
          .thenApply(it -> new BlockDraft(payload, it.stateCommitment(), it.header()));
    }
  }

  private final class Counting extends ForwardingTransport {
    private final PeerId self;

    Counting(Transport transport, PeerId self) {
      super(transport);
      this.self = self;
    }

    @Override
    public SendResult send(PeerId to, ByteBuffer frame) {
      count(List.of(to), frame);
      return super.send(to, frame);
    }

    @Override
    public SendResult broadcast(Topic topic, ByteBuffer frame) {
      count(topic.equals(OutboundSender.KEEPERS) ? peers.subList(0, daCommittee) : peers, frame);
      return super.broadcast(topic, frame);
    }

    private void count(List<PeerId> to, ByteBuffer frame) {
      List<PeerId> others = to.stream().filter(it -> !it.equals(self)).toList();
      Message message = Frames.message(frame);
      if (message instanceof Proposal proposal) {
        proposed.put(proposal.block().commitment(), proposal.block());
        current = proposal.view();
      }
      Round round = round(viewOf(message));
      if (!others.isEmpty()) {

        boolean isBeforeVote =
            message instanceof Proposal
                || message instanceof DaProposal
                || message instanceof DaVote
                || message instanceof DaCertified
                || message instanceof VidShare && self.equals(peers.get(round.leader()));
        (isBeforeVote ? round.beforeVote() : round.rest()).add(self, others, frame);
      }
    }
  }

  /** Votes count for the block of the leader that collects them. */
  private View viewOf(@Nullable Message message) {
    if (message instanceof ViewMessage it) {
      return it instanceof Vote ? it.view().next() : it.view();
    } else if (message instanceof DaProposal it) {
      return it.view();
    } else if (message instanceof VidShare it) {
      return it.view();
    } else if (message instanceof BlockResponse it) {
      return it.block().view();
    } else if (message instanceof BlockRequest it) {
      return Objects.requireNonNull(proposed.get(it.leaf())).view();
    }
    return current;
  }

  private Stream<Round> measured() {
    return full.stream().map(this::round);
  }

  private Round round(View view) {
    return rounds.computeIfAbsent(
        view,
        _ ->
            new Round(
                Membership.of(genesis).leader(view).index(),
                new ByteCounts(peers),
                new ByteCounts(peers)));
  }

  /** Returns the mean over the measured blocks and the members with a role, in KiB. */
  double mean(Role role, Function<Round, long[]> bytes) {
    return measured()
            .flatMapToLong(round ->
                IntStream.range(0, keys.size())
                    .filter(i ->
                        role
                            == (i == round.leader()
                                ? Role.LEADER
                                : i < daCommittee ? Role.DA_MEMBER : Role.ORDINARY))
                    .mapToLong(i -> bytes.apply(round)[i]))
            .average()
            .orElseThrow()
        / 1024;
  }

  private void print() {

    for (Role role : Role.values()) {
      if (role != Role.DA_MEMBER || daCommittee > 0) {
        System.out.printf(
            Locale.ROOT,
            "| %,d | %d | %d | %s | %,.1f / %,.1f | %,.1f / %,.1f | %,.1f |%n",
            kibibytes,
            keys.size(),
            daCommittee,
            role,
            mean(role, it -> it.beforeVote().sent),
            mean(role, it -> it.beforeVote().received),
            mean(role, it -> it.rest().sent),
            mean(role, it -> it.rest().received),
            mean(role, it -> it.beforeVote().sentToCdn) + mean(role, it -> it.rest().sentToCdn));
      }
    }
    System.out.printf(
        Locale.ROOT,
        "A CDN server sends %,d KiB before the vote, and %,d KiB after it%n",
        measured().mapToLong(it -> it.beforeVote().sentByCdn).sum() / MEASURED / 1024,
        measured().mapToLong(it -> it.rest().sentByCdn).sum() / MEASURED / 1024);
  }

  /** Prints the figures of doc/reference/performance.md. */
  public static void main(String[] args) {
    System.out.println(
        "| Block, KiB | Members | DA committee | Role | Sent / received before the vote | The rest | Sent to a CDN |");
    for (int kibibytes : List.of(16, 1024)) {
      for (int members : List.of(31, 100)) {
        new BlockBytes(members, 0, kibibytes).print();
        new BlockBytes(members, 10, kibibytes).print();
      }
    }
  }
}
