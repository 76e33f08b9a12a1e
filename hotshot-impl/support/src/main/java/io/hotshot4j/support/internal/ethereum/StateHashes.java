package io.hotshot4j.support.internal.ethereum;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import java.util.List;

/**
 * The EIP-712 hashes of a finalized state, which is given as the seven words that contracts get.
 */
public final class StateHashes {
  private static final Hash TYPE =
      text(
          "FinalizedState(uint64 epoch,uint64 height,bytes32 leaf,bytes32 blocks,"
              + "uint64 timestampMillis,uint64 nextEpoch,bytes32 nextCommittee)");
  private static final Hash DOMAIN_TYPE =
      text("EIP712Domain(string name,string version,bytes32 salt)");
  private static final Hash NAME = text("HotShot");
  private static final Hash VERSION = text("1");

  private StateHashes() {}

  /** Returns the hash that members of the network with this genesis hash sign. */
  public static Hash signingHash(Hash genesis, List<Hash> state) {
    return Keccak.hash(
        new CanonicalWriter(2 + 2 * Hash.LENGTH)
            .u8(0x19)
            .u8(0x01)
            .hash(struct(DOMAIN_TYPE, List.of(NAME, VERSION, genesis)))
            .hash(hash(state))
            .toBytes());
  }

  /** Returns the hash that the light client contract stores. */
  public static Hash hash(List<Hash> state) {
    return struct(TYPE, state);
  }

  private static Hash struct(Hash type, List<Hash> words) {
    AbiWriter fields = new AbiWriter().word(type);
    words.forEach(fields::word);
    return Keccak.hash(fields.toBytes());
  }

  private static Hash text(String text) {
    return Keccak.hash(Bytes.ofUtf8(text));
  }
}
