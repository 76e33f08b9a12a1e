package io.hotshot4j.explore;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The step of one honest node on either side of a boundary: asks a real replica, as {@link
 * LocalStep} does. The node restarts before every step, so its record passes through {@code
 * SafetyGuard.enter} and {@code Recovered.in} each time, and its first statement in the second
 * epoch replaces it.
 *
 * <p>An epoch is named by its root: {@link Leaves#GENESIS} for the first.
 */
final class BoundaryStep {
  /** No leaf. */
  static final int NONE = -1;

  private static final long ENTER = Act.of(Act.CRASH, 0, 0, 0, 0, 0, 0);

  /**
   * The conclusions from the certificate of a leaf.
   *
   * @param decided the highest leaf that a replica or light client decides, or {@link #NONE}
   * @param root the leaf on which the second epoch may begin, or {@link #NONE}
   */
  record Outcome(int decided, int root) {}

  private record Question(int node, long record, int root, int epoch, int requester) {}

  private final Bounds bounds;
  private final Change change;
  private final Evidence first;
  private final Leaves leaves;
  private final Map<Integer, Evidence> epochs = new HashMap<>();
  private final Map<Integer, EpochEnd> ends = new HashMap<>();
  private final Map<Integer, Outcome> outcomes = new HashMap<>();
  private final Map<Question, Optional<Report>> reports = new HashMap<>();
  private final Map<List<Question>, Long> rejoins = new HashMap<>();
  private final Memo memo = new Memo();
  private final List<String> complaints = new ArrayList<>();

  BoundaryStep(Bounds bounds, Evidence first) {
    this.bounds = bounds;
    change = bounds.change().orElseThrow();
    this.first = first;
    leaves = first.leaves;
    epochs.put(Leaves.GENESIS, first);
  }

  int asked() {
    return memo.size() + outcomes.size() + reports.size() + rejoins.size();
  }

  List<String> complaints() {
    return complaints;
  }

  Evidence epoch(int root) {
    return epochs.computeIfAbsent(root, first::next);
  }

  /** Returns the verified end that a replica has produced for this root. */
  EpochEnd end(int root) {
    return Objects.requireNonNull(ends.get(root));
  }

  /** Returns the record after a statement, or {@link LocalStep#REFUSED}. */
  long after(int node, long bits, int root, long act) {
    long key = NodeBits.record(bits) | (long) node << NodeBits.RECORD_BITS;
    return memo.answer(key, root, act, () -> ask(node, bits, root, act));
  }

  private long ask(int node, long bits, int root, long act) {
    Evidence epoch = epoch(Act.epoch(act) == 1 ? Leaves.GENESIS : root);
    // Unless the act needs them, the adversary withholds the blocks that show the end.
    int known = Act.needs(act, leaves, epoch.root);
    try {
      Conversation conversation = start(epoch, node, record(bits, root), known);
      conversation.bringTo(act);
      return conversation.recordAfter(act).map(this::packed).orElse(LocalStep.REFUSED);
    } catch (ForkException e) {
      stopped(e);
      return LocalStep.REFUSED;
    }
  }

  private void stopped(ForkException e) {
    if (first.mutant == Mutant.NONE) {
      complaints.add("a replica stops: " + e.getMessage());
    }
  }

  private Conversation start(Evidence epoch, int node, Optional<SafetyRecord> record, int known) {
    return new Conversation(
        epoch, Evidence.nodeKey(node), record, epoch.rules, stored(epoch, known), complaints);
  }

  /** The log of the second epoch still holds closing blocks of the first, whose views overlap. */
  private List<Recovered.Undecided> stored(Evidence epoch, int known) {
    List<Recovered.Undecided> stored = new ArrayList<>();
    if (epoch != first && leaves.view(epoch.root) < Change.MAX_VIEW) {
      int view = leaves.view(epoch.root) + 1;
      stored.addAll(first.stored(leaves.id(view, view, epoch.root, Leaves.CLOSING)));
    }
    stored.addAll(epoch.stored(known));
    BlockHeight decided = epoch.membership.root().height();
    stored.removeIf(each -> !each.block().height().isAfter(decided));
    return stored;
  }

  /** Returns the record with which the guard begins the second epoch, or that there is none. */
  long entered(long bits, int root) {
    return memo.answer(
        NodeBits.record(bits),
        root,
        ENTER,
        () -> {
          SafetyGuard guard = first.mutant.guard(record(bits, root), epoch(root).membership);
          return guard.hasRecord() ? packed(guard.record()) : NodeBits.NO_RECORD;
        });
  }

  /**
   * Returns the record of a node that hears two honest members of an epoch and the Byzantine one,
   * or {@link LocalStep#REFUSED}.
   */
  long rejoined(State state, int node, int root, int epoch, int one, int other) {
    List<Question> questions =
        List.of(
            new Question(node, NodeBits.record(state.member(node)), root, epoch, node),
            new Question(one, NodeBits.record(state.member(one)), root, epoch, node),
            new Question(other, NodeBits.record(state.member(other)), root, epoch, node));
    return rejoins.computeIfAbsent(questions, this::rejoin);
  }

  private long rejoin(List<Question> questions) {
    Question own = questions.getFirst();
    Conversation conversation = start(own);
    for (Question question : questions.subList(1, questions.size())) {
      reports
          .computeIfAbsent(question, this::report)
          .ifPresent(report -> conversation.deliver(Evidence.nodeKey(question.node()), report));
    }
    // The lowest report that does not claim an unstarted network; Recoveries explains why.
    Evidence epoch = epoch(own);
    SafetyRecord least =
        epoch == first ? epoch.initial().withVote(new View(1), Hash.ZERO) : epoch.initial();
    int seat = epoch.membership.committee().indexOf(Evidence.nodeKey(own.node())).orElse(-1);
    PublicKey liar = epoch.key(Evidence.BYZANTINE);
    conversation.deliver(
        liar, signed(epoch, liar, UnsignedReport.of(least, Hash.ZERO, seat, Evidence.BYZANTINE)));
    return conversation.recordAfterReports().map(this::packed).orElse(LocalStep.REFUSED);
  }

  private Optional<Report> report(Question question) {
    Conversation conversation = start(question);
    conversation.deliver(Evidence.nodeKey(question.requester()), new ReportRequest(Hash.ZERO));
    PublicKey key = Evidence.nodeKey(question.node());
    return conversation.statement().map(said -> signed(epoch(question), key, said.statement()));
  }

  private Conversation start(Question question) {
    Evidence epoch = epoch(question);
    Conversation conversation =
        start(epoch, question.node(), record(question.record(), question.root()), epoch.root);
    if (epoch == first && change.isMember(question.requester(), 2)) {
      conversation.name(Evidence.nodeKey(question.requester()));
    }
    return conversation;
  }

  private Evidence epoch(Question question) {
    return question.epoch() == 1 ? first : epoch(question.root());
  }

  private static Report signed(Evidence epoch, PublicKey key, Unsigned report) {
    return (Report)
        report.signed(KeyedHashes.sign(key, report.statement(epoch.membership.domain())));
  }

  /** Returns what a node that has a leaf and its ancestors concludes from its certificate. */
  Outcome outcome(int leaf, int root) {
    return outcomes.computeIfAbsent(
        leaf, _ -> observe(leaves.epoch(leaf) == 1 ? first : epoch(root), leaf));
  }

  private Outcome observe(Evidence epoch, int leaf) {
    Conversation observer = start(epoch, change.nodes(), Optional.of(epoch.initial()), leaf);
    try {
      observer.show(leaf);
    } catch (ForkException e) {
      stopped(e);
    }
    int decided = leaves.of(observer.decided().commitment());
    int parent = leaves.parent(leaf);
    if (parent != epoch.root && parent > decided && epoch.provesParent(leaf)) {
      decided = parent;
    }
    if (decided != epoch.root && leaves.kind(decided) == Leaves.CLOSING) {
      complaints.add("the closing block " + leaves.label(decided) + " is decided");
    }
    int end = observer.end().map(this::verified).orElse(NONE);
    return new Outcome(decided == epoch.root ? NONE : decided, root(leaf, decided, end));
  }

  private int verified(EpochEnd end) {
    new Epochs(first.genesis, first.crypto.quorums, end.next().protocolVersion())
        .add(end)
        .ifPresent(why -> complaints.add("a light client rejects the " + end + ": " + why));
    int root = leaves.of(end.block().commitment());
    ends.putIfAbsent(root, end);
    return root;
  }

  private int root(int certified, int decided, int end) {
    return switch (first.mutant) {
      case BEGINS_BEFORE_FINAL -> leaves.kind(certified) == Leaves.ENDING ? certified : NONE;
      case BEGINS_ON_THE_PROOF -> end == NONE ? NONE : certified;
      case CONTENT_ABOVE_THE_END ->
          leaves.pathTo(leaves.epoch(certified) == 1 ? decided : Leaves.GENESIS).stream()
              .filter(each -> leaves.kind(each) == Leaves.ENDING)
              .findFirst()
              .orElse(NONE);
      default -> end;
    };
  }

  /**
   * Returns the record that the bits stand for. A node that is in a view without the quorum
   * certificate of the view before gets that view's timeout certificate, which exists. A node that
   * has timed out counts as having voted too, so that its report is never a blank one.
   */
  Optional<SafetyRecord> record(long bits, int root) {
    if (NodeBits.epoch(bits) == 0) {
      return Optional.empty();
    }
    Evidence epoch = NodeBits.epoch(bits) == 1 ? first : epoch(root);
    int view = NodeBits.view(bits);
    SafetyRecord record =
        epoch
            .initial()
            .learning(epoch.qc(NodeBits.lock(bits)))
            .withFloor(new View(NodeBits.floor(bits)));
    if (leaves.view(NodeBits.lock(bits)) < view - 1) {
      record = record.learning(epoch.tc(view - 1, epoch.root));
    }
    if (NodeBits.rank(bits) >= NodeBits.voteRank(view)) {
      record = record.withVote(new View(view), Hash.ZERO);
    }
    if (NodeBits.oldTimeout(bits) > 0) {
      record = record.withTimeout(new View(NodeBits.oldTimeout(bits)));
    }
    boolean timedOut = NodeBits.rank(bits) == NodeBits.timeoutRank(view);
    return Optional.of(timedOut ? record.withTimeout(new View(view)) : record);
  }

  /**
   * Keeps of a record what the rules compare with the current view and later ones, and what C1
   * compares with the view of the lock and later ones.
   */
  long packed(SafetyRecord record) {
    View view = first.rules.restart().resume(record);
    if (record.lastVotedView().isAfter(view)) {
      complaints.add("a restart resumes below the last vote: " + record);
    }
    int number = (int) view.value();
    int rank = record.lastVotedView().equals(view) ? NodeBits.voteRank(number) : 0;
    View lowest =
        bounds.hasCommitVotes((int) record.epoch().value()) ? record.highQc().view() : view;
    boolean stillMatters = record.epoch().equals(Epoch.FIRST) || !lowest.isAfter(record.floor());
    long bits =
        NodeBits.of(
            (int) record.epoch().value(),
            number,
            record.lastTimeoutView().equals(view) ? NodeBits.timeoutRank(number) : rank,
            leaves.of(record.highQc().leaf()),
            stillMatters ? (int) record.floor().value() : 0);
    View timeout = record.lastTimeoutView();
    return view.isAfter(timeout) && !lowest.isAfter(timeout)
        ? NodeBits.withOldTimeout(bits, (int) timeout.value())
        : bits;
  }
}
