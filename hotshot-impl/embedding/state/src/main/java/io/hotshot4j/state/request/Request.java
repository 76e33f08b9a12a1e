package io.hotshot4j.state.request;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A signed transaction that runs at most once, however often and to whichever nodes it is
 * submitted. To retry, submit the same request again: one with another client, sequence number,
 * expiry or content is a different request.
 */
public final class Request {
  /** How far the expiry may be ahead of the time of the block that executes the request. */
  public static final Duration MAX_LIFETIME = Duration.ofMillis(SignedRequest.MAX_LIFETIME_MILLIS);

  /** {@code RequestEnvelopes} reads this field by its name. */
  private final SignedRequest envelope;

  private Request(SignedRequest envelope) {
    this.envelope = envelope;
  }

  /**
   * Signs a request, and blocks until the signer has answered. This needs no node.
   *
   * @param client any key of the network's signature scheme
   * @param sequence any number that tells the client's otherwise equal requests apart
   * @param expiry no block from this time on can execute the request
   */
  public static Request sign(
      Genesis network, Signer client, long sequence, Instant expiry, Transaction transaction) {
    return new Request(
        SignedRequest.sign(
                network.domain(), client, sequence, expiry.toEpochMilli(), List.of(transaction))
            .toCompletableFuture()
            .join());
  }

  /**
   * Signs a request as an Ethereum wallet does, with EIP-712. It needs state rules version 3. The
   * other arguments are those of {@link #sign}.
   *
   * @param secret the 32 bytes of the account's private key
   */
  public static Request signEthereum(
      Genesis network, Bytes secret, long sequence, Instant expiry, String call) {
    return new Request(
        Eip712RequestCodec.sign(
            network.hash(), EthereumKey.of(secret), sequence, expiry.toEpochMilli(), call));
  }

  /** Decodes the result of {@link #encoded}. The signature is checked when it is submitted. */
  public static Request decode(Bytes encoded) throws DecodeException {
    SignedRequest envelope = SignedRequest.decode(Transaction.of(encoded));
    if (envelope.calls().size() != 1) {
      throw new DecodeException(
          "a request must have 1 transaction, not " + envelope.calls().size());
    }
    return new Request(envelope);
  }

  /** Returns the form in which a request is sent to another process, and stored in a block. */
  public Bytes encoded() {
    return envelope.encoded().bytes();
  }

  /** Returns the hash of everything but the signature. Each id runs at most once. */
  public Hash id() {
    return envelope.id();
  }

  /** Returns the key, or the 20 bytes of the Ethereum address, that claims to have signed. */
  public PublicKey client() {
    return envelope.client();
  }

  /** Returns the sequence number. */
  public long sequence() {
    return envelope.sequence();
  }

  /** Returns the block time from which the request is refused. */
  public Instant expiry() {
    return Instant.ofEpochMilli(envelope.expiry());
  }

  /** Returns what the state machine is given. */
  public Transaction transaction() {
    return envelope.calls().getFirst();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Request that && encoded().equals(that.encoded());
  }

  @Override
  public int hashCode() {
    return envelope.id().hashCode();
  }

  @Override
  public String toString() {
    return envelope.toString();
  }
}
