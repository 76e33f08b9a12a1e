package io.hotshot4j.examples.l2adaptor.seats;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.settlement.internal.l1.Seal;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.JsonRpc;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the URLs in a table's recent seals. A seat that has left is a member until a change removes
 * it, so the latest seal is not enough. Seals need not be final, because no node is trusted. Not
 * thread-safe.
 */
final class SealedUrls implements TableUrls.Source {
  private static final int MAX_SEALS = 8;
  private static final int MAX_URLS = 2 * StakeTableContract.MAX_SEATS;

  private final List<JsonRpc> providers;
  private final List<StakeTableContract> tables;
  private final Hash genesis;
  private Optional<Seal> known = Optional.empty();
  private List<String> urls = List.of();
  private int turn;

  SealedUrls(List<JsonRpc> providers, EthereumAddress table, Hash genesis) {
    this.providers = providers;
    this.tables = providers.stream().map(it -> new StakeTableContract(it, table)).toList();
    this.genesis = genesis;
  }

  /** Stays with a provider until it fails. */
  @Override
  public List<String> read() throws IOException {
    for (int tries = 1; ; tries++) {
      try {
        return read(tables.get(turn), providers.get(turn).call("eth_blockNumber").counter());
      } catch (IOException e) {
        turn = (turn + 1) % tables.size();
        if (tries == tables.size()) {
          throw e;
        }
      }
    }
  }

  private List<String> read(StakeTableContract table, long head) throws IOException {
    Optional<Seal> latest = table.sealed(head, genesis);
    if (latest.equals(known)) {
      return urls;
    }
    if (!table.terms().genesis().equals(genesis)) {
      throw new IOException("it belongs to another network; check --stake-table");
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
