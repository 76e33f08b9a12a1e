package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import java.util.function.Function;

/**
 * The Ethereum address with which a member signs for contracts, and a proof that keeps members from
 * claiming an address that is not theirs.
 *
 * @param address the member's address
 * @param proof that address's signature over the member's consensus key
 */
public record MemberAddress(EthereumAddress address, EthereumSignature proof) {
  /** The length of the encoding, in bytes. */
  public static final int LENGTH = EthereumAddress.LENGTH + EthereumSignature.LENGTH;

  private static final String TAG = "hotshot4j/member-address";

  /**
   * Derives a member's Ethereum key with {@link EthereumKey#ofMember}, and returns its address with
   * a proof of ownership: its signature over the member's consensus key.
   */
  public static MemberAddress of(PublicKey member, Function<String, byte[]> deriveSecret) {
    EthereumKey key = EthereumKey.ofMember(deriveSecret);
    return new MemberAddress(key.address(), key.sign(claim(member)));
  }

  /** Returns whether the proof is this address's signature over the member's key. */
  public boolean belongsTo(PublicKey member) {
    return proof.signer(claim(member)).filter(address::equals).isPresent();
  }

  /** Returns the encoding: the address, then the proof. */
  public Bytes encoded() {
    return new CanonicalWriter(LENGTH).raw(address.bytes()).raw(proof.encoded()).toBytes();
  }

  /**
   * Decodes an address and its proof from the result of {@link #encoded}, without verifying them.
   */
  public static MemberAddress decode(Bytes encoded) throws DecodeException {
    if (encoded.length() != LENGTH) {
      throw new DecodeException(
          "a member's address and proof must be " + LENGTH + " bytes, not " + encoded.length());
    }
    return new MemberAddress(
        new EthereumAddress(encoded.slice(0, EthereumAddress.LENGTH)),
        EthereumSignature.decode(encoded.slice(EthereumAddress.LENGTH, EthereumSignature.LENGTH)));
  }

  private static Hash claim(PublicKey member) {
    return Keccak.hash(CanonicalWriter.tagged(TAG, 40).bytes(member.encoded()).toBytes());
  }
}
