package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The Byzantine member's knowledge and attacks so far, which outlive its processes. */
final class Attacks {
  /** The content of a proposal. */
  record Draft(Hash parent, View view, long millis, Payload payload, Hash state) {
    static Draft of(ProposedBlock proposed) {
      Block block = proposed.block();
      return new Draft(
          block.leaf().parent(),
          block.view(),
          block.header().timestampMillis(),
          proposed.payload(),
          block.header().stateCommitment());
    }
  }

  final Map<Draft, Event> drafts = new HashMap<>();
  final Set<Transaction> pending = new LinkedHashSet<>();
  final Set<Transaction> decided = new LinkedHashSet<>();

  /** The genuine chunk for each false one. */
  final Map<Bytes, Bytes> chunks = new HashMap<>();

  /** Its blocks that honest nodes have been asked to validate, by epoch and view. */
  final Map<List<?>, Set<Hash>> proposals = new HashMap<>();
}
