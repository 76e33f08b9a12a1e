package io.hotshot4j.runtime.internal.context;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.TraceEvent;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.runtime.VirtualScheduling;
import io.hotshot4j.runtime.internal.event.EventStream;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class NodeEventReporterTest {
  private static final PublicKey KEY = PublicKey.parse("01");
  private static final Genesis GENESIS = Genesis.of(Committee.ofEqualStake(List.of(KEY)));

  private final NodeEventReporter reporter =
      new NodeEventReporter(
          "test", GENESIS.committee(), new EventStream(new VirtualScheduling()), () -> 0);

  private void voteTwice(long epoch, long view) {
    Function<Hash, Vote> vote =
        leaf -> new Vote(new View(view), new Epoch(epoch), leaf, 0, new Signature(Bytes.EMPTY));
    reporter.trace(
        new TraceEvent.Equivocation(0, vote.apply(Hash.ZERO), vote.apply(GENESIS.hash())),
        GENESIS.domain());
  }

  @Test
  void keepsOneProofForEachMemberAndEpochWithoutAnyListener() {
    voteTwice(1, 5);
    voteTwice(1, 6);
    reporter.setCommittee(GENESIS.committee());
    voteTwice(2, 7);

    assertEquals(
        List.of(new View(5), new View(7)),
        reporter.equivocations().stream().map(EquivocationProof::view).toList());
  }
}
