package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.transport.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The committee of any epoch with all its keys. Its members are named by letters. */
final class EpochFixture {
  /** The first epoch of the members a, b, c and d. */
  static final EpochFixture FIRST =
      new EpochFixture(Membership.of(Genesis.of(committee("abcd")).withProtocolVersion(1)));

  /** The same members in a network that starts with protocol version 2. */
  static final EpochFixture VERSION_2 = of(Genesis.of(committee("abcd")).withProtocolVersion(2));

  static final Duration VIEW_TIMEOUT = Duration.ofSeconds(30);

  private static final ToyCrypto CRYPTO = new ToyCrypto();

  final Membership membership;

  private EpochFixture(Membership membership) {
    this.membership = membership;
  }

  static EpochFixture of(Genesis genesis) {
    return new EpochFixture(Membership.of(genesis));
  }

  static PublicKey key(char name) {
    return new PublicKey(Bytes.ofUtf8("member-" + name));
  }

  static PeerId peer(char name) {
    return key(name).toPeerId();
  }

  static Set<PeerId> peers(String names) {
    return names.chars().mapToObj(name -> peer((char) name)).collect(Collectors.toSet());
  }

  static Committee committee(String names) {
    return Committee.ofEqualStake(names.chars().mapToObj(name -> key((char) name)).toList());
  }

  EpochFixture next(Block ending) {
    return new EpochFixture(membership.next(ending));
  }

  Block root() {
    return membership.root();
  }

  Block ordinary(Block parent, long view) {
    return child(parent, view, membership.genesis().header());
  }

  Block ending(Block parent, long view, String members) {
    return child(
        parent,
        view,
        membership
            .genesis()
            .header()
            .ending(NextEpoch.of(membership.protocolVersion(), committee(members))));
  }

  Block closing(Block parent, long view) {
    return child(parent, view, BlockHeader.closing());
  }

  Block child(Block parent, long view, BlockHeader header) {
    return Block.extending(parent.leaf(), new View(view), membership.epoch(), header);
  }

  /** The end that a closing block in the next view proves. */
  EpochEnd end(Block ending) {
    Block closing = closing(ending, ending.view().value() + 1);
    return new EpochEnd(ending, List.of(closing.leaf()), qc(closing));
  }

  /** The certificate of the members in seats 1, 2 and 3. */
  QuorumCertificate qc(Block block) {
    if (block.equals(root())) {
      return membership.rootCertificate();
    }
    Statement vote =
        Statement.vote(membership.domain(), membership.epoch(), block.view(), block.commitment());
    return new QuorumCertificate(
        block.commitment(),
        block.view(),
        membership.epoch(),
        SignerSet.of(1, 2, 3),
        proof(vote, 1, 2, 3));
  }

  /** The timeout certificate of the same members. */
  TimeoutCertificate tc(long view, QuorumCertificate highQc) {
    Statement timeout =
        Statement.timeout(membership.domain(), membership.epoch(), new View(view), highQc.view());
    return new TimeoutCertificate(
        new View(view),
        membership.epoch(),
        List.of(
            new TimeoutCertificate.Group(
                highQc.view(), SignerSet.of(1, 2, 3), proof(timeout, 1, 2, 3))),
        highQc);
  }

  CommitVote commitVote(int seat, Block block) {
    return new CommitVote(
        block.view(), membership.epoch(), block.commitment(), seat, sign(seat, commit(block)));
  }

  /** A proof of the second form, with the commit votes of the members in these seats. */
  CommitProof committed(Block block, int... seats) {
    return CommitProof.of(
        List.of(block.leaf()),
        new CommitCertificate(
            block.commitment(),
            block.view(),
            membership.epoch(),
            SignerSet.of(seats),
            proof(commit(block), seats)));
  }

  private Statement commit(Block block) {
    return Statement.commit(
        membership.domain(), membership.epoch(), block.view(), block.commitment());
  }

  private Bytes proof(Statement statement, int... seats) {
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    IntStream.of(seats).forEach(seat -> signatures.put(seat, sign(seat, statement)));
    return CRYPTO.assemble(membership.committee(), statement, signatures);
  }

  private Signature sign(int seat, Statement statement) {
    return ToyCrypto.sign(membership.committee().member(seat).key(), statement);
  }

  Proposal proposal(Block block, Block parent) {
    View view = block.view();
    Statement said =
        Statement.proposal(membership.domain(), membership.epoch(), view, block.commitment());
    Optional<TimeoutCertificate> tc =
        view.follows(parent.view())
            ? Optional.empty()
            : Optional.of(tc(view.value() - 1, qc(parent)));
    return new Proposal(view, block, qc(parent), tc, sign(membership.leader(view).index(), said));
  }

  /** These blocks, and a proof that the last one is final through this child. */
  RangeResponse range(Block child, Block... blocks) {
    Block last = blocks[blocks.length - 1];
    return range(new CommitProof(List.of(last.leaf()), child.leaf(), qc(child)), blocks);
  }

  RangeResponse range(CommitProof proof, Block... blocks) {
    return new RangeResponse(
        blocks[blocks.length - 1].height(),
        Arrays.stream(blocks).map(block -> new RangeResponse.Entry(block, Bytes.EMPTY)).toList(),
        Optional.of(proof));
  }

