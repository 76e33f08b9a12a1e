package io.hotshot4j.state.internal.wire;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.transport.PeerId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A signed request, which is one transaction to the engine.
 *
 * @param expiry block time in milliseconds
 * @param calls the state machine's transactions; none in the no-op request that a linearizable read
 *     waits for
 * @param id the hash of everything except the signature
 */
public record SignedRequest(
    PublicKey client,
    long sequence,
    long expiry,
    List<Transaction> calls,
    Hash id,
    Signature signature,
    Transaction encoded) {
  /**
   * The maximum time by which a request's expiry may lie ahead of its block. It bounds how long the
   * state has to remember a request.
   */
  public static final long MAX_LIFETIME_MILLIS = 3_600_000;

  /** The maximum number of calls. */
  public static final int MAX_CALLS = 1024;

  /** The most that an envelope adds to its length-prefixed calls. */
  public static final int OVERHEAD = 29 + PeerId.MAX_LENGTH + Signature.MAX_LENGTH;

  /** The length up to which a decoded request has its own copy of its bytes. */
  private static final int MAX_COPIED_BYTES = 4096;

  private static final int VERSION = 1;

  /** Signs a request. */
  public static CompletionStage<SignedRequest> sign(
      SigningDomain domain, Signer signer, long sequence, long expiry, List<Transaction> calls) {
    return sign(
        VERSION,
        signer.publicKey(),
        sequence,
        expiry,
        calls,
        id -> signer.sign(Statement.request(domain, id)));
  }

  static CompletionStage<SignedRequest> sign(
      int version,
      PublicKey client,
      long sequence,
      long expiry,
      List<Transaction> calls,
      Function<Hash, CompletionStage<Signature>> signerOfId) {
    if (expiry < 0 || expiry > View.MAX_VALUE) {
      throw new IllegalArgumentException(
          "the expiry is out of range: " + Instant.ofEpochMilli(expiry));
    }
    int length = OVERHEAD + calls.stream().mapToInt(Payload::encodedLength).sum();
    CanonicalWriter writer = start(version, length, client, sequence, expiry).i32(calls.size());
    calls.forEach(call -> writer.bytes(call.bytes()));
    Hash id = writer.sha256();
    return signerOfId
        .apply(id)
        .thenApply(signature -> {
          Transaction encoded = Transaction.of(writer.bytes(signature.encoded()).toBytes());
          return new SignedRequest(client, sequence, expiry, calls, id, signature, encoded);
        });
  }

  private static CanonicalWriter start(
      int version, int length, PublicKey client, long sequence, long expiry) {
    return new CanonicalWriter(length)
        .u8(version)
        .bytes(client.encoded())
        .i64(sequence)
        .i64(expiry);
  }

  /** Returns the id of a request without calls, such as a member's approval of an upgrade. */
  public static Hash barrierId(PublicKey client, long sequence, long expiry) {
    return start(VERSION, OVERHEAD, client, sequence, expiry).i32(0).sha256();
  }

  /** Decodes a request without verifying it. The calls are slices of {@link #encoded}. */
  public static SignedRequest decode(Transaction encoded) throws DecodeException {
    SignedRequest request = decode(isShort(encoded) ? encoded.detached() : encoded, Sha256::hash);
    if (request.isEthereum()) {
      Eip712RequestCodec.requireWellFormed(request);
    }
    return request;
  }

  /** Decodes bytes that have been decoded before, with the id that they had then. */
  public static SignedRequest decodeAgain(Transaction encoded, Hash id) throws DecodeException {
    return decode(encoded, _ -> id);
  }

  private static SignedRequest decode(Transaction encoded, Function<Bytes, Hash> ids)
      throws DecodeException {
    Bytes bytes = encoded.bytes();
    CanonicalReader reader = new CanonicalReader(bytes);
    int version = reader.u8();
    if (version != VERSION && version != Eip712RequestCodec.VERSION) {
      throw new DecodeException("unsupported request version " + version + "; expected 1 or 4");
    }
    Bytes key = reader.bytes(PeerId.MAX_LENGTH, "length of the client's key");
    if (key.isEmpty()) {
      throw new DecodeException("the client's key is empty");
    }
    long sequence = reader.i64();
    long expiry = reader.counter("expiry");
    List<Transaction> calls = new ArrayList<>();
    for (int left = reader.count(MAX_CALLS, "number of transactions"); left > 0; left--) {
      calls.add(Transaction.of(reader.bytes(bytes.length(), "length of a transaction")));
    }
    Hash id = ids.apply(bytes.slice(0, bytes.length() - reader.remaining()));
    Signature signature = new Signature(reader.bytes(Signature.MAX_LENGTH, "signature length"));
    reader.end();
    // Copy the key: verifiers cache keys, so a slice would keep its whole block in memory.
    PublicKey client = new PublicKey(Bytes.wrap(key.toByteArray()));
    return new SignedRequest(client, sequence, expiry, calls, id, signature, encoded);
  }

  private static boolean isShort(Transaction encoded) {
    return encoded.bytes().length() <= MAX_COPIED_BYTES;
  }

  /**
   * Returns whether this request is short. If it comes from {@link #decode}, it then keeps no block
   * or network message in memory.
   */
  public boolean isShort() {
    return isShort(encoded);
  }

  /** Returns whether the client is an Ethereum account. */
  public boolean isEthereum() {
    return Eip712RequestCodec.matches(encoded);
  }

  /**
   * Returns the key, statement and signature with which to verify this request. Not for requests of
   * Ethereum accounts.
   */
  public Claim claim(SigningDomain domain) {
    return new Claim(client, Statement.request(domain, id), signature);
  }

  /** Returns whether a block with this timestamp is too late for the request. */
  public boolean isExpiredAt(long millis) {
    return millis >= expiry;
  }

  /** Returns whether a block with this timestamp is too early for the request. */
  public boolean isPrematureAt(long millis) {
    return expiry - millis > MAX_LIFETIME_MILLIS;
  }

  @Override
  public String toString() {
    return "request " + id.abbreviated();
  }
}
