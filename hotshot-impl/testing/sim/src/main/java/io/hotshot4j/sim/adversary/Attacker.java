package io.hotshot4j.sim.adversary;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.world.SimNode;
import io.hotshot4j.sim.world.World;
import java.util.Optional;

/** A part of the adversary in one epoch. It signs with the keys of the nodes that it is given. */
abstract class Attacker {
  final World world;
  final Membership membership;
  final Dice dice;

  Attacker(World world, Membership membership, Dice dice) {
    this.world = world;
    this.membership = membership;
    this.dice = dice;
  }

  /** Draws whether a fault occurs, with at most this probability. */
  final boolean strikes(FaultKind kind, double most) {
    return world.plan.strikes(kind, most, dice);
  }

  final Hash anyHash(String salt) {
    return Sha256.hash(Bytes.ofUtf8(salt + " " + dice.below(1_000)));
  }

  final Signature sign(SimNode member, Statement statement) {
    return world.crypto.sign(member.key, statement);
  }

  /** Returns a proposal that a member has signed. */
  final Proposal proposal(
      SimNode member,
      View view,
      Block block,
      QuorumCertificate justify,
      Optional<TimeoutCertificate> tc) {
    Statement statement =
        Statement.proposal(membership.domain(), membership.epoch(), view, block.commitment());
    return new Proposal(view, block, justify, tc, sign(member, statement));
  }

  /** Returns a timeout without a vote or a timeout certificate, under any signature. */
  final Timeout timeout(View view, int seat, QuorumCertificate highQc, Signature signature) {
    return new Timeout(
        view, membership.epoch(), seat, highQc, Optional.empty(), Optional.empty(), signature);
  }

  /** Returns a message with a quorum certificate of this epoch, valid or not. */
  final Certificates certificate(Hash leaf, View view, SignerSet signers, Bytes proof) {
    return new Certificates(
        new QuorumCertificate(leaf, view, membership.epoch(), signers, proof), Optional.empty());
  }
}
