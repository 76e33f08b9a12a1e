package io.hotshot4j.settlement.internal.signing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SharedTransportTest {
  private static final Topic ENGINE = new Topic("engine");
  private static final PeerId PEER = PeerId.of(new byte[] {1});

  private final Map<String, List<Object>> calls = new HashMap<>();
  private final SharedTransport shared = new SharedTransport(recording(Transport.class));

  private <T> T recording(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              calls.put(method.getName(), List.of(arguments));
              return null;
            }));
  }

  private Object argument(String method, int index) {
    return Objects.requireNonNull(calls.get(method), method).get(index);
  }

  @Test
  void theEngineGetsOnlyItsOwnFramesAndCannotUnsubscribeTheOthers() {
    shared.transport().start(Set.of(ENGINE), recording(InboundHandler.class));
    shared.transport().subscribe(Set.of());
    assertEquals(Set.of(ENGINE, SharedTransport.TOPIC), argument("start", 0));
    assertEquals(Set.of(SharedTransport.TOPIC), argument("subscribe", 0));

    InboundHandler handler = (InboundHandler) argument("start", 1);
    handler.onFrame(PEER, new Message.Poll(Epoch.FIRST).encoded().toFrame());
    assertFalse(calls.containsKey("onFrame"));
    ByteBuffer vote = ByteBuffer.wrap(new byte[] {1, 3});
    handler.onFrame(PEER, vote);
    assertEquals(vote, argument("onFrame", 1));
    assertEquals(1, shared.inbox().drain().size());
  }
}
