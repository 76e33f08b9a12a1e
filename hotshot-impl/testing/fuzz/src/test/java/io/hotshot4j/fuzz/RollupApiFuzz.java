package io.hotshot4j.fuzz;

import static io.hotshot4j.fuzz.Laws.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.server.internal.api.RequestBodies;
import io.hotshot4j.server.internal.api.UrlQuery;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Table;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The bodies and queries of a rollup's HTTP API, which the first byte selects. An accepted body
 * encodes to the same bytes, and all other input gets a short 4xx error.
 */
public final class RollupApiFuzz {
  private static final Table<Key, Long> TABLE = Table.of("orders", Key.class, Long.class);

  record Key(String name, long price) {}

  record Arguments(Optional<Bytes> data, List<Key> keys) {}

  private RollupApiFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    if (data.length == 0) {
      return;
    }
    Bytes input = Bytes.wrap(Samples.behindSelector(data));
    try {
      switch (data[0] & 3) {
        case 0 -> require(RequestBodies.binary(input).encoded().equals(input), "other bytes");
        case 1 ->
            require(
                input
                    .utf8()
                    .toLowerCase(Locale.ROOT)
                    .contains(RequestBodies.hex(input).encoded().toHex()),
                "other digits");
        case 2 -> require(batch(RequestBodies.batch(input)).equals(input), "another batch");
        default ->
            query(
                new UrlQuery(
                    input.utf8(), "consistency", "limit", "from", "key", "prefix", "args"));
      }
    } catch (ApiError e) {
      require(
          e.body().status() / 100 == 4 && e.body().message().length() < 600, e.body().toString());
    }
  }

  private static void query(UrlQuery query) {
    query.consistency();
    long limit = query.number("limit", 1, 1_000, 1);
    require(limit >= 1 && limit <= 1_000, "a number out of range");
    require(query.bytes("from", 0, 4).length() <= 4, "too many bytes");
    require(query.key(TABLE).utf8().startsWith("orders/"), "a key of another table");
    require(query.prefix(TABLE).utf8().startsWith("orders/"), "a prefix of another table");
    query.arguments(Codec.of(Arguments.class));
  }

  private static Bytes batch(List<Request> requests) {
    CanonicalWriter body = new CanonicalWriter(1024);
    requests.forEach(request -> body.bytes(request.encoded()));
    return body.toBytes();
  }

  static Map<String, byte[]> seeds() {
    KeyPair key = Ed25519.insecureKeyPair(0);
    Request request =
        Request.sign(
            Genesis.of(Committee.ofEqualStake(List.of(key.publicKey()))).withProtocolVersion(1),
            Ed25519.signer(key),
            1,
            Instant.ofEpochSecond(1),
            Transaction.ofUtf8("call"));
    return Map.of(
        "binary",
        seed(0, request.encoded()),
        "hex",
        seed(1, Bytes.ofUtf8("0x" + request.encoded().toHex())),
        "batch",
        seed(2, batch(List.of(request, request))),
        "query",
        seed(
            3,
            Bytes.ofUtf8(
                "consistency=at:1&limit=10&from=0x6162&key=%7B\"name\":\"a\",\"price\":\"5\"}"
                    + "&prefix=a/&args={\"keys\":[{\"price\":5,\"name\":\"a\"}],\"data\":\"0xAB\"}")));
  }

  private static byte[] seed(int selector, Bytes input) {
    return new CanonicalWriter(1024).u8(selector).raw(input).toBytes().toByteArray();
  }
}
