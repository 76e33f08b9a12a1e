package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.LogSearch;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the full committee behind the hash that a light client stores, which the claim of a stake
 * needs. Each candidate is checked against that hash, so no source is trusted.
 */
public record CommitteeSearch(
    Rpc provider, EthereumAddress lightClient, StakeTableContract table, KnownCommittees known) {
  private static final int MEMBER = EthereumAddress.LENGTH + Long.BYTES;
  private static final Hash FINALIZED =
      Keccak.hash(Bytes.ofUtf8("Finalized(uint64,bytes32,uint256)"));

  /**
   * How many L1 blocks to search for the light client's latest update. They span more than 180 days
   * of Ethereum, after which a stake can be claimed without the committee.
   */
  private static final long MAX_BLOCKS = 1_400_000;

  private static final int MAX_SEALS = 32;

  /** Returns whether an encoded committee has an address. */
  public static boolean contains(Bytes committee, EthereumAddress address) {
    for (int offset = 0; offset + MEMBER <= committee.length(); offset += MEMBER) {
      if (committee.slice(offset, EthereumAddress.LENGTH).equals(address.bytes())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the light client's encoded committee. It tries the {@link KnownCommittees}, the stake
   * table's recent snapshots, and the transaction that posted the newest state.
   */
  public Bytes find() throws IOException {
    LightClientContract contract = new LightClientContract(provider, lightClient);
    long head = provider.head();
    LightClientContract.Newest newest = contract.requireNewest(Json.quantity(head));
    Hash hash = contract.committee(Json.quantity(head));
    List<String> problems = new ArrayList<>();
    Optional<Bytes> found =
        known
            .find(newest.epoch(), it -> it.hash().equals(hash), problems)
            .map(EthereumCommittee::encoded);
    try {
      // Try the seals first: the logs take longer.
      found = found.isPresent() ? found : sealed(hash);
    } catch (IOException e) {
      problems.add(FailureText.text(e));
    }
    try {
      if (found.isEmpty() && newest.height() > 0) {
        found = latestUpdate(head).flatMap(input -> argumentOf(input, hash));
      }
    } catch (IOException e) {
      problems.add(FailureText.text(e));
    }
    return found.orElseThrow(() ->
        new IOException(
            ("cannot find the members of the light client's epoch %s on L1; give %s, or wait"
                    + " until a state of that epoch is posted%s")
                .formatted(
                    newest.epoch(),
                    newest.epoch() == 1 ? "the genesis" : "the URL of a node",
                    problems.isEmpty() ? "" : ". " + String.join("; ", problems))));
  }

  /** Returns the input of the L1 transaction that posted the light client's newest state. */
  private Optional<Bytes> latestUpdate(long head) throws IOException {
    Contract contract = new Contract(provider, lightClient);
    List<Json> logs =
        LogSearch.newestFirst(contract, List.of(FINALIZED), Math.max(0, head - MAX_BLOCKS), head)
            .nextFound();
    if (logs.isEmpty()) {
      return Optional.empty();
    }
    String hash = logs.getLast().field("transactionHash").hash().toString();
    return Optional.of(provider.call("eth_getTransactionByHash", hash).field("input").bytes());
  }

  /**
   * Finds the committee with this hash in a transaction's input. The update may have gone through
   * any other contract, so the layout is unknown, and every value that could be a length prefix is
   * tried.
   */
  private static Optional<Bytes> argumentOf(Bytes input, Hash hash) {
    ByteBuffer words = input.asReadOnlyBuffer();
    for (int start = Long.BYTES; start < input.length(); start += Integer.BYTES) {
      long length = words.getLong(start - Long.BYTES);
      if (length > 0 && length % MEMBER == 0 && length <= input.length() - start) {
        Bytes candidate = input.slice(start, (int) length);
        if (Keccak.hash(candidate).equals(hash)) {
          return Optional.of(candidate);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Finds the committee with this hash among the stake table's recent snapshots. An epoch in which
   * no state has been posted often has exactly the members of one of them.
   */
  private Optional<Bytes> sealed(Hash hash) throws IOException {
    Hash genesis = table.terms().genesis();
    Optional<Seal> seal = table.lastSeal(genesis);
    for (int i = 0; i < MAX_SEALS && seal.isPresent(); i++) {
      Optional<EthereumCommittee> same =
          Optional.of(seal.get().seats().stream().map(StakedSeat::seat).toList())
              .filter(seats -> !seats.isEmpty())
              .map(seats -> Committees.of(new Roster(seats)))
              .filter(it -> it.hash().equals(hash));
      if (same.isPresent()) {
        return same.map(EthereumCommittee::encoded);
      }
      seal = table.sealed(Math.max(0, seal.get().l1Block() - 1), genesis);
    }
    return Optional.empty();
  }
}
