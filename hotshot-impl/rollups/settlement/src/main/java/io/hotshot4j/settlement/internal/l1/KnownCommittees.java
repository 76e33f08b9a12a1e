package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The sources, other than L1, from which a staker can learn a network's committees.
 *
 * @param members the membership extension of a node in this process
 * @param nodes API URLs of sequencers or nodes of an EVM chain
 */
public record KnownCommittees(
    Optional<Genesis> genesis, Optional<Members> members, List<URI> nodes, Http http) {
  /**
   * Returns an epoch's committee from the first source whose answer passes {@code test}.
   *
   * @param problems gets a line for each node that does not answer
   */
  Optional<EthereumCommittee> find(
      long epoch, Predicate<EthereumCommittee> test, List<String> problems) {
    Optional<EthereumCommittee> own =
        genesis
            .filter(_ -> epoch == Epoch.FIRST.value())
            .map(Roster::of)
            .or(() -> members.flatMap(node -> node.roster(new Epoch(epoch))))
            .map(Committees::of)
            .filter(test);
    for (int i = 0; own.isEmpty() && i < nodes.size(); i++) {
      try {
        own = Optional.of(HttpCertificates.committeeAt(http, nodes.get(i), epoch)).filter(test);
      } catch (IOException | IllegalArgumentException e) {
        problems.add(Http.origin(nodes.get(i)) + ": " + FailureText.text(e));
      }
    }
    return own;
  }
}
