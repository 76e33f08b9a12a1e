package io.hotshot4j.fuzz;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** B-15, B-28, B-34, R-10: frames of the engine, every kind of message. */
public final class FramesFuzz {
  private static final WireCodec CODEC = new WireCodec(new WireLimits(65_536, 65_536));

  private FramesFuzz() {}

  /** One execution. Protobuf has several encodings of a message, so only ours is unique. */
  public static void fuzzerTestOneInput(byte[] data) {
    Laws.canonical(data, 64, EpochChangeMessageCodec::decode, EpochChangeMessageCodec::encode);
    Laws.stable(data, 64, CODEC::decode, CODEC::encode)
        .ifPresent(message ->
            Laws.require(
                CODEC.encode(message).length() <= data.length + WireLimits.PREFIX_BYTES
                    || data.length > CODEC.limits().frameBytes() / 2,
                "our encoding is longer than the one that was read"));
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    Map<String, byte[]> seeds = new LinkedHashMap<>();
    Samples.messages()
        .forEach((name, message) -> seeds.put(name, CODEC.encode(message).toByteArray()));
    // groups inside groups, which protobuf would follow as deep as it is allowed to.
    seeds.put("nested-groups", nested());
    epochMessages()
        .forEach((name, message) ->
            seeds.put(name, EpochChangeMessageCodec.encode(message).toByteArray()));
    return seeds;
  }

  private static Map<String, EpochChangeMessage> epochMessages() {
    EpochEnd end = EndSamples.END;
    Epoch next = end.epoch().next();
    var announcement =
        new EpochChangeMessage.Announcement(
            end.next().committee().member(0).key(),
            end.next().committeeHash(),
            1,
            new Signature(Bytes.ofUtf8("signature")));

    return Map.of(
        "ready",
        new EpochChangeMessage.Ready(next, List.of(announcement)),
        "ends-request",
        new EpochChangeMessage.EndsRequest(next, end.block().height()),
        "ends",
        new EpochChangeMessage.Ends(next, List.of(piece(end))),
        "ends-raising",
        new EpochChangeMessage.Ends(next, List.of(piece(EndSamples.RAISE))));
  }

  private static EpochChangeMessage.Piece piece(EpochEnd end) {
    return new EpochChangeMessage.Piece(end.certificate(), end.closing(), Optional.of(end.block()));
  }

  private static byte[] nested() {
    byte[] frame = new byte[6 + 200];
    frame[0] = 1;
    frame[1] = 3;
    frame[5] = (byte) 200;
    for (int i = 0; i < 200; i++) {
      frame[6 + i] = (byte) (i < 100 ? 0x7b : 0x7c);
    }
    return Bytes.wrap(frame).toByteArray();
  }
}
