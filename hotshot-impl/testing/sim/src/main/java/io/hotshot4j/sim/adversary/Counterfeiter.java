package io.hotshot4j.sim.adversary;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.world.SimNode;
import io.hotshot4j.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Makes what must not be taken for real: by nobody, whatever else is in it. */
final class Counterfeiter extends Attacker {
  private final Knowledge knowledge;
  private final Forger forger;
  private final SigningDomain abroad;

  Counterfeiter(World world, Membership membership, Knowledge knowledge, Forger forger, Dice dice) {
    super(world, membership, dice);
    this.knowledge = knowledge;
    this.forger = forger;
    this.abroad = world.genesis.withChainId(world.genesis.chainId() + 1).domain();
  }

  /** A statement about a view far ahead, up to the last one there is. */
  Message ahead(SimNode member, long view) {
    long most = dice.pick(List.of(40L, 1_000_000L, 1L << 40, View.MAX_VALUE));
    View far =
        new View(
            dice.chance(0.1)
                ? View.MAX_VALUE
                : Math.min(View.MAX_VALUE, view + dice.between(1, most)));
    return switch (dice.below(3)) {
      case 0 -> forger.vote(member, far, anyHash("ahead"));
      case 1 -> forger.timeout(member, far, dice.chance(0.5));
      default -> new DaProposal(far, Payload.of(List.of(Transaction.ofUtf8("ahead"))).encoded());
    };
  }

  /** A certificate or timeout that must not verify. */
  Message forgery(SimNode member, long view) {
    QuorumCertificate real = knowledge.highestQcBelow(Long.MAX_VALUE);
    SignerSet all = SignerSet.of(IntStream.range(0, membership.committee().size()).toArray());
    Bytes garbage = Bytes.copyOf(new byte[8 * membership.committee().size()]);
    Hash leaf = anyHash("forged");
    View later = new View(view + 1 + dice.below(3));
    return switch (dice.below(9)) {
      case 0 -> certificate(leaf, later, all, garbage);
      case 1 -> certificate(leaf, real.view(), real.signers(), real.proof());
      case 2 -> certificate(real.leaf(), later, real.signers(), real.proof());
      case 3 -> alone(member, later, leaf);
      case 4 -> inTheNameOfAnother(member, later, real);
      case 5 -> certificate(leaf, membership.root().view(), SignerSet.NONE, Bytes.EMPTY);
      case 6 -> outOfRange(member, later, leaf);
      case 7 -> lowTc(member, later);
      default -> lyingTc(member, later);
    };
  }

  /**
   * Returns a message that the members may have signed in another network with the same keys
   * (B-25).
   */
  Message fromAbroad(long view) {
    View later = new View(view + dice.below(3));
    int seat = dice.below(membership.committee().size());
    SimNode any = world.members(membership).get(seat);
    Hash leaf = anyHash("abroad");
    Statement vote = Statement.vote(abroad, membership.epoch(), later, leaf);
    QuorumCertificate real = knowledge.highestQcBelow(view);
    return switch (dice.below(4)) {
      case 0 -> new Vote(later, membership.epoch(), leaf, seat, sign(any, vote));
      case 1 -> {
        Statement timeout =
            Statement.timeout(abroad, membership.epoch(), later.next(), real.view());
        yield timeout(later.next(), seat, real, sign(any, timeout));
      }
      case 2 -> proposalFromAbroad(later);
      default -> {
        SortedMap<Integer, Signature> signatures = new TreeMap<>();
        for (int i = 0; i < membership.committee().size(); i++) {
          signatures.put(i, sign(world.members(membership).get(i), vote));
        }
        Bytes proof = world.crypto.assemble(membership.committee(), vote, signatures);
        yield certificate(leaf, later, Knowledge.signers(signatures), proof);
      }
    };
  }

  private Proposal proposalFromAbroad(View view) {
    SimNode leader = world.leader(membership, view);
    Proposal here =
        forger
            .propose(leader, Math.max(membership.root().view().value() + 1, view.value()))
            .proposal();
    Statement statement =
        Statement.proposal(abroad, membership.epoch(), here.view(), here.block().commitment());
    return new Proposal(
        here.view(),
        here.block(),
        here.justify(),
        here.timeoutCertificate(),
        sign(leader, statement));
  }

  /** A vote or timeout in the name of an honest member, before that one can speak (B-30). */
  Message premature(SimNode member, long view) {
    View soon = new View(view + dice.below(3));
    int other = dice.below(membership.committee().size());
    Vote own = forger.vote(member, soon, anyHash("bogus"));
    if (dice.chance(0.7)) {
      return new Vote(soon, membership.epoch(), own.leaf(), other, own.signature());
    }
    return timeout(
        soon.next(), other, knowledge.highestQcBelow(soon.next().value()), own.signature());
  }

  private Timeout inTheNameOfAnother(SimNode member, View view, QuorumCertificate real) {
    int other = (forger.seat(member) + 1) % membership.committee().size();
    return timeout(view, other, real, new Signature(Bytes.copyOf(new byte[8])));
  }

  /** One good signature under the name of many. */
  private Certificates alone(SimNode member, View view, Hash leaf) {
    Bytes one = forger.vote(member, view, leaf).signature().encoded();
    return certificate(leaf, view, SignerSet.of(forger.seat(member)), one);
  }

  /** A signer the committee has not got. */
  private Certificates outOfRange(SimNode member, View view, Hash leaf) {
    Bytes proof = Bytes.ofUtf8(alone(member, view, leaf).highQc().proof().toHex().repeat(2));
    int beyond = membership.committee().size() + dice.below(100);
    return certificate(leaf, view, SignerSet.of(forger.seat(member), beyond), proof);
  }

  /** One member's timeouts, as if there were a quorum of it: as many groups as members. */
  private Message lyingTc(SimNode member, View view) {
    List<TimeoutCertificate.Group> groups = new ArrayList<>();
    List<QuorumCertificate> known = knowledge.qcsBelow(view.value());
    QuorumCertificate highest = known.getLast();
    long first = Math.max(0, highest.view().value() - membership.committee().size());
    for (long at = first; at <= highest.view().value(); at++) {
      groups.add(group(member, view, new View(at)));
    }
    return new Certificates(
        highest, Optional.of(new TimeoutCertificate(view, membership.epoch(), groups, highest)));
  }

  /** A certificate of real timeouts that brings an older justification than the highest signed. */
  private Message lowTc(SimNode member, View view) {
    List<QuorumCertificate> known = knowledge.qcsBelow(view.value());
    for (long at = view.value(); at > Math.max(0, view.value() - 8); at--) {
      Optional<TimeoutCertificate> tc = knowledge.lowestTc(at);
      if (tc.isPresent()) {
        QuorumCertificate low = known.get(dice.below(known.size()));
        return new Certificates(
            low,
            Optional.of(
                new TimeoutCertificate(tc.get().view(), tc.get().epoch(), tc.get().groups(), low)));
      }
    }
    return lyingTc(member, view);
  }

  private TimeoutCertificate.Group group(SimNode member, View view, View signed) {
    Statement statement = Statement.timeout(membership.domain(), membership.epoch(), view, signed);
    return new TimeoutCertificate.Group(
        signed, SignerSet.of(forger.seat(member)), sign(member, statement).encoded());
  }
}
