package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.internal.MessageEpochLookup;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.core.verify.Verified;
import io.hotshot4j.runtime.internal.inbox.InboxFrame;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache.Known;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.payload.RetrievalSink;
import io.hotshot4j.runtime.internal.payload.VerifiedPayloadShare;
import io.hotshot4j.runtime.internal.pool.ReceivedForward;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.record.BlockRecord.StoredShare;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Decodes and verifies frames, and turns them into inputs for the replica. Each verification thread
 * has its own instance.
 */
public final class FrameVerifier {
  private final Shared shared;
  private final IntFunction<List<Bytes>> behind;

  // The following fields are for the replica's epoch, and are replaced at the first frame after it
  // changes.
  private EpochContext parts;
  private PayloadAssignment assignment;
  private PayloadCommitmentCheck payloadCheck;
  private VoteBatchVerifier bursts;
  private MessageVerifier verifier;
  private ObsoleteCertificateFilter old;

  /**
   * The dependencies that the frame verifiers of all threads share.
   *
   * @param epochs the epochs of the network
   * @param codec decodes frames
   * @param application commits to payloads
   * @param signatures checks signatures
   * @param memory caches payloads and this node's shares
   * @param retrieval receives retrieved payloads and shares
   * @param pendingRequests this node's outstanding requests
   * @param rejections counts bad frames
   * @param progress the replica's progress
   * @param requests receives the messages that bypass the replica
   * @param boundary receives the messages about epochs
   */
  public record Shared(
      KnownEpochs epochs,
      WireCodec codec,
      Application application,
      Verifier signatures,
      PayloadAndShareCache memory,
      RetrievalSink retrieval,
      PendingRequests pendingRequests,
      RejectedFrameCounter rejections,
      Supplier<ReplicaConsensusPosition> progress,
      PeerRequestSink requests,
      EpochChangeMessageSink boundary) {}

  /**
   * Creates a verifier for one thread. {@code behind} returns up to the given number of frames that
   * wait behind the current one.
   */
  public FrameVerifier(Shared shared, IntFunction<List<Bytes>> behind) {
    this.shared = shared;
    this.behind = behind;
    enter(shared.epochs().current());
  }

  private void enter(EpochContext current) {
    parts = current;
    assignment = current.assignment();
    payloadCheck = commitmentCheck(current);
    bursts =
        new VoteBatchVerifier(current.membership(), shared.codec(), shared.signatures(), behind);
    verifier = current.verifier(bursts, payloadCheck);
    old = new ObsoleteCertificateFilter();
  }

  private PayloadCommitmentCheck commitmentCheck(EpochContext of) {
    return new PayloadCommitmentCheck(
        shared.application(), shared.memory().emptyCommitment(), of.assignment());
  }

