package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.internal.wire.TopicSubscriptionFrame;
import java.util.Set;

/**
 * Tells the other end of a path what has arrived on it.
 *
 * @param asks whether the receiver should report too
 * @param needsRelay whether the sender has no other way to the receiver
 * @param tick the sender's time
 * @param echo the tick of the latest report that the sender has accepted, or 0
 * @param control the highest sequence number that the sender has accepted on the control lane
 * @param bulk the same on the bulk lane
 * @param missed how many frames below those numbers have not arrived
 */
public record RelayPathAck(
    boolean asks,
    boolean needsRelay,
    long tick,
    long echo,
    long control,
    long bulk,
    long missed,
    Set<Topic> topics) {

  public Bytes encoded() {
    return new CanonicalWriter(128)
        .u8(asks ? 1 : 0)
        .u8(needsRelay ? 1 : 0)
        .i64(tick)
        .i64(echo)
        .i64(control)
        .i64(bulk)
        .i64(missed)
        .raw(TopicSubscriptionFrame.encode(topics))
        .toBytes();
  }

  public static RelayPathAck decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    return new RelayPathAck(
        flag(reader),
        flag(reader),
        reader.counter("tick"),
        reader.counter("echoed tick"),
        reader.counter("sequence number"),
        reader.counter("sequence number"),
        reader.counter("number of missed frames"),
        TopicSubscriptionFrame.decode(reader.raw(reader.remaining())));
  }

  static boolean flag(CanonicalReader reader) throws DecodeException {
    int value = reader.u8();
    if (value > 1) {
      throw new DecodeException("a flag is " + value + ", not 0 or 1");
    }
    return value == 1;
  }
}
