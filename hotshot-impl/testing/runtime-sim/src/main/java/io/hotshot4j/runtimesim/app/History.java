package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The answers of a run's applications so far, for comparison with later answers. */
final class History {
  /** A value and the node that gave it first. */
  record Seen<T>(int node, T value) {}

  /** A reason against a transaction, given on the state at a height or below. */
  record Objection(long height, String reason) {}

  /** The place of a chunk in the snapshot of a height. */
  record Chunk(long height, int index) {}

  final Map<Chunk, Seen<Hash>> chunks = new HashMap<>();
  final Map<Hash, Seen<String>> outcomes = new HashMap<>();
  final Map<Long, Seen<Object>> states = new HashMap<>();
  final Map<View, Seen<BlockDraft>> drafts = new HashMap<>();
  final Map<Hash, Seen<Verdict>> verdicts = new HashMap<>();
  final Map<Transaction, Seen<Objection>> objections = new LinkedHashMap<>();
  final Map<Hash, ProposedBlock> proposed = new HashMap<>();
  final Set<Transaction> submitted = new HashSet<>();
  final Set<Transaction> decided = new HashSet<>();

  /** A description of each outcome and each applied block, for comparison with another run. */
  final List<String> observed = new ArrayList<>();

  long height;
  long restarts;
  long restores;

  /** Whether a state machine has accepted any transaction. */
  boolean hasDone;

  /** Whether it has accepted any message from L1. */
  boolean hasHandled;

  String lastMessageFailure = "none";

  /** Its latest other outcome of a transaction. */
  String lastFailure = "none";
}
