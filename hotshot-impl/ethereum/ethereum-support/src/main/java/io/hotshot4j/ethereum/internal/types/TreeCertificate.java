package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Committee signatures on a decided block and on the Merkle root of all blocks before it, in a
 * network with a data availability (DA) committee. See doc/spec/committee.md#certificates.
 *
 * @param state the signed {@code FinalizedState} struct, as its seven 32-byte ABI words
 * @param signers the epoch whose members have signed, which may be later than the state's
 */
public record TreeCertificate(
    List<Hash> state,
    Epoch signers,
    EthereumCommittee committee,
    List<EthereumSignature> signatures) {
  private static final int WORDS = 7;

  /** Creates a certificate with immutable copies of the lists. */
  public TreeCertificate {
    state = List.copyOf(state);
    signatures = List.copyOf(signatures);
  }

  /** Returns the certified block's height, which is the number of leaves under {@link #blocks}. */
  public long height() {
    return number(1);
  }

  /**
   * Returns the certified block's leaf commitment, or that of an empty stand-in if the block's
   * erasure-coded shares yield no valid payload.
   */
  public Hash leaf() {
    return state.get(2);
  }

  /**
   * Returns the Merkle root over the {@link #leaf} values of all blocks below the certified one.
   */
  public Hash blocks() {
    return state.get(3);
  }

  private long number(int word) {
    return ByteBuffer.wrap(state.get(word).toByteArray()).getLong(Hash.LENGTH - Long.BYTES);
  }

  /**
   * Returns why a client must reject this certificate, or empty if more than a third of this
   * epoch's stake has signed it.
   */
  public Optional<String> objectionOfClient(Membership epoch) {
    return objection(epoch, committee::hasHonest, "more than a third");
  }

  /** Returns why a member must reject this certificate; empty if the epoch's quorum signed it. */
  public Optional<String> objectionOfMember(Membership epoch) {
    return objection(epoch, committee::isQuorum, "more than two thirds");
  }

  private Optional<String> objection(
      Membership epoch, Predicate<Set<EthereumAddress>> suffices, String needed) {
    if (!epoch.hasSettlementTree() || number(0) > epoch.epoch().value()) {
      return Optional.of("the members of epoch " + epoch.epoch() + " do not sign this state");
    }
    if (!signers.equals(epoch.epoch()) || !isCommitteeOf(epoch)) {
      return Optional.of("the certificate is not from the members of epoch " + epoch.epoch());
    }
    Hash signed = StateHashes.signingHash(epoch.genesis().hash(), state);
    Set<EthereumAddress> found = new HashSet<>();
    for (EthereumSignature signature : signatures) {
      if (signature
          .signer(signed)
          .filter(it -> committee.stakeOf(it) > 0 && found.add(it))
          .isEmpty()) {
        return Optional.of("the certificate has a signature that is repeated, or not a member's");
      }
    }
    return suffices.test(found)
        ? Optional.empty()
        : Optional.of("the certificate's signers must have " + needed + " of the stake");
  }

  private boolean isCommitteeOf(Membership epoch) {
    return epoch.epoch().equals(Epoch.FIRST)
        ? committee.isNamedBy(epoch.genesis())
        : EthereumCommittee.nextHash(epoch.root().header()).equals(Optional.of(committee.hash()));
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(1024);
    state.forEach(writer::hash);
    writer.i64(signers.value()).i32(committee.stakes().size()).raw(committee.encoded());
    return EthereumSignature.writeAll(writer, signatures).toBytes();
  }

  /** Reads what {@link #encoded} returned, without verifying it. */
  public static TreeCertificate decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    List<Hash> state = new ArrayList<>();
    while (state.size() < WORDS) {
      state.add(reader.hash());
    }
    Epoch signers = new Epoch(reader.counter("epoch"));
    SortedMap<EthereumAddress, Long> stakes = new TreeMap<>();
    for (int left = reader.count(Committee.MAX_MEMBERS, "number of members"); left > 0; left--) {
      EthereumAddress address = new EthereumAddress(reader.raw(EthereumAddress.LENGTH));
      if (!stakes.tailMap(address).isEmpty()) {
        throw new DecodeException("the members' addresses must ascend");
      }
      stakes.put(address, reader.i64());
    }
    List<EthereumSignature> signatures = EthereumSignature.readAll(reader);
    reader.end();
    return new TreeCertificate(state, signers, new EthereumCommittee(stakes), signatures);
  }
}
