package io.hotshot4j.runtime.internal.payload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.NoApplication;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache.Known;
import io.hotshot4j.runtime.internal.wire.Samples;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;

class PayloadAndShareCacheTest {
  private static final int BLOCK_BYTES = 1000;

  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("only")))));

  private final PayloadAndShareCache memory = memory();

  private static PayloadAndShareCache memory() {
    PayloadAssignment assignment =
        PayloadAssignment.of(GENESIS, GENESIS.committee().member(0).key());
    return new PayloadAndShareCache(new NoApplication(), assignment, BLOCK_BYTES);
  }

  private static Payload payload(int number) {
    byte[] bytes = new byte[BLOCK_BYTES - 8];
    bytes[0] = (byte) number;
    return Payload.of(List.of(Transaction.of(Bytes.wrap(bytes))));
  }

  private List<Input> keep(long view, Hash commitment, Payload payload) {
    return memory.keep(new View(view), new Known(commitment, Hash.ZERO, payload));
  }

  private List<Input> answer(long view, Hash commitment, Payload payload) {
    return memory.keepAnswers(Map.of(new View(view), new Known(commitment, Hash.ZERO, payload)));
  }

  private void fill() {
    IntStream.range(100, 124).forEach(i -> keep(i, Samples.hash(i), payload(i)));
  }

  /** A node that is behind and sees newer blocks all the time must be able to fetch the old. */
  @Test
  void whatIsFetchedForAnOldViewDoesNotMakeRoomAtOnce() {
    fill();
    keep(1, Samples.hash(1), payload(1));
    assertEquals(Optional.of(payload(1)), memory.find(Samples.hash(1)));
    assertTrue(memory.find(Samples.hash(100)).isEmpty(), "the first that came makes room");
  }

  @Test
  void whatIsWantedOnceMoreIsKeptLonger() {
    fill();
    keep(130, Samples.hash(100), payload(100));
    Hash other = Samples.hash(1);
    keep(131, other, payload(1));
    assertTrue(memory.find(Samples.hash(100)).isPresent());
    assertTrue(memory.find(Samples.hash(101)).isEmpty());
  }

  /** The replica counts on what a leader has sent ahead: no flood of late answers drives it out. */
  @Test
  void answersAndWhatCameUnaskedLeaveEachOtherHalfOfTheRoom() {
    Hash ahead = Samples.hash(1);
    keep(1, ahead, payload(1));
    IntStream.range(100, 150).forEach(i -> answer(i, Samples.hash(i), payload(i)));
    assertEquals(Optional.of(payload(1)), memory.find(ahead));
    answer(1, ahead, payload(1));
    IntStream.range(150, 200).forEach(i -> answer(i, Samples.hash(i), payload(i)));
    assertEquals(Optional.of(payload(1)), memory.find(ahead), "an answer makes it no less wanted");
    IntStream.range(200, 250).forEach(i -> keep(i, Samples.hash(i), payload(i)));
    assertTrue(memory.find(ahead).isEmpty());
    assertTrue(memory.find(Samples.hash(199)).isPresent());
    long held =
        IntStream.range(100, 250).filter(i -> memory.find(Samples.hash(i)).isPresent()).count();
    assertEquals(24, held);
  }

  /** A flood of other payloads while a range waits for its turn must not stop the node. */
  @Test
  void aRangeThatHadToWaitHasItsPayloadsWithIt() {
    List<RangeResponse.Entry> entries = new ArrayList<>();
    for (int height = 1; height <= 3; height++) {
      Payload payload = payload(height);
      BlockHeader header =
          new BlockHeader(
              payload.merkleRoot(),
              payload.encoded().length(),
              1,
              Hash.ZERO,
              0,
              Hash.ZERO,
              Bytes.EMPTY);
      Block block = Block.extending(GENESIS.block().leaf(), new View(height), Epoch.FIRST, header);
      entries.add(new RangeResponse.Entry(block, payload.encoded()));
    }
    RangeResponse range = new RangeResponse(new BlockHeight(9), entries, Optional.empty());
    keep(1, payload(1).merkleRoot(), payload(1));
    memory.keepAgain(range);
    for (RangeResponse.Entry entry : entries) {
      assertEquals(
          Optional.of(entry.payload()), memory.find(entry.block().header()).map(Payload::encoded));
    }
  }

  /** The certificate of availability does not cover the count, so a header may lie about it. */
  @Test
  void aRangeThatHadToWaitGivesALyingHeaderNoPayload() {
    Genesis committee =
        Genesis.of(
                Committee.ofEqualStake(
                    IntStream.range(0, 10)
                        .mapToObj(i -> new PublicKey(Bytes.ofUtf8("member " + i)))
                        .toList()))
            .withAvailability(Availability.committee(3));
    PayloadAssignment keeper =
        PayloadAssignment.of(committee, committee.committee().member(0).key());
    PayloadAndShareCache memory =
        new PayloadAndShareCache(new NoApplication(), keeper, BLOCK_BYTES);
    Payload payload = payload(1);
    List<RangeResponse.Entry> entries = new ArrayList<>();
    for (int transactions = 1; transactions <= 2; transactions++) {
      BlockHeader header =
          new BlockHeader(
              payload.merkleRoot(),
              payload.encoded().length(),
              transactions,
              keeper.commitment(payload),
              0,
              Hash.ZERO,
              Bytes.EMPTY);
      entries.add(
          new RangeResponse.Entry(
              Block.extending(GENESIS.block().leaf(), new View(transactions), Epoch.FIRST, header),
              transactions == 1 ? payload.encoded() : Bytes.EMPTY));
    }
    memory.keepAgain(new RangeResponse(new BlockHeight(9), entries, Optional.empty()));
    assertTrue(memory.find(entries.get(0).block().header()).isPresent());
    assertTrue(memory.find(entries.get(1).block().header()).isEmpty());
  }

  /** Whatever comes in whatever order: what the replica takes for held is held. */
  @Property(seed = "1")
  @Tag("slow")
  void theReplicaCountsOnNothingThatIsNotThere(@ForAll long seed) {
    Random random = new Random(seed);
    PayloadAndShareCache memory = memory();
    Map<Hash, View> believed = new HashMap<>();
    long decided = 0;
    long held = 0;
    for (int i = 0; i < 200; i++) {
      if (random.nextInt(20) == 0) {
        View view = new View(++decided);
        memory.prune(view);
        believed.values().removeIf(each -> !each.isAfter(view));
      }
      View view = new View(decided + 1 + random.nextInt(6));
      Known known = new Known(Samples.hash(random.nextInt(60)), Hash.ZERO, payload(random));
      List<Input> first =
          random.nextBoolean() ? memory.keep(view, known) : memory.keepAnswers(Map.of(view, known));
      for (Input gone : first) {
        believed.remove(((Input.PayloadDropped) gone).header().payloadCommitment());
      }
      believed.merge(known.commitment(), view, View::max);
      believed
          .keySet()
          .forEach(each -> assertTrue(memory.find(each).isPresent(), () -> each + " is gone"));
      held += believed.size();
    }
    // On average: a few decisions in a row leave little at any one step.
    assertTrue(held / 200 > 5, "much is held");
  }

  @Tag("slow")
  @Property
  void theReplicaCountsOnNothingThatIsNotThereWithAFreshSeed(@ForAll long seed) {
    theReplicaCountsOnNothingThatIsNotThere(seed);
  }

  private static Payload payload(Random random) {
    return Payload.of(List.of(Transaction.of(Bytes.wrap(new byte[random.nextInt(BLOCK_BYTES)]))));
  }
}
