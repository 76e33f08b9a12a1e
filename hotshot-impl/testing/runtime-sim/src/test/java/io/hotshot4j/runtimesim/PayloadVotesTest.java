package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Rules W1 and W2 on seven whole nodes, of which 0 and 1 are the DA committee. Each test also
 * checks that no honest member votes without having accepted the payload.
 */
class PayloadVotesTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int[] ALL = IntStream.range(0, 7).toArray();
  private static final Transaction INVALID = Transaction.ofUtf8("invalid");

  private final QuietNetwork network = new QuietNetwork(SEED, 7, 7, Availability.committee(2), 3);
  private final WireCodec codec = new WireCodec(WireLimits.of(network.genesis, network.crypto));
  private final Set<Hash> withPayload = new HashSet<>();
  private final Set<Choice> votes = new HashSet<>();
  private final Set<Choice> accepted = new HashSet<>();
  private Set<Integer> faulty = Set.of();
  private int rejections;
  private Predicate<BlockHeader> needs = header -> header.payloadLength() > 0;
  private BiPredicate<Integer, Message> isLost = (_, _) -> false;
  private UnaryOperator<Message> altered = UnaryOperator.identity();

  private record Choice(int member, Hash leaf) {}

  /** Rejects one transaction, unless its member is faulty and proposes it. */
  private final class Checking extends QuietNetwork.Ledger {
    private final int member;

    Checking(QuietNetwork outer, int member) {
      outer.super();
      this.member = member;
    }

    @Override
    public boolean needsPayload(BlockHeader header) {
      return needs.test(header);
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      return faulty.contains(member)
          ? CompletableFuture.completedStage(
              BlockDraft.of(Payload.of(List.of(INVALID)), context.parentState()))
          : super.build(context);
    }

    @Override
    public CompletionStage<Verdict> validateForVote(ProposedBlock proposed, VoteContext vote) {
      if (!faulty.contains(member) && proposed.payload().transactions().contains(INVALID)) {
        rejections++;
        return CompletableFuture.completedStage(Verdict.reject("invalid"));
      }
      if (commit(proposed.payload()).equals(proposed.block().header().payloadCommitment())) {
        accepted.add(new Choice(member, proposed.block().commitment()));
      }
      return validateHeader(proposed.block(), proposed.parentState());
    }
  }

  PayloadVotesTest() {
    System.out.println("seed " + SEED);
    IntStream.of(ALL).forEach(i -> network.machine(i).ledger = new Checking(network, i));
    network.net.setMostLatencyNanos(20_000_000);
    network.net.tap = this::pass;
  }

  private Optional<ByteBuffer> pass(int from, int to, ByteBuffer frame) {
    byte[] copy = new byte[frame.remaining()];
    frame.duplicate().get(copy);
    if (EpochChangeMessageCodec.holdsOne(Bytes.wrap(copy))) {
      return Optional.of(frame);
    }
    Message message = assertDoesNotThrow(() -> codec.decode(Bytes.wrap(copy)));
    if (message instanceof Proposal proposal && proposal.block().header().payloadLength() > 0) {
      withPayload.add(proposal.block().commitment());
    } else if (message instanceof Vote vote && withPayload.contains(vote.leaf())) {
      votes.add(new Choice(from, vote.leaf()));
    }
    return isLost.test(to, message)
        ? Optional.empty()
        : Optional.of(ByteBuffer.wrap(codec.encode(altered.apply(message)).toByteArray()));
  }

  @AfterEach
  void everyVoteFollowsAValidationOfThePayload() {
    network.close();
    assertFalse(votes.isEmpty());
    if (network.genesis.protocolVersion() == 3) {
      votes.removeAll(accepted);
      assertEquals(Set.of(), votes);
    }
  }

  private static boolean bringsPayload(Message message) {
    return message instanceof DaProposal
        || message instanceof BlockResponse response && !response.payload().isEmpty();
  }

  private Collection<Block> chain(int member) {
    return network.machine(member).ledger.blocks.values();
  }

  /** Decides transactions until every member has led, and returns the number of failed views. */
  private long decideRound() {
    network.decide(0);
    long before = failedViews();
    IntStream.of(ALL).forEach(_ -> network.decide(0));
    return failedViews() - before;
  }

  private long failedViews() {
    Block last = network.machine(0).ledger.blocks.lastEntry().getValue();
    return last.view().value() - last.height().value();
  }

  @Test
  void everyLeaderServesItsPayloadInTime() {
    network.addsTransaction = true;
    network.start(ALL);
    assertEquals(0, decideRound());
  }

  @Test
  void onlyPayloadsThatEveryVoterChecksAreDecidedWithoutTheDaCommittee() {
    network.start(ALL);
    network.decide(2);
    network.kill(0, 1);
    network.decide(2);

    needs = _ -> false;
    String ordinary = network.submit(2);
    network.run(Duration.ofSeconds(60));
    assertFalse(network.machine(2).ledger.transactions.contains(ordinary));
  }

  @Test
  void earlierVersionsValidateOnlyHeaders() {
    network.genesis = network.genesis.withProtocolVersion(2);
    network.start(ALL);
    network.decide(0);
    assertEquals(Set.of(), accepted);
  }

  @Test
  void aFailureToTellCountsAsANeed() {
    needs =
        _ -> {
          throw new IllegalArgumentException("a malformed header");
        };
    network.start(ALL);
    network.decide(0);
    assertFalse(accepted.isEmpty());
  }

  @Test
  void aFaultyDaCommitteeGetsNoInvalidPayloadCertifiedAlsoAfterRestarts() {
    faulty = Set.of(0, 1);
    network.start(ALL);
    for (int i = 0; i < 4; i++) {
      int before = rejections;
      while (!network.runUntil(() -> rejections > before, Duration.ofSeconds(1))) {
        assertTrue(network.millis() < 120_000, "no payload is rejected");
        network.submit(2);
      }
      network.kill(2, 3, 4, 5, 6);
      network.start(2, 3, 4, 5, 6);
    }
    network.decide(2);
    assertFalse(network.machine(0).ledger.transactions.contains(INVALID.utf8()));
  }

  @Test
  void aMemberThatGetsNoPayloadStillFollowsAndLeads() {
    int member = 6;
    isLost = (to, message) -> to == member && bringsPayload(message);
    network.start(ALL);
    assertEquals(0, decideRound());
    int height = chain(0).size();
    assertTrue(network.runUntil(() -> chain(member).size() >= height, Duration.ofMillis(200)));
  }

  @Test
  void membersThatRestartBeforeTheirVoteDoNotVoteWithoutThePayload() {
    network.addsTransaction = true;
    network.start(ALL);
    for (int i = 0; i < ALL.length; i++) {
      int proposed = withPayload.size();
      network.submit(0);
      network.require("a proposal", () -> withPayload.size() > proposed);
      network.kill(2, 3, 4, 5, 6);
      network.start(2, 3, 4, 5, 6);
    }
    network.decide(0);
  }

  @Test
  void lostPayloadsAndSharesAreRequestedAgain() {
    network.addsTransaction = true; // Or a member could use its share of an earlier proposal.
    Set<List<Object>> seen = new HashSet<>();
    Set<Integer> askedForShare = new HashSet<>();
    isLost =
        (to, message) -> {
          if (message instanceof ShareRequest request) {
            askedForShare.add(request.member());
          }
          return message instanceof VidShare
              ? !askedForShare.contains(to)
              : bringsPayload(message) && seen.add(List.of(to, message));
        };
    network.start(ALL);
    network.decide(0);
    assertTrue(accepted.size() >= 5);
  }

  @Test
  void answersWithAnotherPayloadGetNoVoteAndDoNotProlongTheView() {
    Bytes other = Payload.of(List.of(Transaction.ofUtf8("transaction X"))).encoded();
    network.start(ALL);
    network.decide(0);
    network.run(Duration.ofSeconds(1));
    altered =
        message ->
            message instanceof BlockResponse real
                ? new BlockResponse(real.block(), real.justify(), other)
                : message;
    long before = failedViews();
    long view = network.node(0).status().view().value();
    String withheld = network.submit(0);
    assertTrue(
        network.runUntil(
            () -> network.node(0).status().view().value() > view + 1, Duration.ofSeconds(10)));
    assertFalse(network.machine(0).ledger.transactions.contains(withheld));
    altered = UnaryOperator.identity();
    network.decide(0);
    assertTrue(failedViews() > before);
  }

  @Test
  void anEndingBlockIsEmptyWhateverTheApplicationBuilds() {
    network.addsTransaction = true;
    network.start(ALL);
    network.decide(0);
    long before = failedViews();
    network.name(network.committee(0, 1, 2, 3));
    network.require(
        "the end", () -> chain(0).stream().anyMatch(it -> it.header().end().isPresent()));
    Block ending =
        chain(0).stream().filter(it -> it.header().end().isPresent()).findAny().orElseThrow();
    assertEquals(0, ending.header().payloadLength());
    assertEquals(before, ending.view().value() - ending.height().value(), "failed views");
  }
}
