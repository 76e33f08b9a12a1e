package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.hotshot4j.api.ForkEvidence;
import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it looks at all threads of the JVM")
class ForkTest {
  @Test
  @DisplayName("B-46 I-15: two certificates of one view stop a node, and it says who signed both")
  void aNodeThatSeesAForkStopsWithEvidence() throws Exception {
    try (TestNetwork network = TestNetwork.of(4)) {
      network.start(0);
      CompletableFuture<ForkEvidence> seen = new CompletableFuture<>();
      network.node(0).events().subscribe(new Forks(seen));
      try (ScriptedPeer<Message> byzantine =
          new ScriptedPeer<>(network, 1, Message.class, _ -> Optional.empty())) {
        for (String leaf : List.of("one", "another")) {
          QuorumCertificate qc =
              Forgery.certificate(network, new View(1), Sha256.hash(Bytes.ofUtf8(leaf)));
          byzantine.say(new Certificates(qc, Optional.empty()));
        }
        Termination end =
            network.node(0).termination().toCompletableFuture().get(30, TimeUnit.SECONDS);
        assertEquals(NodeState.FAILED, end.state());
        ForkException cause = assertInstanceOf(ForkException.class, end.cause().orElseThrow());
        assertEquals(SignerSet.of(1, 2, 3), cause.evidence().culprits());
        assertEquals(cause.evidence(), seen.get(30, TimeUnit.SECONDS));
      }
      Threads.assertNoneOf(network.keys.getFirst());
    }
  }

  private record Forks(CompletableFuture<ForkEvidence> seen) implements Flow.Subscriber<NodeEvent> {
    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(NodeEvent event) {
      if (event instanceof NodeEvent.ForkSeen fork) {
        seen.complete(fork.evidence());
      }
    }

    @Override
    public void onError(Throwable cause) {
      seen.completeExceptionally(cause);
    }

    @Override
    public void onComplete() {
      seen.completeExceptionally(new AssertionError("the stream ended without a fork"));
    }
  }
}
