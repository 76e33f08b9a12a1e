package io.hotshot4j.sim.adversary;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.world.SimNode;
import io.hotshot4j.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The adversary's way with payloads that are dispersed. */
final class Dispersal extends Attacker {
  private static final int VIEWS_KEPT = 40;

  private final DaCommittee committee;
  private final TreeMap<View, Map<String, SortedMap<Integer, Signature>>> votes = new TreeMap<>();
  private final TreeMap<View, List<DaCertificate>> certificates = new TreeMap<>();

  Dispersal(World world, Membership membership, Dice dice) {
    super(world, membership, dice);
    this.committee = membership.daCommittee();
  }

  /** Hears what members vouch for; tells of a certificate that can be made of it. */
  Optional<DaCertificate> learn(Message message) {
    return switch (message) {
      case DaCertified(var known) -> {
        remember(known);
        yield Optional.empty();
      }
      case DaVote vote when committee.contains(vote.signer()) -> collect(vote);
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          Optional.empty();
    };
  }

  private Optional<DaCertificate> collect(DaVote vote) {
    SortedMap<Integer, Signature> same =
        votes
            .computeIfAbsent(vote.view(), _ -> new TreeMap<>())
            .computeIfAbsent(vote.payload() + " " + vote.vid(), _ -> new TreeMap<>());
    long before = committee.weightOf(Knowledge.signers(same));
    same.putIfAbsent(vote.signer(), vote.signature());
    SignerSet signers = Knowledge.signers(same);
    if (before >= committee.quorum() || committee.weightOf(signers) < committee.quorum()) {
      return Optional.empty();
    }
    Bytes proof =
        world.crypto.assemble(membership.committee(), vote.statement(membership.domain()), same);
    DaCertificate certificate =
        new DaCertificate(vote.payload(), vote.vid(), vote.view(), vote.epoch(), signers, proof);
    remember(certificate);
    return Optional.of(certificate);
  }

  private void remember(DaCertificate certificate) {
    certificates.computeIfAbsent(certificate.view(), _ -> new ArrayList<>()).add(certificate);
    while (certificates.size() > VIEWS_KEPT) {
      certificates.pollFirstEntry();
    }
    while (votes.size() > VIEWS_KEPT) {
      votes.pollFirstEntry();
    }
  }

  /** Returns a member's part of a payload: the payload, its share, something else or nothing. */
  Optional<Message> part(BlockHeader header, DaProposal payload, SimNode node) {
    if (!world.dispersed()) {
      return Optional.of(payload);
    }
    int to = world.seat(membership, node);
    if (to < 0) {
      return Optional.empty();
    }
    Hash vid = header.vidCommitment();
    return twist(
        committee.contains(to)
            ? payload
            : new VidShare(payload.view(), vid, to, Bytes.EMPTY, world.vid.share(vid, to)));
  }

  /** A payload or share on its way: it may be withheld, or be no share. */
  Optional<Message> twist(Message part) {
    if (part instanceof VidShare share) {
      if (strikes(FaultKind.WITHHELD_SHARE, 0.5)) {
        return Optional.empty();
      }
      return Optional.of(strikes(FaultKind.INVALID_SHARE, 0.5) ? spoilt(share) : share);
    }
    return world.dispersed() && strikes(FaultKind.WITHHELD_PAYLOAD, 0.5)
        ? Optional.empty()
        : Optional.of(part);
  }

  private VidShare spoilt(VidShare share) {
    int other = (share.member() + 1) % membership.committee().size();
    return switch (dice.below(3)) {
      case 0 -> with(share, world.vid.share(share.vid(), other));
      case 1 -> with(share, Bytes.copyOf(new byte[8]));
      default -> with(share, Bytes.EMPTY);
    };
  }

  private static VidShare with(VidShare share, Bytes bytes) {
    return new VidShare(share.view(), share.vid(), share.member(), share.common(), bytes);
  }

  DaVote vote(SimNode member, View view, Hash payload, Hash vid) {
    Statement statement =
        Statement.daVote(membership.domain(), membership.epoch(), view, payload, vid);
    int seat = world.seat(membership, member);
    return new DaVote(view, membership.epoch(), payload, vid, seat, sign(member, statement));
  }

  /** Returns up to two DA votes of a member for a header, true or not. */
  List<DaVote> votes(SimNode member, View view, BlockHeader header) {
    if (!committee.contains(world.seat(membership, member))
        || header.payloadLength() == 0
        || strikes(FaultKind.WITHHELD_DA_VOTE, 0.7)) {
      return List.of();
    }
    DaVote first = vote(member, view, header.payloadCommitment(), header.vidCommitment());
    return strikes(FaultKind.CONFLICTING_DA_VOTE, 0.6)
        ? List.of(first, vote(member, view, header.payloadCommitment(), anyHash("other")))
        : List.of(first);
  }

  /** A certificate that must not verify. */
  Message forgery(SimNode member, BlockHeader header, View view, QuorumCertificate real) {
    int members = membership.committee().size();
    SignerSet all = SignerSet.of(IntStream.range(0, members).toArray());
    Bytes garbage = Bytes.copyOf(new byte[8 * members]);
    DaVote own = vote(member, view, header.payloadCommitment(), header.vidCommitment());
    SignerSet alone = SignerSet.of(world.seat(membership, member));
    return switch (dice.below(5)) {
      case 0 -> certified(header, view, all, garbage);
      case 1 -> certified(header, view, committee.members(), garbage);
      case 2 -> certified(header, view, alone, own.signature().encoded());
      case 3 -> certified(header, view, real.signers(), real.proof());
      default -> certified(header, view, SignerSet.of(members + 7), own.signature().encoded());
    };
  }

  private Message certified(BlockHeader header, View view, SignerSet signers, Bytes proof) {
    return new DaCertified(
        new DaCertificate(
            header.payloadCommitment(),
            header.vidCommitment(),
            view,
            membership.epoch(),
            signers,
            proof));
  }

  /** A certificate of an earlier view, as it is or as if it were of this one. */
  Optional<Message> replay(View view) {
    List<DaCertificate> old =
        certificates.headMap(view, false).values().stream().flatMap(List::stream).toList();
    if (old.isEmpty()) {
      return Optional.empty();
    }
    DaCertificate any = dice.pick(old);
    return Optional.of(
        new DaCertified(
            dice.chance(0.5)
                ? any
                : new DaCertificate(
                    any.payload(), any.vid(), view, any.epoch(), any.signers(), any.proof())));
  }
}
