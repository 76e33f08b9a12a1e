package io.hotshot4j.runtime.internal.payload;

import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.vid.Dispersal;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.VidCommon;
import io.hotshot4j.vid.VidScheme;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Assigns payloads and shares to the members of an epoch, and computes shares. Any thread. */
public class PayloadAssignment {
  /**
   * The number of cached dispersals. A dispersal is needed to build a block, to send it, and for
   * each request for one of its shares.
   */
  private static final int DISPERSALS_HELD = 2;

  private final PublicKey key;
  private final Committee committee;
  private final DaCommittee daCommittee;
  private final int self;
  private final boolean keepsEvidence;
  private final @Nullable VidScheme scheme;

  // Guarded by itself.
  private final Deque<CachedDispersal> cachedDispersal = new ArrayDeque<>();

  private record CachedDispersal(Payload payload, Dispersal dispersal) {}

  /** Creates the payload and share assignment of a node in the first epoch. */
  protected PayloadAssignment(Genesis genesis, PublicKey self) {
    this(Membership.of(genesis), self);
  }

  private PayloadAssignment(Membership membership, PublicKey key) {
    this.key = key;
    this.keepsEvidence = membership.hasSettlementTree();
    this.committee = membership.committee();
    this.daCommittee = membership.daCommittee();
    this.self = committee.indexOf(key).orElse(-1);
    this.scheme =
        membership.genesis().availability().isDispersed() ? VidScheme.of(committee) : null;
  }

  /** Returns this node's payload and share assignment in another epoch. */
  public PayloadAssignment in(Membership membership) {
    return new PayloadAssignment(membership, key);
  }

  /** Returns the payload and share assignment of a node in the first epoch. */
  public static PayloadAssignment of(Genesis genesis, PublicKey self) {
    return new PayloadAssignment(genesis, self);
  }

  /** Whether payloads are dispersed. If not, every node keeps every payload. */
  public boolean isDispersed() {
    return scheme != null;
  }

  /** Returns whether this node stores whole payloads. */
  public boolean storesPayloads() {
    return !isDispersed() || daCommittee.contains(self);
  }

  /** Returns whether this node stores only its share of each payload. */
  public boolean keepsShares() {
    return isDispersed() && self >= 0 && !daCommittee.contains(self);
  }

  /**
   * Returns whether nodes store and serve evidence: the shares that prove that no payload matches a
   * block's header.
   */
  public boolean keepsEvidence() {
    return keepsEvidence;
  }

  /** Returns this node's index in the committee, or -1 for an observer. */
  public int self() {
    return self;
  }

  /** Returns the other members that store whole payloads. */
  public List<Integer> keepers() {
    return others(true);
  }

  /** Returns the other members that store shares. */
  public List<Integer> shareHolders() {
    return others(false);
  }

  private List<Integer> others(boolean whole) {
    List<Integer> members = new ArrayList<>();
    for (int member = 0; member < committee.size(); member++) {
      if (member != self && daCommittee.contains(member) == whole) {
        members.add(member);
      }
    }
    return members;
  }

  /** Returns the number of shares that reconstruct a payload. */
  public int sharesNeeded() {
    return scheme().shape().dataShares();
  }

  /** How many shares a member has of each payload. */
  public int sharesOf(int member) {
    return scheme().shape().sharesOf(member);
  }

  /** Returns the VID (erasure coding) scheme of this epoch's committee. */
  public VidScheme scheme() {
    if (scheme == null) {
      throw new IllegalStateException("Payloads are not dispersed in this network");
    }
    return scheme;
  }

  /** Computes the VID commitment of a payload. */
  public Hash commitment(Payload payload) {
    if (scheme == null || payload.encoded().isEmpty()) {
      return Hash.ZERO;
    }
    Optional<Dispersal> known = known(payload);
    return known.isPresent()
        ? known.get().commitment()
        : scheme.commitment(payload.encoded(), NamespaceRanges.NONE);
  }

  /** Returns the VID commitment of a header that this node has checked or stored. */
  public Hash commitment(BlockHeader checked) {
    return isDispersed() ? checked.vidCommitment() : Hash.ZERO;
  }

