package io.hotshot4j.sim.world;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.internal.MessageEpochLookup;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.sim.check.AccountingChecker.Outcome;
import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.mutant.Mutant;
import io.hotshot4j.sim.mutant.MutantCertificates;
import io.hotshot4j.sim.mutant.MutantCrypto;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.plan.Role;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A node's side towards its peers in one epoch: checks what comes in, and serves what others miss.
 */
final class Reception {
  private final World world;
  private final Incarnation incarnation;
  private final Handover handover;
  private final Epoch epoch;
  private final PayloadCache payloadCache;
  private final SimDisk disk;
  private final Mouth mouth;
  private final MessageVerifier verifier;
  private final Set<String> firstComers = new HashSet<>();

  Reception(
      World world,
      Incarnation incarnation,
      Handover handover,
      PayloadCache payloadCache,
      Mouth mouth) {
    Membership membership = handover.membership();
    this.world = world;
    this.handover = handover;
    this.epoch = membership.epoch();
    this.payloadCache = payloadCache;
    this.incarnation = incarnation;
    this.disk = incarnation.node().disk;
    this.mouth = mouth;
    Mutant mutant = world.config.mutant();
    MutantCrypto<FakeCrypto> crypto = new MutantCrypto<>(mutant, world.crypto, world.genesis);
    this.verifier =
        new MessageVerifier(
            membership,
            LeaderSchedule.of(membership),
            crypto,
            new MutantCertificates(mutant, membership, handover.rules().thresholds(), crypto),
            mutant == Mutant.PAYLOAD_UNCHECKED ? (_, _) -> true : this::matches);
  }

  private boolean matches(BlockHeader header, Bytes encoded) {
    return SimApplication.matchesEncoded(header, encoded)
        && (!world.dispersed()
            || decode(encoded)
                .map(world.vid::disperse)
                .equals(Optional.of(header.vidCommitment())));
  }

  private static Optional<Payload> decode(Bytes encoded) {
    try {
      return Optional.of(Payload.decode(encoded, 1_000));
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }

  void receive(int from, Message message) {
    boolean honest = !world.byzantine.get(incarnation.node().index);
    if (honest) {
      world.checkers.accounting.onReceived();
    }
    Outcome outcome = handle(from, message);
    if (honest) {
      world.checkers.accounting.onOutcome(from, message, outcome);
    }
  }

  private Outcome handle(int from, Message message) {
    Epoch claimed = MessageEpochLookup.of(message, epoch);
    if (!claimed.equals(epoch)) {
      handover.onOtherEpoch(world.nodes.get(from), claimed);
      return Outcome.STALE;
    }
    return switch (message) {
      case BlockRequest request -> {
        serve(from, request);
        yield Outcome.SERVED;
      }
      case RangeRequest request -> {
        mouth.send(from, Library.range(disk, request.from()));
        yield Outcome.SERVED;
      }
      case ShareRequest request -> {
        payloadCache.serve(from, request);
        yield Outcome.SERVED;
      }
      case VidShare share -> payloadCache.onShare(from, share, incarnation.status().view());
      case TransactionForward forward -> {
        Optional<Payload> payload = decode(forward.transactions());
        payload.ifPresent(incarnation::onForwarded);
        yield payload.isPresent() ? Outcome.KEPT : Outcome.REJECTED;
      }
      case DaProposal proposal -> {
        Optional<Payload> payload = decode(proposal.payload());
        if (payload.isEmpty()) {
          yield Outcome.REJECTED;
        }
        yield payloadCache.onPayload(from, proposal, payload.get(), incarnation.status().view());
      }
      case Vote vote when !vote.view().isAfter(incarnation.status().record().highQc().view()) -> {
        incarnation.step(new Input.Stale(world.nodes.get(from).peer, vote.view()));
        yield Outcome.STALE;
      }
      case ViewMessage _, Certificates _, RequestMessage _, ResponseMessage _ -> {
        if (world.config.mutant() == Mutant.FIRST_COME_BEFORE_VERIFYING && !isFirst(message)) {
          yield Outcome.USELESS;
        }
        yield verify(from, message);
      }
    };
  }

  private boolean isFirst(Message message) {
    return switch (message) {
      case Vote vote -> firstComers.add("vote " + vote.signer() + " " + vote.view());
      case Timeout timeout -> firstComers.add("timeout " + timeout.signer() + " " + timeout.view());
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          true;
    };
  }

  private Outcome verify(int from, Message message) {
    Verification verification = verifier.check(world.nodes.get(from).peer, message);
    if (!(verification instanceof Verification.Passed passed)) {
      return Outcome.REJECTED;
    }
    Message checked = passed.message().message();
    switch (checked) {
      case BlockResponse response -> decode(response.payload()).ifPresent(payloadCache::hold);
      case Proposal proposal when world.config.mutant() == Mutant.VID_UNCHECKED ->
          payloadCache.believe(proposal);
      case RangeResponse response ->
          response.blocks().forEach(entry -> decode(entry.payload()).ifPresent(payloadCache::hold));
      case ViewMessage _,
          Certificates _,
          PayloadMessage _,
          RequestMessage _,
          ResponseMessage _ -> {}
    }
    incarnation.take(passed.message());
    return Outcome.TAKEN;
  }

  private void serve(int to, BlockRequest request) {
    boolean misdirected =
        world.role(incarnation.node().index) == Role.BAD_DISK
            && world.plan.strikes(FaultKind.MISDIRECTED_READ, 0.5, incarnation.dice());
    (misdirected
            ? disk.blocks().stream().findFirst().flatMap(Library::response)
            : Library.block(disk, request.leaf()))
        .map(response -> request.withPayload() ? response : Library.withoutPayload(response))
        .ifPresent(response -> mouth.send(to, response));
  }
}
