package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the members' API URLs from a stake table's recent {@linkplain Seal snapshots}. A validator
 * that has left the table is a member until a change removes it, so the latest snapshot is not
 * enough. Snapshots need not be final, because no node is trusted. Not thread-safe.
 */
public final class SealedUrls {
  private static final int MAX_SEALS = 8;
  private static final int MAX_URLS = 2 * StakeTableContract.MAX_SEATS;

  private final Rpc l1;
  private final StakeTableContract table;
  private final Hash genesis;
  private Optional<Seal> known = Optional.empty();
  private List<String> urls = List.of();

  /** Creates a reader for a stake table contract, which must belong to this genesis hash. */
  public SealedUrls(Rpc l1, EthereumAddress table, Hash genesis) {
    this.l1 = l1;
    this.table = new StakeTableContract(l1, table);
    this.genesis = genesis;
  }

  /** Returns the members' API URLs, those of the stake table's latest snapshot first. */
  public List<String> read() throws IOException {
    return l1.fromOne(one -> read(one.head()));
  }

  private List<String> read(long head) throws IOException {
    Optional<Seal> latest = table.sealed(head, genesis);
    if (latest.equals(known)) {
      return urls;
    }
    if (!table.terms().genesis().equals(genesis)) {
      throw new IOException("it belongs to another network; check " + L1AdviceNames.STAKE_TABLE);
    }
    Map<PublicKey, String> all = new LinkedHashMap<>();
    Optional<Seal> seal = latest;
    for (int left = MAX_SEALS - 1; seal.isPresent(); left--) {
      seal.get().seats().forEach(it -> all.putIfAbsent(it.seat().member().key(), it.url()));
      seal =
          left == 0
              ? Optional.empty()
              : table.sealed(Math.max(0, seal.get().l1Block() - 1), genesis);
    }
    urls = all.values().stream().filter(url -> !url.isEmpty()).distinct().limit(MAX_URLS).toList();
    known = latest;
    return urls;
  }
}