  private Optional<Dispersal> known(Payload payload) {
    synchronized (cachedDispersal) {
      return cachedDispersal.stream()
          .filter(each -> each.payload().encoded().equals(payload.encoded()))
          .map(CachedDispersal::dispersal)
          .findFirst();
    }
  }

  /**
   * Computes the shares of a non-empty payload and returns their VID commitment. The shares are
   * cached until {@link #sent} is called.
   */
  public Hash disperse(Payload payload) {
    return dispersal(payload).commitment();
  }

  /** A member's share of a payload that is not empty, ready to be sent or stored. */
  public VidShare share(View view, Payload payload, int member) {
    Dispersal dispersal = dispersal(payload);
    return new VidShare(
        view,
        dispersal.commitment(),
        member,
        dispersal.common().encoded(),
        dispersal.share(member).encoded());
  }

  /**
   * Drops the cached shares of a payload once they are sent, because they take more than twice its
   * length.
   */
  public void sent(Payload payload) {
    synchronized (cachedDispersal) {
      cachedDispersal.removeIf(each -> each.payload().encoded().equals(payload.encoded()));
    }
  }

  private Dispersal dispersal(Payload payload) {
    Optional<Dispersal> known = known(payload);
    if (known.isPresent()) {
      return known.get();
    }
    Dispersal dispersal = scheme().disperse(payload.encoded(), NamespaceRanges.NONE);
    synchronized (cachedDispersal) {
      cachedDispersal.addLast(new CachedDispersal(payload, dispersal));
      if (cachedDispersal.size() > DISPERSALS_HELD) {
        cachedDispersal.removeFirst();
      }
    }
    return dispersal;
  }

  /** Returns this node's share of a stored block, as stored or computed from the payload. */
  public Optional<PayloadShare> ownShare(BlockRecord stored) {
    return share(stored, self)
        .map(own -> new PayloadShare(own.vid(), self, own.common(), own.share()));
  }

  /**
   * Returns a member's share of a stored block, if it is available. Another member's share can only
   * be taken from the shares stored as evidence of an invalid dispersal, or computed from the
   * payload.
   */
  public Optional<VidShare> share(BlockRecord stored, int member) {
    View view = stored.block().view();
    Hash vid = stored.block().header().vidCommitment();
    if (!stored.evidence().isEmpty()) {
      return evidence(stored).stream().filter(each -> each.member() == member).findFirst();
    }
    if (stored.share().isPresent() && member == self) {
      return stored.share().map(own -> new VidShare(view, vid, self, own.common(), own.share()));
    }
    return !isDispersed() || member < 0 || member >= committee.size() || stored.payload().isEmpty()
        ? Optional.empty()
        : Optional.of(share(view, BlockLogReader.payload(stored), member));
  }

  /**
   * Returns, as messages, the stored shares that prove that no payload matches a block's header.
   *
   * @throws java.io.UncheckedIOException if it cannot be decoded
   */
  public static List<VidShare> evidence(BlockRecord stored) {
    Block block = stored.block();
    List<VidShare> messages = new ArrayList<>();
    try {
      for (BlockRecord.StoredShare each : stored.evidence()) {
        int member = io.hotshot4j.vid.VidShare.decode(each.share()).member();
        messages.add(
            new VidShare(
                block.view(), block.header().vidCommitment(), member, each.common(), each.share()));
      }
    } catch (DecodeException e) {
      throw BlockLogReader.unreadable("evidence of " + block, e);
    }
    return messages;
  }

  /** Decodes the share in a message, if it verifies as that member's share of the commitment. */
  public Optional<VerifiedPayloadShare> proven(VidShare message) {
    try {
      VidCommon common = VidCommon.decode(message.common());
      io.hotshot4j.vid.VidShare share = io.hotshot4j.vid.VidShare.decode(message.share());
      return share.member() == message.member() && scheme().verify(message.vid(), common, share)
          ? Optional.of(new VerifiedPayloadShare(common, share))
          : Optional.empty();
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }
}
