package io.hotshot4j.transport.tcp.internal.wire;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.Topic;
import java.util.HashSet;
import java.util.Set;

/** The frame that tells a peer which broadcasts to send. */
public final class TopicSubscriptionFrame {
  public static final int MAX_TOPICS = 64;

  private TopicSubscriptionFrame() {}

  public static Bytes encode(Set<Topic> topics) {
    CanonicalWriter writer = new CanonicalWriter(64).i32(topics.size());
    topics.forEach(topic -> writer.bytes(Bytes.ofUtf8(topic.name())));
    return writer.toBytes();
  }

  public static Set<Topic> decode(Bytes body) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(body);
    Set<Topic> topics = new HashSet<>();
    for (int left = reader.count(MAX_TOPICS, "number of topics"); left > 0; left--) {
      try {
        topics.add(new Topic(reader.bytes(64, "length of a topic").utf8()));
      } catch (IllegalArgumentException _) {
        throw new DecodeException("a topic has an invalid name");
      }
    }
    reader.end();
    return Set.copyOf(topics);
  }
}
