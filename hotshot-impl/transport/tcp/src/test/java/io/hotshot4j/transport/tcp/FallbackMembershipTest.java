package io.hotshot4j.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.transport.Transport;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FallbackMembershipTest {
  private static Transport with(Optional<String> problem) {
    return (Transport)
        Proxy.newProxyInstance(
            Transport.class.getClassLoader(),
            new Class<?>[] {Transport.class},
            (_, method, _) -> method.getReturnType() == int.class ? (Object) (9 << 20) : problem);
  }

  private static Optional<String> problemOf(Optional<String> first, Optional<String> second) {
    try (FallbackTransport both = FallbackTransport.of(with(first), with(second))) {
      return both.membershipProblem();
    }
  }

  @Test
  void oneTransportThatTakesTransactionsIsEnough() {
    Transport refusing = with(Optional.of("refused"));
    Transport taking = with(Optional.empty());
    try (FallbackTransport first = FallbackTransport.of(taking, refusing);
        FallbackTransport second = FallbackTransport.of(refusing, taking);
        FallbackTransport neither = FallbackTransport.of(refusing, refusing)) {
      assertEquals(Optional.empty(), first.submissionProblem());
      assertEquals(Optional.empty(), second.submissionProblem());
      assertEquals(Optional.of("refused"), neither.submissionProblem());
    }
  }

  @Test
  void eitherTransportCanKeepANewcomerFromBeingReady() {
    Optional<String> denied = Optional.of("denied");
    assertEquals(denied, problemOf(denied, Optional.empty()));
    assertEquals(denied, problemOf(Optional.empty(), denied));
    assertEquals(Optional.empty(), problemOf(Optional.empty(), Optional.empty()));
  }

  @Test
  void eitherTransportCanHoldUpLargerBlocks() {
    Transport small = with(Optional.of("a small server"));
    Transport able = with(Optional.empty());
    try (FallbackTransport first = FallbackTransport.of(small, able);
        FallbackTransport second = FallbackTransport.of(able, small);
        FallbackTransport neither = FallbackTransport.of(able, able)) {
      assertEquals(Optional.of("a small server"), first.blockLimitProblem(8 << 20));
      assertEquals(Optional.of("a small server"), second.blockLimitProblem(8 << 20));
      assertEquals(Optional.empty(), neither.blockLimitProblem(8 << 20));
      String tooShort = neither.blockLimitProblem(9 << 20).orElseThrow();
      assertTrue(tooShort.contains("carries frames of only 9437184 bytes"), tooShort);
    }
  }
}
