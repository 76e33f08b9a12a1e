package io.hotshot4j.examples.registry;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import java.util.Optional;

/**
 * A transaction of the {@link Registry}: the administrator sets a key's stake. A stake of 0 removes
 * the member.
 *
 * @param sequence the number of orders before this one, which prevents a replay
 */
public record Order(long sequence, PublicKey key, long stake) {

  /** Returns the order that adds a member, or changes its stake. */
  public static Order join(long sequence, PublicKey key, long stake) {
    return new Order(sequence, key, stake);
  }

  /** Returns the order that removes a member. */
  public static Order leave(long sequence, PublicKey key) {
    return new Order(sequence, key, 0);
  }

  /** Returns the transaction for a network. */
  public Transaction signedBy(Signer administrator, Genesis genesis) {
    Signature signature =
        administrator.sign(statement(genesis.domain())).toCompletableFuture().join();
    return Transaction.of(write().raw(signature.encoded()).toBytes());
  }

  /** Returns the order in a transaction, unless it is malformed or not the administrator's. */
  static Optional<Order> verified(
      Transaction transaction, PublicKey administrator, SigningDomain domain, Verifier verifier) {
    try {
      CanonicalReader reader = new CanonicalReader(transaction.bytes());
      Order order =
          new Order(
              reader.counter("sequence"),
              new PublicKey(reader.raw(32)),
              reader.count(Integer.MAX_VALUE, "stake"));
      Signature signature = new Signature(reader.raw(64));
      reader.end();
      return Optional.of(order)
          .filter(signed -> verifier.verify(administrator, signed.statement(domain), signature));
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }

  private Statement statement(SigningDomain domain) {
    return Statement.approval(domain, Epoch.FIRST, write().sha256());
  }

  private CanonicalWriter write() {
    return new CanonicalWriter(128).i64(sequence).raw(key.encoded()).i32(Math.toIntExact(stake));
  }
}
