package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Collects the signatures of one epoch's members on the {@link OwnTree} at one height. Not
 * thread-safe.
 */
final class TreeRound {
  private final StateCertificate signed;
  private final Epoch signers;
  private final EthereumCommittee committee;
  private final Peers peers;
  private final Message.Sign request;

  /** The members that have not answered yet. Only a member's first answer is verified. */
  private final Set<PeerId> silent = new LinkedHashSet<>();

  private int ticks;

  /**
   * Starts a round by broadcasting a request to sign the state at a height.
   *
   * @param own this node's key, if it may sign
   */
  TreeRound(OwnChain chain, long height, Membership signers, Optional<EthereumKey> own, Peers peers)
      throws IOException {
    this.signers = signers.epoch();
    this.committee = chain.committee(signers.epoch());
    this.peers = peers;
    if (!committee.canSign()) {
      throw new IOException(
          "too few members have Ethereum addresses; add them with a change of members");
    }
    Epoch epoch = chain.epochs().at(new BlockHeight(height)).epoch();
    signed = PeerCertificates.begin(chain, epoch, height, committee, own);
    signers.committee().members().forEach(member -> silent.add(member.key().toPeerId()));
    request = new Message.Sign(epoch, height);
    peers.broadcast(request);
  }

  /**
   * Adds the received signatures, and returns the certificate once it passes {@code suffices}. It
   * repeats the request to silent members, and throws after {@code maxTicks} calls.
   */
  Optional<TreeCertificate> tick(
      List<PeerMessageQueue.Received> messages, Predicate<StateCertificate> suffices, int maxTicks)
      throws IOException {
    for (PeerMessageQueue.Received received : messages) {
      if (received.message() instanceof Message.Signed answer
          && answer.height() == request.height()
          && !suffices.test(signed)
          && silent.remove(received.from())) {
        signed.add(answer.signature());
      }
    }
    if (suffices.test(signed)) {
      return Optional.of(
          new TreeCertificate(signed.state().words(), signers, committee, signed.signatures()));
    }
    if (++ticks >= maxTicks) {
      throw new IOException(
          ("too few members have signed block %d (%s). If this lasts, check that they are running,"
                  + " and retrieve payloads")
              .formatted(request.height(), signed.progress()));
    }
    if (ticks % PeerCertificates.REPEAT_TICKS == 0) {
      silent.forEach(member -> peers.send(member, request));
    }
    return Optional.empty();
  }
}
