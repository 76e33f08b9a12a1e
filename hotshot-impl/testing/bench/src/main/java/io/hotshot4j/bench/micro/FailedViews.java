package io.hotshot4j.bench.micro;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.inbox.InboxFrame;
import io.hotshot4j.runtime.internal.inbox.InboxLimits;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.payload.RetrievalSink;
import io.hotshot4j.runtime.internal.pool.ReceivedForward;
import io.hotshot4j.runtime.internal.verify.EpochChangeMessageSink;
import io.hotshot4j.runtime.internal.verify.FrameVerifier;
import io.hotshot4j.runtime.internal.verify.PeerRequestSink;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.verify.RejectedFrameCounter;
import io.hotshot4j.runtime.internal.verify.ReplicaConsensusPosition;
import io.hotshot4j.runtime.internal.verify.ReplicaWorkItem;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Two views in a row in which nothing is proposed, and what every other member sends when it gives
 * them up. In the second one each brings the certificate that it made of the first timeouts it got,
 * so no two are the same.
 */
final class FailedViews {
  private static final View CERTIFIED = new View(5);
  private static final View FIRST = CERTIFIED.next();
  private static final View SECOND = FIRST.next();

  private final Members members;
  private final WireCodec codec;
  private final QuorumCertificate highQc;
  private final List<Signature> given = new ArrayList<>();
  private final List<Bytes> first = new ArrayList<>();
  private final List<Bytes> second = new ArrayList<>();

  FailedViews(int size) {
    members = new Members(size);
    codec = new WireCodec(WireLimits.of(members.genesis, Ed25519.quorumScheme()));
    highQc =
        members.certificate(
            members.block(members.genesis.block().leaf(), CERTIFIED.value(), 1_000));
    for (int member = 0; member < size; member++) {
      given.add(members.sign(member, statement(FIRST)));
    }
    for (int member = 1; member < size; member++) {
      first.add(codec.encode(timeout(member, FIRST, given.get(member), Optional.empty())));
      second.add(
          codec.encode(
              timeout(
                  member,
                  SECOND,
                  members.sign(member, statement(SECOND)),
                  Optional.of(certificateOf(member)))));
    }
  }

  private Statement statement(View view) {
    return Statement.timeout(members.genesis.domain(), Epoch.FIRST, view, CERTIFIED);
  }

  private Timeout timeout(
      int member, View view, Signature signature, Optional<TimeoutCertificate> opened) {
    return new Timeout(view, Epoch.FIRST, member, highQc, opened, Optional.empty(), signature);
  }

  /** Of the timeouts of a member and those that follow it. */
  private TimeoutCertificate certificateOf(int member) {
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int i = 0; i < members.quorum; i++) {
      int signer = (member + i) % given.size();
      signatures.put(signer, given.get(signer));
    }
    Bytes proof =
        Ed25519.quorumScheme().assemble(members.genesis.committee(), statement(FIRST), signatures);
    SignerSet signers =
        SignerSet.of(signatures.keySet().stream().mapToInt(Integer::intValue).toArray());
    return new TimeoutCertificate(
        FIRST,
        Epoch.FIRST,
        List.of(new TimeoutCertificate.Group(CERTIFIED, signers, proof)),
        highQc);
  }

  /** Bytes of a timeout of the second view. */
  int frameBytes() {
    return second.getFirst().length();
  }

  /** A member that has taken the timeouts of the first view. */
  Member member() {
    Member member = new Member();
    member.takeAll(first);
    member.view = SECOND;
    return member;
  }

  /** What stands between the transport and the replica of member 0. */
  final class Member {
    private final MessageInbox inbox =
        new MessageInbox(List.of(), InboxLimits.of(1, codec.limits().frameBytes()));
    private final FrameVerifier reader;
    private View view = FIRST;

    private Member() {
      CryptoSuite crypto = Ed25519.suite(members.keys.getFirst());
      Application none = new NoApplication();
      PayloadAssignment assignment =
          PayloadAssignment.of(members.genesis, members.keys.getFirst().publicKey());
      reader =
          new FrameVerifier(
              new FrameVerifier.Shared(
                  new EpochTable(
                      members.genesis,
                      crypto.quorums(),
                      MemoryStorage.create(),
                      assignment,
                      EpochSettings.defaults()),
                  codec,
                  none,
                  crypto.verifier(),
                  new PayloadAndShareCache(none, assignment, members.genesis.maxBlockBytes()),
                  RetrievalSink.NOTHING,
                  new PendingRequests(),
                  new RejectedFrameCounter(() -> 0),
                  () ->
                      new ReplicaConsensusPosition(
                          view, CERTIFIED, View.GENESIS, BlockHeight.GENESIS),
                  new NoRequests(),
                  new EpochChangeMessageSink() {}),
              _ -> List.of());
    }

    /** Takes the timeouts of the second view; says how many there were. */
    int takeSecond() {
      return takeAll(second);
    }

    private int takeAll(List<Bytes> frames) {
      for (int i = 0; i < frames.size(); i++) {
        inbox.offer(members.keys.get(i + 1).publicKey().toPeerId(), frames.get(i));
        InboxFrame frame = inbox.poll();
        if (frame == null
            || !(reader.read(frame).map(ReplicaWorkItem::input).orElse(null)
                instanceof Input.Received)) {
          throw new IllegalStateException("A timeout message was rejected");
        }
        inbox.release(frame);
      }
      return frames.size();
    }
  }

  private static final class NoApplication implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      throw new IllegalStateException("unexpected proposal");
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      throw new IllegalStateException("unexpected decision");
    }
  }

  private static final class NoRequests implements PeerRequestSink {
    @Override
    public void onRequest(PeerId from, Message request) {
      throw new IllegalStateException("unexpected request");
    }

    @Override
    public void onForward(PeerId from, ReceivedForward forward) {
      throw new IllegalStateException("unexpected transactions");
    }
  }
}
