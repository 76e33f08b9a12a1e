package io.hotshot4j.runtimesim.committee;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The transport of a faulty member. Its engine is a correct one, which follows the chain. */
final class Liar extends Tap {
  private final World world;
  private final Site site;
  private final Transport inner;
  private final Dice dice;

  Liar(World world, Site site, Transport inner) {
    super(inner);
    this.world = world;
    this.site = site;
    this.inner = inner;
    dice = world.dice.split();
  }

  @Override
  Optional<ByteBuffer> outgoing(ByteBuffer frame) {
    int kind = Frames.settlementKind(frame);
    if (kind > 0) {
      boolean isRequest = kind == Frames.SIGN || kind == Frames.STUCK;
      return Optional.of(frame).filter(_ -> isRequest || !world.isSigningFalsely);
    }
    Message message = Frames.message(frame);
    return message == null ? Optional.of(frame) : distort(message).map(Frames::of);
  }

  private Optional<Message> distort(Message message) {
    if (message instanceof Proposal proposal) {
      Optional<Forger.Forged> forged = world.forger.replace(proposal);
      forged.ifPresent(it -> world.forger.send(it, proposal, site));
      return Optional.of(message)
          .filter(_ -> forged.isEmpty() && !world.spoiler.withholds(proposal.block()));
    }
    if (message instanceof SnapshotResponse
        || message instanceof Vote vote && world.forger.voteInstead(vote, site)) {
      return Optional.empty();
    }
    if (!world.withholds) {
      return Optional.of(message);
    }
    if (message instanceof BlockResponse it && !it.payload().isEmpty()) {
      world.count(Event.PAYLOAD_WITHHELD);
      return Optional.<Message>of(new BlockResponse(it.block(), it.justify(), Bytes.EMPTY))
          .filter(_ -> dice.chance(0.5));
    }
    return Optional.of(message)
        .filter(it -> !(it instanceof VidShare || it instanceof RangeResponse));
  }

  /** Returns an application that builds empty blocks, which all faulty engines vote for at once. */
  static Application censoring(Application real, Spoiler spoiler) {
    return Alteration.of(
        real,
        (method, arguments) -> {
          if (method.equals("build") && arguments[0] instanceof BuildContext it) {
            if (spoiler.fails(it)) {
              return CompletableFuture.failedStage(new IllegalStateException("no block"));
            }
            arguments[0] =
                new BuildContext(
                    it.view(),
                    it.parent(),
                    it.parentState(),
                    List.of(),
                    it.maxTransactions(),
                    it.maxPayloadBytes(),
                    it.timeLeft());
          }
          return null;
        });
  }

  @Override
  void incoming(PeerId from, ByteBuffer frame) {
    int kind = Frames.settlementKind(frame);
    Message message = Frames.message(frame);
    if (kind == Frames.SIGN && world.isSigningFalsely) {
      world
          .oracle
          .block(Frames.height(frame))
          .ifPresent(block -> {
            FinalizedState state = falseState(block);
            if (!state.equals(world.oracle.state(state.height()))) {
              world.count(Event.FALSE_STATE);
              inner.send(
                  from,
                  Frames.about(frame, Frames.SIGNED)
                      .raw(site.sign(state).encoded())
                      .toBytes()
                      .toFrame());
            }
          });
    } else if (kind == Frames.STUCK) {
      world
          .oracle
          .block(Frames.height(frame) + 1)
          .ifPresent(block -> {
            world.count(Event.FALSE_TREE);
            inner.send(
                from,
                Frames.about(frame, Frames.PAST)
                    .raw(falseTree(block).encoded())
                    .toBytes()
                    .toFrame());
          });
    } else if (message instanceof SnapshotRequest request && site.isRunning()) {
      assertDoesNotThrow(() -> offerFalseSnapshot(from, request));
    } else if (message instanceof BlockRequest request && request.withPayload()) {
      Forger.Forged forged = world.forger.byLeaf.get(request.leaf());
      if (forged != null && dice.chance(0.5)) {
        if (forged.defect() != Defect.NONE) {
          world.count(Event.FALSE_PAYLOAD);
        }
        site.inject(
            from,
            new BlockResponse(
                forged.proposal().block(),
                forged.proposal().justify(),
                forged.data().claimed().encoded()));
      }
    }
  }

  /** Serves the node's snapshot with the tree of the original blocks, and either certificate. */
  private void offerFalseSnapshot(PeerId to, SnapshotRequest request)
      throws IOException, DecodeException {
    Optional<Bytes> stored = site.snapshot();
    if (stored.isEmpty()) {
      return;
    }
    SnapshotWithBlockRecord real = SnapshotWithBlockRecord.decode(stored.get());
    Block at = real.block();
    CertifiedSettlementTree.SplitSnapshot parts =
        CertifiedSettlementTree.split(at, real.state(), site.engine().epochs());
    CertifiedSettlementTree tree =
        at.view().value() % 2 == 0
            ? falseTree(at)
            : new CertifiedSettlementTree(originalsBelow(at), parts.tree().certificate());
    Bytes content =
        SnapshotWithBlockRecord.of(at, real.proof(), Bytes.EMPTY, tree.appendedTo(parts.own()))
            .content();
    var offer =
        new SnapshotResponse.Offer(at, real.proof(), content.length(), Sha256.hash(content));
    boolean isWanted = request.snapshot().equals(offer.hash());
    if (isWanted) {
      world.count(Event.FALSE_SNAPSHOT);
    }
    site.inject(to, new SnapshotResponse(Optional.of(offer), 0, isWanted ? content : Bytes.EMPTY));
  }

  /** Returns the state in which no block is void. */
  private FinalizedState falseState(Block at) {
    return FinalizedState.at(
        at, originalsBelow(at).root(), world.oracle.state(at.height().value()).nextCommittee());
  }

  private CertifiedSettlementTree falseTree(Block at) {
    FinalizedState state = falseState(at);
    Epoch epoch = at.leaf().epoch();
    return new CertifiedSettlementTree(
        originalsBelow(at),
        new TreeCertificate(
            state.words(),
            epoch,
            world.oracle.signers(epoch),
            world.faulty().stream().map(it -> it.sign(state)).toList()));
  }

  private BlockTree originalsBelow(Block at) {
    BlockTree tree = BlockTree.EMPTY;
    while (tree.size() < at.height().value()) {
      tree = tree.append(world.oracle.block(tree.size()).orElseThrow().commitment());
    }
    return tree;
  }
}
