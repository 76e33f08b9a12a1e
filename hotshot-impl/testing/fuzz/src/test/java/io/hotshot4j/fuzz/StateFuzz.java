package io.hotshot4j.fuzz;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.SignerCache;
import io.hotshot4j.ethereum.internal.types.TypedData;
import io.hotshot4j.state.internal.trie.SnapshotChunkVerifier;
import io.hotshot4j.state.internal.trie.SnapshotChunkWriter;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A state machine's requests and snapshot chunks. The first byte selects one. */
public final class StateFuzz {
  private static final SigningDomain DOMAIN = new SigningDomain(1, 7, Samples.hash(1));

  /** A key that is not cached takes about 75 KB, whatever the size of the request. */
  private static final int VERIFICATION_BYTES = 96 << 10;

  private static final Verifier VERIFIER = Ed25519.verifier();
  private static final Bytes REQUEST =
      SignedRequest.sign(
              DOMAIN,
              Ed25519.signer(Samples.KEYS.getFirst()),
              3,
              60_000,
              Samples.PAYLOAD.transactions())
          .toCompletableFuture()
          .join()
          .encoded()
          .bytes();
  private static final Bytes ETHEREUM =
      Eip712RequestCodec.sign(
              DOMAIN.genesis(), EthereumKey.of(Bytes.ofHex("11".repeat(32))), -3, 60_000, "5 €")
          .encoded()
          .bytes();
  private static final List<Bytes> CHUNKS = chunks();

  private StateFuzz() {}

  /** One execution. Nothing but the genuine request or chunk may be accepted. */
  public static void fuzzerTestOneInput(byte[] data) {
    if (data.length == 0) {
      return;
    }
    byte[] body = Samples.behindSelector(data);
    if (data[0] == 0 || data[0] == 2) {
      boolean isSigned =
          Laws.canonical(
                  body,
                  64,
                  it -> SignedRequest.decode(Transaction.of(it)),
                  it -> it.encoded().bytes())
              .filter(StateFuzz::isSigned)
              .isPresent();
      Laws.require(
          isSigned == List.of(REQUEST, ETHEREUM).contains(Bytes.wrap(body)),
          "only the genuine requests are signed");
    } else {
      Laws.canonical(body, 64, StateFuzz::secondChunk, _ -> CHUNKS.get(1));
    }
  }

  private static boolean isSigned(SignedRequest request) {
    if (request.isEthereum()) {
      return Eip712RequestCodec.isSigned(
          TypedData.Domain.of(DOMAIN.genesis()), request, new SignerCache(0));
    }
    List<Claim> claims = List.of(request.claim(DOMAIN));
    Laws.allocatesAtMost(VERIFICATION_BYTES, () -> VERIFIER.verifyAll(claims));
    return !VERIFIER.verifyAll(claims).isEmpty();
  }

  private static boolean secondChunk(Bytes chunk) throws DecodeException {
    SnapshotChunkVerifier reader = new SnapshotChunkVerifier(Sha256.hash(CHUNKS.get(0)));
    reader.accept(CHUNKS.get(0));
    return reader.accept(chunk);
  }

  private static List<Bytes> chunks() {
    SortedMap<Bytes, Optional<Bytes>> content = new TreeMap<>();
    Stream.of("a", "ab", "b", "xyz")
        .map(Bytes::ofUtf8)
        .forEach(key -> content.put(key, Optional.of(key)));
    Trie empty = new Trie(ref -> Objects.requireNonNull(ref.unsaved()), null);
    SnapshotChunkWriter writer = new SnapshotChunkWriter(empty.with(content, _ -> {}));
    return List.of(writer.next().orElseThrow(), writer.next().orElseThrow());
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    return Map.of(
        "request",
        Samples.selected(0, REQUEST),
        "ethereum",
        Samples.selected(2, ETHEREUM),
        "chunk",
        Samples.selected(1, CHUNKS.get(1)));
  }
}
