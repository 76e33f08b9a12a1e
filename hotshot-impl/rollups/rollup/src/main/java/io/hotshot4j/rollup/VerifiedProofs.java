package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.state.typed.Codec;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What {@link ExitProofs} prove about an address, according to the bridge.
 *
 * @param anchor the state that the balance is proved in; empty without files
 * @param gwei the balance, or 0
 * @param proof the encoded {@code StateProof} of a balance above 0
 * @param claims its largest withdrawals that are not paid in a finalized block, the largest first
 */
record VerifiedProofs(Optional<Hash> anchor, long gwei, Bytes proof, List<Claim> claims) {
  /** Reads an address's proofs, and throws unless the bridge would accept each of them. */
  static VerifiedProofs read(ExitProofs files, StateBridgeContract bridge, EthereumAddress owner)
      throws IOException {
    Optional<ExitProofs.Listing> found = files.read(owner);
    if (found.isEmpty()) {
      return new VerifiedProofs(Optional.empty(), 0, Bytes.EMPTY, List.of());
    }
    ExitProofs.Listing listing = found.get();
    long chainId = bridge.terms().code().chainId().orElseThrow();
    if (!listing.bridge().equals(bridge.address()) || listing.chainId() != chainId) {
      throw new IOException(
          "the proofs at %s are for the bridge %s on chain %d, not for %s on chain %d"
              .formatted(files, listing.bridge(), listing.chainId(), bridge.address(), chainId));
    }
    if (!listing.anchor().equals(bridge.anchor())) {
      throw new IOException(
          ("the proofs at %s are for another anchor, at height %d, than the bridge's, at height %d."
                  + " Ask for new ones%s. A deposit that the chain has not received needs none")
              .formatted(
                  files,
                  listing.height(),
                  bridge.anchorHeight(),
                  bridge.isFrozen()
                      ? ""
                      : " once the bridge is frozen, since until then it can move"));
    }
    try {
      Bytes proof = listing.proof().orElse(Bytes.EMPTY);
      long gwei = proof.isEmpty() ? 0 : balance(proof, listing.anchor(), bridge, owner);
      return new VerifiedProofs(
          Optional.of(listing.anchor()),
          gwei,
          proof,
          files.largestUnpaid(owner, listing, claimCheck(bridge, owner)));
    } catch (DecodeException | IllegalArgumentException e) {
      throw new IOException(
          "the proofs at %s are invalid for %s (%s); use another copy"
              .formatted(files, owner, e.getMessage()),
          e);
    }
  }

  private static long balance(
      Bytes encoded, Hash anchor, StateBridgeContract bridge, EthereumAddress owner)
      throws IOException, DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    StateProof proof = StateProof.read(reader);
    reader.end();
    Bytes key =
        new CanonicalWriter(256)
            .raw(bridge.terms().exit().orElseThrow().balances())
            .raw(Bytes.ofUtf8("0x" + owner.bytes().toHex()))
            .toBytes();
    return Math.max(0, proof.verify(anchor, key).map(Codec.of(Long.class)::decode).orElse(0L));
  }

  private static ExitProofs.ClaimCheck claimCheck(
      StateBridgeContract bridge, EthereumAddress owner) {
    BridgeFlags flags = new BridgeFlags(bridge.contract());
    Map<Long, Hash> roots = new HashMap<>();
    return claim -> {
      Hash root = roots.get(claim.count());
      if (root == null) {
        root = bridge.root(claim.count());
        roots.put(claim.count(), root);
      }
      long index = claim.withdrawal().index();
      if (!claim.withdrawal().to().equals(owner.bytes())
          || !ClaimSearch.rootOf(claim).equals(Optional.of(root))) {
        throw new DecodeException("the bridge does not owe it withdrawal " + index);
      }
      return !flags.paid(claim).isSetFinally();
    };
  }
}
