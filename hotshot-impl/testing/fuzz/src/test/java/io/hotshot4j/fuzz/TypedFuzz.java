package io.hotshot4j.fuzz;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Positive;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Typed calls and the keys of tables. Each input is tried as both. */
public final class TypedFuzz {
  private static final Codec<Call> CALLS = Codec.of(Call.class);
  private static final Counters<Key> TABLE = Counters.of("t", Key.class);
  private static final Bytes ONE = TABLE.values().encode(1L);

  private enum Side {
    BUY,
    SELL
  }

  private sealed interface Call {}

  private record Key(
      Side side,
      @Positive int price,
      long rank,
      String text,
      Account owner,
      Bytes data,
      boolean on,
      BigInteger amount,
      Instant time)
      implements Call {}

  private record Rows(List<List<String>> rows, List<Optional<Long>> gaps) implements Call {}

  private TypedFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    Optional<Call> call = Laws.canonical(data, 512, refusing(CALLS::decode), CALLS::encode);
    if (call.isPresent()) {
      Laws.require(Bytes.wrap(data).utf8().matches("[ -~]+"), "a call is not printable ASCII");
      if (call.get() instanceof Key key) {
        Laws.require(key(TABLE.storeKey(key)).equals(key), "a key changes in the store");
      }
    }
    Laws.canonical(data, 512, refusing(TypedFuzz::key), TABLE::storeKey);
  }

  private static Key key(Bytes stored) {
    return TABLE.entry(Map.entry(stored, ONE)).getKey();
  }

  private static <T> Laws.Decoder<T> refusing(Function<Bytes, T> decoder) {
    return input -> {
      try {
        return decoder.apply(input);
      } catch (IllegalArgumentException e) {
        throw new DecodeException(String.valueOf(e.getMessage()));
      }
    };
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    Key key =
        new Key(
            Side.BUY,
            Integer.MAX_VALUE,
            Long.MIN_VALUE,
            "%/\"é" + Character.toString(0x1f600),
            Account.parse("ab".repeat(20)),
            ONE,
            true,
            BigInteger.TWO.pow(255),
            Instant.EPOCH);
    return new TreeMap<>(
        Map.of(
            "call",
            CALLS.encode(key).toByteArray(),
            "lists",
            CALLS
                .encode(
                    new Rows(
                        List.of(List.of(), List.of("", "a")),
                        List.of(Optional.empty(), Optional.of(1L))))
                .toByteArray(),
            "key",
            TABLE.storeKey(key).toByteArray()));
  }
}
