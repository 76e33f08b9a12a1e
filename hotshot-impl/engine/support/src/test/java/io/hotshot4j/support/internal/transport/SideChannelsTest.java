package io.hotshot4j.support.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SideChannelsTest {
  private static final Topic A = new Topic("a");
  private static final Topic B = new Topic("b");
  private static final PeerId PEER = PeerId.of(new byte[] {1});

  private final List<Object> arguments = new ArrayList<>();
  private final List<String> calls = new ArrayList<>();
  private final SideChannels router =
      SideChannels.register(recording(Transport.class), A, 0xE5, (_, _) -> calls.add("a"));

  private <T> T recording(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, given) -> {
              calls.add(method.getName());
              arguments.addAll(List.of(given));
              return null;
            }));
  }

  @Test
  void oneRouterSortsFramesByTheirMarkUnlessThePeerIsDenied() {
    assertSame(router, SideChannels.register(router, B, 0xE6, (_, _) -> calls.add("b")));
    router.start(Set.of(), recording(InboundHandler.class));
    assertEquals(Set.of(A, B), arguments.get(0));
    InboundHandler handler = (InboundHandler) arguments.get(1);

    for (String frame : List.of("e600", "e5", "e7", "")) {
      handler.onFrame(PEER, Bytes.ofHex(frame).toFrame());
    }
    router.deny(Set.of(PEER));
    handler.onFrame(PEER, Bytes.ofHex("e5").toFrame());

    assertEquals(List.of("start", "b", "a", "onFrame", "onFrame", "deny", "onFrame"), calls);
  }

  @Test
  void aMarkIsRegisteredOnce() {
    assertThrows(
        IllegalStateException.class, () -> SideChannels.register(router, B, 0xE5, (_, _) -> {}));
  }
}
