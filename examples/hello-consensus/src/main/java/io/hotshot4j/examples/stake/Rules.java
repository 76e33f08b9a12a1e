package io.hotshot4j.examples.stake;

import io.hotshot4j.api.crypto.*;
import io.hotshot4j.api.types.*;
import java.util.*;

/** Executes blocks. An invalid transaction or header causes no unchecked exception. */
record Rules(EpochHistory epochs, Verifier verifier) {
  /** Returns a copy of the parent's state, on which to execute the block of a view. */
  Ledger begin(Ledger parent, View view) {
    Ledger next = parent.withNextNumber();
    next.height = parent.height + 1;
    next.view = view.value();
    // Views jump at a recovery from backups, in which honest members may have voted twice.
    next.pardonedView =
        view.hasRecoverySince(new View(parent.view)) ? next.view : parent.pardonedView;
    if (parent.height == 0) {
      var first = epochs.latest().genesis().committee().members();
      first.forEach(member -> next.stakes.put(member.key(), member.stake()));
    }
    return next;
  }

  Ledger after(Ledger parent, Block block, Payload payload) throws DecodeException {
    Ledger next = begin(parent, block.view());
    var header = new CanonicalReader(block.header().application());
    var votes = Optional.ofNullable(header.remaining() > 0 ? QuorumCertificate.read(header) : null);
    if (votes.flatMap(certificate -> epochs.objectionTo(certificate, block.leaf())).isPresent()
        || !payload.transactions().stream().allMatch(each -> execute(next, each))) {
      throw new DecodeException("the block has an invalid certificate or transaction");
    }
    reward(next, epochs.missedLeaders(block.leaf()), votes);
    return next.seal(payload);
  }

  void reward(Ledger next, List<Proposer> missed, Optional<QuorumCertificate> votes) {
    missed.forEach(leader -> next.add(leader.key(), 0, 0, -5));
    if (votes.isPresent() && votes.get().view().value() > next.rewardedView) {
      next.rewardedView = votes.get().view().value(); // Two blocks may have the same votes.
      Committee members = epochs.membership(votes.get().epoch()).orElseThrow().committee();
      var signers = Arrays.stream(votes.get().signers().indices()).mapToObj(members::member);
      signers.forEach(signer -> next.add(signer.key(), 0, 0, 1));
    }
  }

  /** Executes an order or evidence. Returns false, and changes nothing, if it is invalid. */
  boolean execute(Ledger next, Transaction transaction) {
    Order order = Order.of(transaction).orElse(null);
    if (order == null) {
      return culprit(next, transaction).map(key -> next.stakes.put(key, 0L)).isPresent();
    }
    boolean isDeposit = order.to().equals(order.from());
    Long stake = next.stakes.get(order.from());
    // A certificate of 381 members would outgrow the header, so deposits stop well before that.
    boolean hasSeat = stake == null ? next.members().size() < 100 : stake > 0;
    if (next.ahead(order) != 0 || (isDeposit && !hasSeat) || !isAuthentic(transaction)) {
      return false;
    }
    next.add(order.from(), -order.amount(), 1, 0);
    next.add(order.to(), isDeposit ? 0 : order.amount(), 0, 0);
    if (isDeposit) {
      next.stakes.merge(order.from(), order.amount(), Long::sum);
    }
    return true;
  }

  /** Returns false for an order that its sender has not signed. */
  boolean isAuthentic(Transaction transaction) {
    long chain = epochs.latest().genesis().chainId();
    return Order.of(transaction).stream().allMatch(it -> it.verify(transaction, verifier, chain));
  }

  /** Returns the member that the transaction proves to have signed twice, if it has a stake. */
  Optional<PublicKey> culprit(Ledger ledger, Transaction transaction) {
    try {
      var proof = EquivocationProof.decode(transaction.bytes());
      Epoch current = epochs.at(new BlockHeight(ledger.height)).epoch();
      return epochs
          .membership(proof.epoch()) // Empty for an epoch that does not exist.
          .filter(epoch -> epoch.epoch().compareTo(current) <= 0) // Not all nodes know later ones.
          .filter(_ -> proof.view().value() > ledger.pardonedView)
          .filter(epoch -> proof.objectionTo(epoch, verifier).isEmpty())
          .map(_ -> proof.culprit())
          .filter(key -> ledger.stakes.getOrDefault(key, 0L) > 0 && ledger.members().size() > 1);
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }
}
