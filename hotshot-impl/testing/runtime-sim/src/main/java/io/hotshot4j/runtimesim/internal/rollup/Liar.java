package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Makes a member faulty. Once it has begun a kind of misbehavior, it never ends it. */
final class Liar implements NodeExtension, L1Source {
  /** The frames of extensions, which carry signatures for and about L1, start with this or more. */
  private static final int FIRST_MARK = 0xE0;

  private final World world;
  private final Dice dice;
  private final boolean votesInSilence;
  private final Set<Event> begun = EnumSet.noneOf(Event.class);
  private final List<ByteBuffer> sent = new ArrayList<>();
  private L1Source follower = L1Source.NONE;

  Liar(World world) {
    this.world = world;
    dice = world.dice.split();
    votesInSilence = dice.chance(0.5);
  }

  void begin(Event event) {
    begun.add(event);
  }

  /**
   * Returns a verifier that accepts forged entries, so that their blocks have the matching state.
   */
  static Verifier credulous(Verifier honest) {
    return new Verifier() {
      @Override
      public boolean verify(PublicKey key, Statement statement, Signature signature) {
        return statement.type() == StatementType.APPROVAL
            || honest.verify(key, statement, signature);
      }

      @Override
      public boolean isValidKey(PublicKey key) {
        return honest.isValidKey(key);
      }
    };
  }

  /** Takes the follower's place as the source of entries, after the check for a second source. */
  @Override
  public void prepare(Node.Builder node) {
    follower = L1Source.NONE;
    node.with(
        new NodeExtension() {
          @Override
          public void prepare(Node.Builder complete) {
            follower = complete.findAll(L1Follower.class).getFirst();
          }
        });
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    return NodeExtension.super.find(type).filter(_ -> !follower.equals(L1Source.NONE));
  }

  @Override
  public Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
    Optional<L1Entry> due = follower.entry(parent, committee);
    return begun.contains(Event.LYING_MEMBER)
        ? parent.filter(_ -> dice.chance(0.5)).map(it -> forge(it, committee, due))
        : due;
  }

  @Override
  public void onDecided(Optional<L1Position> position) {
    follower.onDecided(position);
  }

  /**
   * Invents a deposit, with the signatures on another batch, its own, or those of former members.
   */
  private L1Entry forge(L1Position parent, Committee committee, Optional<L1Entry> due) {
    List<L1Message> real = world.l1.latest().messages(world.bridge);
    Bytes data = real.isEmpty() ? Bytes.ofUtf8("forged") : dice.pick(real).data();
    L1Batch batch =
        new L1Batch(
            parent.inbox(),
            due.map(it -> it.batch().block()).orElse(parent.block()),
            parent.next(),
            List.of(new L1Message(parent.next(), parent.inbox(), 0, 1_000, data)));
    Statement statement = batch.statement(world.genesis.domain());
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    if (dice.chance(0.5)) {
      Signature own = sign(world.suspect, statement);
      IntStream.range(0, committee.size()).forEach(it -> signatures.put(it, own));
    } else {
      Committee claimed = dice.pick(List.of(committee, world.genesis.committee()));
      world.sites.stream()
          .filter(it -> it.equals(world.suspect) || !it.isIn(committee))
          .forEach(it ->
              claimed
                  .indexOf(it.key())
                  .ifPresent(index -> signatures.put(index, sign(it, statement))));
    }
    world.count(Event.LYING_MEMBER);
    return new L1Entry(
        batch, due.filter(_ -> dice.chance(0.5)).map(L1Entry::signatures).orElse(signatures));
  }

  private static Signature sign(Site site, Statement statement) {
    return Ed25519.signer(site.host.key()).sign(statement).toCompletableFuture().join();
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport transport) {

    return new ForwardingTransport(transport) {
      @Override
      public SendResult send(PeerId to, ByteBuffer frame) {
        return distort(frame).map(it -> transport.send(to, it)).orElse(SendResult.SENT);
      }

      @Override
      public SendResult broadcast(Topic topic, ByteBuffer frame) {
        return distort(frame).map(it -> transport.broadcast(topic, it)).orElse(SendResult.SENT);
      }
    };
  }

  private Optional<ByteBuffer> distort(ByteBuffer frame) {
    boolean concernsL1 = Byte.toUnsignedInt(frame.get(frame.position())) >= FIRST_MARK;
    if (begun.contains(Event.SILENT_MEMBER) && (concernsL1 || !votesInSilence)) {
      world.count(Event.SILENT_MEMBER);
      return Optional.empty();
    }
    if (!concernsL1 || !begun.contains(Event.LYING_MEMBER)) {
      return Optional.of(frame);
    }
    world.count("forged and replayed frames");
    sent.add(frame.duplicate());
    if (dice.chance(0.3)) {
      return Optional.of(dice.pick(sent).duplicate());
    }
    byte[] bytes = new byte[frame.remaining()];
    frame.duplicate().get(bytes);
    bytes[dice.below(bytes.length)] ^= (byte) (1 << dice.below(8));
    return Optional.of(ByteBuffer.wrap(bytes));
  }
}
