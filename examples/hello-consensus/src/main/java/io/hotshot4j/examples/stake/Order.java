package io.hotshot4j.examples.stake;

import io.hotshot4j.api.crypto.*;
import io.hotshot4j.api.types.*;
import java.util.Optional;

/** A payment, or a deposit of stake if the sender names itself. Nonces count from 0. */
record Order(PublicKey from, PublicKey to, long nonce, long amount, Bytes memo) {
  Transaction signedBy(Signer signer, long chainId) {
    Signature signature = signer.sign(statement(chainId)).toCompletableFuture().join();
    return Transaction.of(write().raw(signature.encoded()).toBytes());
  }

  /** Returns empty if the transaction is malformed. Does not check the signature. */
  static Optional<Order> of(Transaction transaction) {
    try {
      var in = new CanonicalReader(transaction.bytes());
      int kind = in.u8();
      var from = new PublicKey(in.bytes(33, "key"));
      var to = new PublicKey(in.bytes(33, "key"));
      var order = new Order(from, to, in.counter("nonce"), in.i64(), in.bytes(1_024, "memo"));
      boolean hasSignature = in.remaining() > 0 && in.remaining() <= Signature.MAX_LENGTH;
      return kind == 1 && order.amount > 0 && hasSignature ? Optional.of(order) : Optional.empty();
    } catch (DecodeException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  boolean verify(Transaction signed, Verifier verifier, long chainId) {
    int start = write().toBytes().length();
    var signature = new Signature(signed.bytes().slice(start, signed.bytes().length() - start));
    return verifier.isValidKey(from) && verifier.verify(from, statement(chainId), signature);
  }

  /** Names the chain ID and no genesis, so that wallets sign as they did on the old chain. */
  private Statement statement(long chainId) {
    var domain = new SigningDomain(1, chainId, Hash.ZERO);
    return Statement.application(domain, "order", write().toBytes());
  }

  private CanonicalWriter write() {
    var out = new CanonicalWriter(160).u8(1).bytes(from.encoded()).bytes(to.encoded());
    return out.i64(nonce).i64(amount).bytes(memo);
  }
}
