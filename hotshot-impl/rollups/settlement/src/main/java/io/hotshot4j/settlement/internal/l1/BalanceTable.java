package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.node.NodeExtension;
import java.util.Optional;

/**
 * The table in which a node's state machine keeps its users' ether. A rollup adds this extension to
 * its node, so that the node can compare it with the table that the bridge's exit pays.
 *
 * @param prefix what the table's keys start with; empty if the machine names no table
 */
public record BalanceTable(Optional<Bytes> prefix) implements NodeExtension {
  /** The value for a machine that names no table. */
  public static final BalanceTable NONE = new BalanceTable(Optional.empty());

  /** Returns why a machine with this table must not use a bridge, or empty if it may. */
  Optional<String> objectionTo(StateBridgeContract.Terms terms) {
    // The first version had no choice, so it serves a machine with any table.
    return terms.code().isV1()
        ? Optional.empty()
        : objectionTo(new EthereumAddress(terms.bridge().address()), terms.exit());
  }

  /** Returns why a machine with this table must not use a bridge with this exit, or empty. */
  Optional<String> objectionTo(EthereumAddress bridge, Optional<ExitTerms> exit) {
    Optional<Bytes> paid = exit.map(ExitTerms::balances);
    if (paid.equals(prefix)) {
      return Optional.empty();
    }
    String named = prefix.map(it -> "the table " + name(it)).orElse("no table");
    return Optional.of(
        paid.isEmpty()
            ? ("the bridge %s was deployed without an exit, but this node names %s as its balances;"
                    + " use a bridge with that table, or declare that the rollup has no exit")
                .formatted(bridge, named)
            : ("after a freeze, the bridge %s pays the table %s, but this node names %s as its"
                    + " balances; name the bridge's table, and keep the users' ether in it in every"
                    + " machine version")
                .formatted(bridge, name(paid.get()), named));
  }

  /** Quotes a table's name. Whoever deploys a bridge can choose any bytes as its prefix. */
  private static String name(Bytes prefix) {
    return "'" + prefix.utf8().replaceFirst("/$", "").replaceAll("[^\\w/-]", "?") + "'";
  }
}