  /** Reads a frame, and returns the resulting work for the replica thread, if any. */
  public Optional<ReplicaWorkItem> read(InboxFrame frame) {
    PeerId from = frame.from();
    EpochContext current = shared.epochs().current();
    if (!current.epoch().equals(parts.epoch())) {
      enter(current);
    }
    try {
      if (EpochChangeMessageCodec.holdsOne(frame.bytes())) {
        EpochChangeMessage message = EpochChangeMessageCodec.decode(frame.bytes());
        if (message instanceof EpochChangeMessage.Ends ends) {
          requireCertified(ends);
        }
        return Optional.of(
            ReplicaWorkItem.task(() -> shared.boundary().onEpochMessage(from, message)));
      }
      Message message = shared.codec().decode(frame.bytes());
      if (message instanceof RangeResponse range && range.proof().isEmpty()) {
        // Strips the blocks from a range without a commit proof, because the replica cannot use
        // them.
        message = new RangeResponse(range.decided(), List.of(), Optional.empty());
      }
      return read(from, message);
    } catch (DecodeException e) {
      shared.rejections().add(from, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /**
   * Throws if this message claims that the latest known epoch has ended, but with an invalid
   * certificate. Epoch ends are fully verified on the replica thread, and this early check keeps
   * forged ones from occupying it.
   */
  private void requireCertified(EpochChangeMessage.Ends ends) throws DecodeException {
    EpochContext latest = shared.epochs().parts(shared.epochs().latest());
    boolean isForged =
        ends.pieces().stream()
            .map(EpochChangeMessage.Piece::certificate)
            .filter(qc -> qc.epoch().equals(latest.epoch()) && latest.isSupported())
            .limit(1)
            .anyMatch(qc -> latest.certificates().verified(qc).isEmpty());
    if (isForged) {
      throw new DecodeException("the end of an epoch has an invalid certificate");
    }
  }

  private Optional<ReplicaWorkItem> read(PeerId from, Message message) throws DecodeException {
    shared.requests().onMessage(from, message);
    if (isAboutAvailability(message) && !assignment.isDispersed()) {
      throw new DecodeException(
          "unexpected %s: payloads are not dispersed"
              .formatted(message.getClass().getSimpleName()));
    }
    return switch (message) {
      case DaProposal ahead -> readPayload(from, ahead);
      case VidShare share -> readShare(from, share);
      case TransactionForward forward -> {
        if (!shared.requests().admitsForward(from, forward.transactions())) {
          throw new DecodeException("forwarded transactions exceed the limit per view");
        }
        Payload payload = Payload.decode(forward.transactions(), TransactionPool.MAX_FORWARDED);
        shared.requests().onForward(from, new ReceivedForward(payload, forward.checkedHeight()));
        yield Optional.empty();
      }
      // One gets here only after the search for a snapshot has ended.
      case SnapshotResponse _ -> Optional.empty();
      case BlockRequest _, ShareRequest _, RangeRequest _, SnapshotRequest _ -> {
        shared.requests().onRequest(from, message);
        yield Optional.empty();
      }
      case ReportRequest _ -> {
        shared.boundary().onReportRequest(from);
        yield readForReplica(from, message);
      }
      case ViewMessage _, Certificates _, BlockResponse _, RangeResponse _, Report _ ->
          readForReplica(from, message);
    };
  }

  private Optional<ReplicaWorkItem> readForReplica(PeerId from, Message message)
      throws DecodeException {
    Epoch epoch = MessageEpochLookup.of(message, parts.epoch());
    boolean isAnswer = message instanceof BlockResponse || message instanceof RangeResponse;
    if (isAnswer && epoch.compareTo(parts.epoch()) < 0 && epoch.compareTo(Epoch.FIRST) >= 0) {
      readOld(from, message, shared.epochs().parts(epoch));
      return Optional.empty();
    }
    Epoch latest = shared.epochs().latest();
    boolean mayBeOver = isAnswer ? epoch.compareTo(latest) > 0 : !epoch.equals(latest);
    if (mayBeOver && !(message instanceof ReportRequest)) {
      return Optional.of(ReplicaWorkItem.task(() -> shared.boundary().onEpochSeen(from, epoch)));
    }
    if (!epoch.equals(parts.epoch()) || !parts.isSupported()) {
      return Optional.empty();
    }
    ReplicaConsensusPosition progress = shared.progress().get();
    return switch (MessageTriage.of(message, progress, parts.membership().committee())) {
      case STALE -> Optional.of(stale(from, (ViewMessage) message));
      case TOO_FAR, SURPLUS -> Optional.empty();
      case VERIFY -> {
        Optional<Message> relevant = old.leaveOut(message, progress);
        yield relevant.isEmpty() && message instanceof Certificates
            ? Optional.of(new ReplicaWorkItem(heartbeat(from)))
            : relevant.flatMap(it -> verify(from, it));
      }
    };
  }

  /**
   * Verifies a block response from a past epoch and passes it to the component that fetches missing
   * payloads of decided blocks, which may need it. The replica does not receive it.
   */
  private void readOld(PeerId from, Message answer, EpochContext past) {
    if (answer instanceof BlockResponse) {
      PayloadCommitmentCheck check = commitmentCheck(past);
      verified(from, answer, past.verifier(shared.signatures(), check), check);
    }
  }

  /**
   * Returns the input that reports a message of a past view to the replica. A proposal from that
   * view's leader also counts as a heartbeat, because it shows that the leader is alive, however
   * late it is.
   */
  private ReplicaWorkItem stale(PeerId from, ViewMessage message) {
    Input stale = new Input.Stale(from, message.view());
    return message instanceof Proposal && isLeader(from, message.view())
        ? new ReplicaWorkItem(stale, () -> List.of(heartbeat(from)))
        : new ReplicaWorkItem(stale);
  }

  private static Input heartbeat(PeerId from) {
    return new Input.Stale(from, View.GENESIS);
  }

  /**
   * Returns the verified message, unless it is invalid, unrequested or consumed by the component
   * that fetches missing payloads of decided blocks.
   */
  private Optional<Verified> verified(
      PeerId from, Message message, MessageVerifier by, PayloadCommitmentCheck check) {
    if (!shared.pendingRequests().admits(from, message)) {
      return Optional.empty();
    }
    bursts.before(message);
    check.reset();
    if (message instanceof BlockResponse response && isForRetrievalOnly(response)) {
      shared.pendingRequests().answered(from, response);
      Block block = response.block();
      if (shared.retrieval().takes(block.commitment())) {
        boolean matches = check.matches(block.header(), response.payload());
        shared
            .retrieval()
            .onBlock(
                from,
                block.commitment(),
                matches ? check.payload(block.header()) : Optional.empty());
      }
      return Optional.empty();
    }
    Verification verification = by.check(from, message);
    return switch (verification) {
      case Verification.Failed failed -> {
        shared.rejections().add(from, failed.rejection().reason());
        yield Optional.empty();
      }
      case Verification.Passed(var passed) -> {
        if (passed.message() instanceof BlockResponse response) {
          shared.pendingRequests().answered(from, response);
          if (shared.retrieval().takes(response.block().commitment())) {
            shared
                .retrieval()
                .onBlock(
                    from, response.block().commitment(), check.payload(response.block().header()));
            yield Optional.empty();
          }
        }
        yield Optional.of(passed);
      }
    };
  }

  /**
   * Returns whether a response carries the certificate with which the epoch starts, as a
   * placeholder for that of the block's parent. Such a response serves only to retrieve a dispersed
   * payload.
   */
  private boolean isForRetrievalOnly(BlockResponse response) {
    Leaf leaf = response.block().leaf();
    QuorumCertificate root = shared.epochs().parts(leaf.epoch()).membership().rootCertificate();
    return assignment.isDispersed()
        && response.justify().equals(root)
        && !root.leaf().equals(leaf.parent());
  }

  private Optional<ReplicaWorkItem> verify(PeerId from, Message message) {
    Verified passed = verified(from, message, verifier, payloadCheck).orElse(null);
    if (passed == null) {
      return Optional.empty();
    }
    Message verified = passed.message();
    old.onTold(verified);
    Input input = new Input.Received(passed);
    List<RangeResponse.Entry> blocks = blocks(verified);
    if (blocks.isEmpty()) {
      return Optional.of(new ReplicaWorkItem(input));
    }
    Map<View, Known> payloads =
        shared.memory().byView(blocks, entry -> payloadCheck.payload(entry.block().header()));
    return Optional.of(
        new ReplicaWorkItem(input, () -> shared.memory().keepAnswers(payloads))
            .onlyIn(parts.epoch()));
  }

  /** The blocks that a response has brought. */
  private static List<RangeResponse.Entry> blocks(Message message) {
    return switch (message) {
      case BlockResponse response ->
          List.of(new RangeResponse.Entry(response.block(), response.payload()));
      case RangeResponse range -> range.blocks();
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          List.of();
    };
  }

  private Optional<ReplicaWorkItem> readPayload(PeerId from, DaProposal ahead)
      throws DecodeException {
    View view = ahead.view();
    if (!shared.progress().get().wantsPayloadOf(view) || !assignment.storesPayloads()) {
      return Optional.empty();
    }
    if (!isLeader(from, view)) {
      throw new DecodeException(
          "a payload for view " + view + " from a peer that is not its leader");
    }
    if (ahead.payload().isEmpty()) {
      throw new DecodeException("an empty payload, which must not be sent");
    }
    if (!fitsEpoch(ahead.payload().length())) {
      throw new DecodeException("a payload for view " + view + " that is too large for its epoch");
    }
    PayloadAndShareCache memory = shared.memory();
    Optional<Known> held = memory.find(view, ahead.payload());
    if (held.isEmpty() && !memory.admitsAhead(view)) {
      throw new DecodeException("more payloads for view " + view + " than a leader may send");
    }
    Known known = held.isPresent() ? held.get() : hash(ahead.payload());
    return Optional.of(
        new ReplicaWorkItem(known.news(view), () -> memory.keep(view, known))
            .onlyIn(parts.epoch()));
  }

  /**
   * Returns whether a block of the replica's epoch may have a payload of this length. The limit on
   * frames does not ensure that: it rises with a pending raise, and so differs between nodes.
   */
  private boolean fitsEpoch(int payloadLength) {
    return payloadLength <= parts.membership().limits().maxBlockBytes();
  }

  private Known hash(Bytes encoded) throws DecodeException {
    Payload payload = Payload.decode(encoded, parts.membership().limits().maxTransactions());
    return new Known(payloadCheck.commit(payload), assignment.commitment(payload), payload);
  }

  private boolean isLeader(PeerId peer, View view) {
    return peer.equals(parts.membership().leader(view).key().toPeerId());
  }

  /**
   * Verifies an erasure-coded share of a payload: either this node's own, which it needs to vote,
   * or one that it has requested to rebuild a decided payload.
   */
  private Optional<ReplicaWorkItem> readShare(PeerId from, VidShare share) throws DecodeException {
    boolean own =
        assignment.keepsShares()
            && share.member() == assignment.self()
            && shared.progress().get().wantsPayloadOf(share.view());
    Optional<PayloadAssignment> restoring = shared.retrieval().takesShares(share.vid());
    boolean wanted = restoring.isPresent();
    boolean unasked = own && isLeader(from, share.view());
    // An unrequested share from the leader must not count as the answer to an outstanding request.
    boolean asked =
        shared.retrieval().admitsEvidence(from, share.vid())
            || ((wanted || !unasked) && shared.pendingRequests().admitsShare(from));
    boolean restores = asked && wanted;
    if (!own && !restores) {
      return Optional.empty();
    }
    Optional<StoredShare> held = own ? shared.memory().share(share.vid()) : Optional.empty();
    if (held.isPresent()) {
      // The share is already cached. Records it for this view too, or it could be pruned together
      // with another block that has the same payload.
      return Optional.of(own(share, held.get()));
    }
    if (!asked) {
      if (!isLeader(from, share.view())) {
        throw new DecodeException(
            "a share for view " + share.view() + " from a peer that is not its leader");
      }
      if (!shared.memory().admitsShareAhead(share.view())) {
        throw new DecodeException(
            "more shares for view " + share.view() + " than a leader may send");
      }
    }
    PayloadAssignment checking = restores ? restoring.orElseThrow() : assignment;
    VerifiedPayloadShare proven =
        checking
            .proven(share)
            .orElseThrow(() -> new DecodeException("a share with an invalid proof"));
    if (restores) {
      shared.retrieval().onShare(share, proven);
    }
    if (!own || !checking.equals(assignment) || !fitsEpoch(proven.common().payloadLength())) {
      return Optional.empty();
    }
    return Optional.of(own(share, new StoredShare(share.common(), share.share())));
  }

  private ReplicaWorkItem own(VidShare share, StoredShare stored) {
    return new ReplicaWorkItem(
            new Input.ShareAvailable(share.view(), share.vid()),
            () -> shared.memory().keepShare(share.view(), share.vid(), stored))
        .onlyIn(parts.epoch());
  }

  private static boolean isAboutAvailability(Message message) {
    return switch (message) {
      case DaVote _, DaCertified _, VidShare _, ShareRequest _ -> true;
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          false;
    };
  }
}
