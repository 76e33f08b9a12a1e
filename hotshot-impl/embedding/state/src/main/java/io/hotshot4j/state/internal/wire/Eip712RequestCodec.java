package io.hotshot4j.state.internal.wire;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.KeyRecovery;
import io.hotshot4j.ethereum.internal.types.TypedData;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The request of an Ethereum account, which signs its fields as EIP-712 typed data. */
public final class Eip712RequestCodec {
  static final int VERSION = 4;

  /** The approximate cost of verifying one Ethereum signature, in Ed25519 verifications. */
  private static final int WEIGHT = 4;

  private static final Hash TYPE =
      TypedData.text("Request(address account,string call,uint64 sequence,uint64 expiry)");

  private Eip712RequestCodec() {}

  /**
   * Returns whether a transaction claims to have the form of an EIP-712 request, without verifying
   * it.
   */
  public static boolean matches(Transaction request) {
    return !request.bytes().isEmpty() && request.bytes().get(0) == VERSION;
  }

  /**
   * Returns the cost of verifying a request, whether EIP-712 or native, in Ed25519 verifications.
   */
  public static int weight(Transaction request) {
    return matches(request) ? WEIGHT : 1;
  }

  /** Signs a request. */
  public static SignedRequest sign(
      Hash genesis, EthereumKey key, long sequence, long expiry, String text) {
    Transaction call = Transaction.ofUtf8(text);
    if (!call.utf8().equals(text)) {
      throw new IllegalArgumentException("the call has an unpaired surrogate, so it is not text");
    }
    Hash hash = signingHash(genesis, key.address(), sequence, expiry, call);
    var signature = CompletableFuture.completedStage(new Signature(key.sign(hash).encoded()));
    var client = new PublicKey(key.address().bytes());
    return SignedRequest.sign(VERSION, client, sequence, expiry, List.of(call), _ -> signature)
        .toCompletableFuture()
        .join();
  }

  /**
   * Throws unless EIP-712 typed data can express the request (a 20-byte address and one UTF-8 call)
   * and its signature has the canonical encoding.
   */
  static void requireWellFormed(SignedRequest request) throws DecodeException {
    int length = request.client().encoded().length();
    if (length != EthereumAddress.LENGTH) {
      throw new DecodeException(
          "the client of an Ethereum request must be 20 bytes, not " + length);
    }
    if (request.calls().size() != 1) {
      throw new DecodeException(
          "an Ethereum request must have 1 call, not " + request.calls().size());
    }
    Bytes call = request.calls().getFirst().bytes();
    if (!Bytes.ofUtf8(call.utf8()).equals(call)) {
      throw new DecodeException("the call of an Ethereum request must be well-formed UTF-8");
    }
    EthereumSignature.decode(request.signature().encoded());
  }

  /** Returns whether the client has signed a request of this form for a network. */
  public static boolean isSigned(
      TypedData.Domain network, SignedRequest request, KeyRecovery signers) {
    var account = new EthereumAddress(request.client().encoded());
    Hash hash =
        network.signingHash(
            struct(account, request.sequence(), request.expiry(), request.calls().getFirst()));
    try {
      return signers.isSigner(
          account, hash, EthereumSignature.decode(request.signature().encoded()));
    } catch (DecodeException _) {
      return false;
    }
  }

  /** Returns what an account signs. */
  public static Hash signingHash(
      Hash genesis, EthereumAddress account, long sequence, long expiry, Transaction call) {
    return TypedData.signingHash(genesis, struct(account, sequence, expiry, call));
  }

  private static Hash struct(
      EthereumAddress account, long sequence, long expiry, Transaction call) {
    AbiWriter struct = new AbiWriter().word(TYPE).address(account).word(Keccak.hash(call.bytes()));
    return Keccak.hash(struct.number(sequence).number(expiry).toBytes());
  }
}