  /** What the member in a seat answers if it knows the certificate of this block. */
  Report report(int seat, int requester, Hash nonce, Block certified) {
    UnsignedReport report =
        UnsignedReport.of(
            SafetyRecord.initial(membership.rootCertificate()).learning(qc(certified)),
            nonce,
            requester,
            seat);
    return report.signed(sign(seat, report.statement(membership.domain())));
  }

  /** Verifies a message. As for a real application, no payload matches the header of zeros. */
  Verification check(char from, Message message) {
    return new MessageVerifier(
            membership,
            LeaderSchedule.of(membership),
            CRYPTO,
            new CertificateVerifier(membership, Thresholds.of(membership.committee()), CRYPTO),
            (header, _) -> !header.isClosing())
        .check(peer(from), message);
  }

  /** Starts a node that has signed nothing. */
  Node start(char name) {
    return new Node(name, new SafetyGuard(SafetyRecord.initial(membership.rootCertificate())));
  }

  /** Starts member a from stored state. */
  Node start(Recovered stored) {
    return new Node(replica(config('a', true).withCommitVotes(), stored));
  }

  ReplicaConfig config(char name, boolean signs) {
    return ReplicaConfig.of(
        membership, key(name), signs, Fixture.fastTiming().withViewTimeout(VIEW_TIMEOUT), CRYPTO);
  }

  Replica replica(ReplicaConfig config, Recovered stored) {
    return new Replica(config, stored);
  }

  Node startWithoutRecord(char name) {
    return new Node(
        name, SafetyGuard.withoutRecord(SafetyRecord.initial(membership.rootCertificate())));
  }

  /** A replica whose application accepts every block, and the effects that it has had. */
  final class Node {
    final Hash nonce = Fixture.hash("nonce");
    final Replica replica;
    final List<Effect> effects = new ArrayList<>();
    long now;

    private Node(char name, SafetyGuard guard) {
      replica =
          replica(
              config(name, guard.maySignIn(membership.epoch())).withCommitVotes(),
              new Recovered(guard.record(), root(), Optional.empty(), List.of(), Optional.empty())
                  .in(membership, guard, () -> nonce));
      step(new Input.Started());
    }

    Node(Replica replica) {
      this.replica = replica;
      step(new Input.Started());
    }

    void step(Input input) {
      execute(replica.step(now, input));
    }

    void execute(List<Effect> next) {
      effects.addAll(next);
      for (Effect effect : next) {
        if (effect instanceof Effect.Validate validate) {
          step(new Input.Validated(validate.block().commitment(), true));
        }
      }
    }

    void hear(char from, Message message) {
      step(
          new Input.Received(
              assertInstanceOf(Verification.Passed.class, check(from, message)).message()));
    }

    /** Hears the proposals of a chain that begins on the root. */
    void follow(Block... chain) {
      Block parent = root();
      for (Block block : chain) {
        hear('b', proposal(block, parent));
        parent = block;
      }
    }

    void hearCertificate(Block block) {
      hear('b', new Certificates(qc(block), Optional.empty()));
    }

    void hearCommitVotes(Block block, int... seats) {
      IntStream.of(seats).forEach(seat -> hear('b', commitVote(seat, block)));
    }

    /** The views in which it has cast commit votes, in order. */
    List<Long> committedViews() {
      return signed(Unsigned.class).stream()
          .filter(each -> each.statement(membership.domain()).type() == StatementType.COMMIT)
          .map(each -> each.view().value())
          .toList();
    }

    <T extends TraceEvent> List<T> traces(Class<T> kind) {
      return all(Effect.Trace.class).stream()
          .map(Effect.Trace::event)
          .filter(kind::isInstance)
          .map(kind::cast)
          .toList();
    }

    List<CommitProof> proofs() {
      return all(Effect.Decide.class).stream()
          .flatMap(decide -> decide.blocks().stream())
          .map(Effect.Decided::proof)
          .toList();
    }

    /** Learns the end from a peer, while exactly the members that it declares are reachable. */
    void learn(EpochEnd end) {
      Committee next = end.next().committee();
      Set<PeerId> present =
          next.members().stream()
              .map(member -> member.key().toPeerId())
              .collect(Collectors.toSet());
      execute(replica.step(now, new Input.EndReceived(end, next, present)));
    }

    /** Lets a view timeout pass. */
    void fire(TimerKind timer) {
      now += VIEW_TIMEOUT.toNanos();
      step(new Input.TimerFired(timer));
    }

    <T extends Effect> List<T> all(Class<T> kind) {
      return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    <T extends Unsigned> List<T> signed(Class<T> kind) {
      return all(Effect.Attest.class).stream()
          .map(Effect.Attest::statement)
          .filter(kind::isInstance)
          .map(kind::cast)
          .toList();
    }

    List<Recipients> recipients(Class<? extends Message> kind) {
      return all(Effect.Send.class).stream()
          .filter(send -> kind.isInstance(send.message()))
          .map(Effect.Send::to)
          .toList();
    }

    /** When a timer was last set to fire. */
    long deadline(TimerKind timer) {
      return all(Effect.SetTimer.class).stream()
          .filter(set -> set.timer() == timer)
          .reduce((_, later) -> later)
          .orElseThrow()
          .atNanos();
    }

    List<Block> decided() {
      return all(Effect.Decide.class).stream()
          .flatMap(decide -> decide.blocks().stream())
          .map(Effect.Decided::block)
          .toList();
    }
  }
}
