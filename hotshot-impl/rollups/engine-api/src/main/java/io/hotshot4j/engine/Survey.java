package io.hotshot4j.engine;

import io.hotshot4j.api.types.Committee;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The settings that each member of a committee currently announces.
 *
 * @param notices one for each member; empty if that member is unreachable
 */
record Survey(Committee committee, List<Optional<Notice>> notices) {
  private static final int MAX_NAMED = 5;

  /** Returns the indices of the members whose {@link Notice}, or lack of one, matches. */
  List<Integer> members(Predicate<Optional<Notice>> matches) {
    return IntStream.range(0, notices.size())
        .filter(index -> matches.test(notices.get(index)))
        .boxed()
        .toList();
  }

  /** Names some members by index and key, in a text of limited length. */
  String names(List<Integer> members) {
    return members.stream()
            .limit(MAX_NAMED)
            .map(index -> "%d (%s)".formatted(index, committee.member(index).key().toPeerId()))
            .collect(Collectors.joining(", ", members.size() == 1 ? "member " : "members ", ""))
        + (members.size() > MAX_NAMED ? " and " + (members.size() - MAX_NAMED) + " more" : "");
  }
}
