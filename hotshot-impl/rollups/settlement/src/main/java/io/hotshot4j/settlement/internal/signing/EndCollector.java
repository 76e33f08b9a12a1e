package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.settlement.internal.signing.Message.Fetch;
import io.hotshot4j.settlement.internal.signing.Message.FetchState;
import io.hotshot4j.settlement.internal.signing.Message.Lacking;
import io.hotshot4j.settlement.internal.signing.Message.Poll;
import io.hotshot4j.settlement.internal.signing.Message.Pruned;
import io.hotshot4j.settlement.internal.signing.Message.Receipt;
import io.hotshot4j.settlement.internal.signing.Message.Sign;
import io.hotshot4j.settlement.internal.signing.Message.Signatures;
import io.hotshot4j.settlement.internal.signing.Message.Signed;
import io.hotshot4j.settlement.internal.signing.Message.SignedState;
import io.hotshot4j.settlement.internal.signing.Message.WrongKey;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects and stores each committee's signatures on the last block of its epoch (its
 * <em>end</em>), which the light client on L1 needs; see doc/spec/proofs.md#finalized-states. It
 * signs the ends of its own epochs, fetches the certificates that it lacks, and counts the current
 * members that have stored them. It has no thread and no clock: one thread calls {@link #tick}
 * regularly, and any thread may call the other methods.
 */
final class EndCollector {
  private static final Logger LOG = LoggerFactory.getLogger(EndCollector.class);

  /**
   * The longest pause between repeated requests to peers, in calls of {@link #tick}. The pause
   * starts at 1 and doubles.
   */
  static final int MAX_DELAY = 32;

  private static final int ENDS_PER_ROUND = 8;

  /**
   * For how many calls of {@link #tick} (10 minutes) after an epoch ends the signatures on its last
   * block are still expected.
   */
  private static final int COLLECTING_TICKS = 2_400;

  /**
   * The most bytes to send to all non-members together per call of {@link #tick}. The consensus
   * engine's rate limit does not cover these answers.
   */
  private static final int NON_MEMBER_BYTES_PER_TICK = 32 << 10;

  /**
   * The state at an epoch's last block, the verified signatures that this node has on it, and
   * whether they are a quorum.
   */
  record End(FinalizedState state, List<EthereumSignature> verified, boolean isComplete) {
    EndSignatures encoded() {
      return new EndSignatures(
          state, verified.stream().map(EthereumSignature::encoded).toList(), isComplete);
    }
  }

  /**
   * The certificate for an epoch's last block while it is incomplete or not durable yet, with this
   * node's own signature if it has signed.
   */
  private record Open(StateCertificate certificate, Optional<EthereumSignature> own) {}

  /**
   * A snapshot for other threads, taken while {@code epoch} was the latest: why a departing member
   * must keep running, and whether signatures are being collected.
   */
  private record Status(Epoch epoch, Optional<String> obstacle, boolean isCollecting) {}

  private final Hash genesis;
  private final EpochHistory epochs;
  private final OwnChain chain;
  private final EthereumKey key;
  private final SignatureFile file;
  private final PeerMessageQueue inbox;
  private final Peers peers;
  private final Random random;
  private final Vouchers vouchers;
  private final Map<Epoch, End> published = new ConcurrentHashMap<>();
  private volatile Status status = new Status(Epoch.FIRST, Optional.empty(), false);

  /**
   * The ended epochs whose last block needs a quorum's signatures for L1, or may need them, and has
   * no complete certificate on disk.
   */
  private final NavigableSet<Epoch> lacking = new TreeSet<>();

  /**
   * The epochs in {@code lacking} whose last state is known, with the signatures collected so far.
   */
  private final NavigableMap<Epoch, Open> open = new TreeMap<>();

  /**
   * The epochs for whose last block the roots in the {@link SignatureFile} have already been tried.
   */
  private final Set<Epoch> tried = new HashSet<>();

  private final NavigableSet<Epoch> stored = new TreeSet<>();
  private Epoch current = Epoch.FIRST;
  private Optional<Receipts> receipts = Optional.empty();
  private long ticksInEpoch;
  private int delay;
  private int ticksLeft;

  /**
   * The bytes that may still be sent to non-members in this call of {@link #tick}. A long answer
   * makes it negative for several calls.
   */
  private int allowance;

  /** The members of the current and the previous epoch, which are answered without a rate limit. */
  private Set<PeerId> served = Set.of();

  EndCollector(
      OwnChain chain,
      EthereumKey key,
      SignatureFile file,
      PeerMessageQueue inbox,
      Peers peers,
      Random random) {
    this.genesis = chain.genesis();
    this.epochs = chain.epochs();
    this.chain = chain;
    this.key = key;
    this.file = file;
    this.inbox = inbox;
    this.peers = peers;
    this.random = random;
    this.vouchers = new Vouchers(chain);
    inbox.admit(membership(Epoch.FIRST).committee());
  }

  /** Returns the signatures that this node has on an epoch's last block, if it knows that state. */
  Optional<End> signatures(Epoch epoch) {
    return Optional.ofNullable(published.get(epoch));
  }

  /**
   * Returns why this node must keep running, or empty if it may stop: L1 contracts may still need
   * its signature on an epoch's last block, or the signatures that it stores.
   */
  Optional<String> obstacle() {
    Status last = status;
    return last.epoch().equals(epochs.latest().epoch())
        ? last.obstacle()
        : Optional.of("the signatures for contracts on the last epoch's end are being collected");
  }

  /**
   * Returns whether the previous epoch ended recently, and its last block still lacks a quorum's
   * signatures for L1.
   */
  boolean isCollecting() {
    Status last = status;
    return last.isCollecting() || !last.epoch().equals(epochs.latest().epoch());
  }

  /**
   * Handles the received messages, signs and stores what it can, and requests missing signatures. A
   * node that may not sign still collects, stores and serves.
   */
  void tick(List<PeerMessageQueue.Received> messages, boolean maySign) {
    followEpochs();
    List.copyOf(lacking).stream().filter(end -> !open.containsKey(end)).forEach(this::begin);
    allowance = Math.min(0, allowance) + NON_MEMBER_BYTES_PER_TICK;
    messages.forEach(this::handle);
    if (maySign) {
      open.replaceAll(this::signed);
      open.forEach(this::vouch);
    }
    if (file.save()) {
      List.copyOf(open.keySet()).forEach(this::finish);
    }
    receipts
        .filter(_ -> maySign)
        .ifPresent(
            all -> storedFrom().flatMap(from -> all.sign(key, from)).ifPresent(peers::broadcast));
    boolean isCollecting = ticksInEpoch++ < COLLECTING_TICKS && lackingLatest().isPresent();
    status = new Status(current, missingSignatures().or(this::missingReceipts), isCollecting);
    if (--ticksLeft <= 0) {
      ask();
      delay = Math.clamp(2 * delay, 1, MAX_DELAY);
      ticksLeft = delay;
    }
  }

  /**
   * Returns the members of the epochs whose last block lacks its certificate. Only the thread that
   * calls {@link #tick} may call this.
   */
  Set<PeerId> awaitedSigners() {
    return lacking.stream()
        .filter(end -> chain.committees().apply(end.next()).isPresent())
        .flatMap(end -> membership(end).committee().members().stream())
        .map(member -> member.key().toPeerId())
        .collect(Collectors.toSet());
  }

  private void followEpochs() {
    while (current.compareTo(epochs.latest().epoch()) < 0) {
      lacking.add(current);
      served =
          Stream.of(current, current.next())
              .flatMap(epoch -> membership(epoch).committee().members().stream())
              .map(member -> member.key().toPeerId())
              .collect(Collectors.toSet());
      current = current.next();
      ticksInEpoch = 0;
      inbox.admit(membership(current).committee());
      receipts = Optional.empty();
      hurry();
    }
    if (receipts.isEmpty() && !current.equals(Epoch.FIRST)) {
      Epoch end = new Epoch(current.value() - 1);
      receipts = chain.committees().apply(current).map(next -> new Receipts(genesis, end, next));
    }
  }

  private void hurry() {
    delay = 0;
    ticksLeft = 0;
  }

  /**
   * Starts collecting signatures on an epoch's last block, beginning with the stored ones, if the
   * root to sign is known from the chain or the signature file.
   */
  private void begin(Epoch end) {
    Optional<EthereumCommittee> signers = chain.committees().apply(end);
    if (!membership(end).supportsSettlement()
        || (signers.isPresent() && !signers.get().canSign())) {
      lacking.remove(end);
      return;
    }
    Optional<Hash> root = chain.roots().apply(membership(end.next()).root());
    if (root.isPresent()) {
      unsigned(end, root.get()).ifPresent(certificate -> open(end, certificate));
    } else if (signers.isPresent()
        && chain.committees().apply(end.next()).isPresent()
        && tried.add(end)) {
      for (Hash kept : List.copyOf(file.roots(end))) {
        adopt(end, kept, file.peek(end), this::isCredible);
        adopt(end, kept, state -> vouchers.isSignedBy(key.address(), state, file.peek(end)));
      }
    }
  }

  private Optional<StateCertificate> unsigned(Epoch end, Hash root) {
    return chain
        .committees()
        .apply(end.next())
        .map(next -> FinalizedState.at(membership(end.next()).root(), root, next.hash()))
        .flatMap(state ->
            chain.committees().apply(end).map(it -> new StateCertificate(genesis, state, it)));
  }

  /**
   * Accepts a root that this node has not computed for an epoch's last block, if the signatures on
   * it pass the test {@code enough}.
   */
  private void adopt(
      Epoch end,
      Hash root,
      List<EthereumSignature> signatures,
      Predicate<StateCertificate> enough) {
    if (!open.containsKey(end)) {
      unsigned(end, root)
          .filter(trial -> signatures.stream().anyMatch(it -> trial.add(it) && enough.test(trial)))
          .flatMap(_ -> unsigned(end, root))
          .ifPresent(certificate -> open(end, certificate));
    }
  }

  private void adopt(Epoch end, Hash root, Predicate<FinalizedState> isTrue) {
    if (!open.containsKey(end)) {
      unsigned(end, root).filter(it -> isTrue.test(it.state())).ifPresent(it -> open(end, it));
    }
  }

  /**
   * Returns whether enough members have signed a root for this node to adopt it: more than a third
   * of the stake, or this node itself. With an {@link OwnTree} it takes a quorum instead of a
   * third, because clients trust this node's signature, so former members' keys must not be able to
   * obtain it.
   */
  private boolean isCredible(StateCertificate certificate) {
    return (chain.tree().isPresent() ? certificate.isComplete() : certificate.hasHonestSigner())
        || certificate.isSignedBy(key.address());
  }

  private void open(Epoch end, StateCertificate certificate) {
    file.addRoot(end, certificate.state().blocks());
    file.take(end).forEach(certificate::add);
    open.put(end, new Open(certificate, Optional.empty()));
    add(end, certificate, List.of());
    hurry();
  }

  /**
   * Adds and broadcasts this node's signature on an epoch's last block, if it was a member in that
   * epoch and the certificate is incomplete. Returns the updated entry.
   */
  private Open signed(Epoch end, Open entry) {
    StateCertificate certificate = entry.certificate();
    if (entry.own().isPresent() || certificate.isComplete() || !mayHaveSeat(end)) {
      return entry;
    }
    EthereumSignature own = key.sign(certificate.state().signingHash(genesis));
    add(end, certificate, List.of(own));
    // Broadcast it now: if it completes the certificate here, no later round would send it.
    peers.broadcast(new Signatures(end, List.of(own)));
    return new Open(certificate, Optional.of(own));
  }

  /**
   * Signs an epoch's last block that lacks its certificate, even if this node was not a member
   * then; see {@link Vouchers}. It does so only with an {@link OwnTree}. The stored signature also
   * lets this node trust the root in its file once the block is pruned.
   */
  private void vouch(Epoch end, Open entry) {
    if (vouchers.lacksOwn(end) && !entry.certificate().isComplete()) {
      EthereumSignature own = key.sign(entry.certificate().state().signingHash(genesis));
      vouchers.setOwn(end, own);
      if (entry.own().isEmpty()) {
        file.add(end, own);
      }
    }
  }

  private boolean mayHaveSeat(Epoch end) {
    return chain.committees().apply(end).map(it -> it.stakeOf(key.address()) > 0).orElse(true);
  }

  /**
   * Adds signatures to a certificate and to the file. It stops at the first invalid one, which an
   * honest node never sends.
   */
  private void add(Epoch end, StateCertificate certificate, List<EthereumSignature> signatures) {
    Set<EthereumSignature> known = new HashSet<>(certificate.signatures());
    for (EthereumSignature signature : signatures) {
      if (certificate.isComplete()) {
        break;
      }
      if (known.add(signature)) {
        int before = certificate.signatures().size();
        if (!certificate.add(signature)) {
          break;
        }
        // A faulty member can make any number of valid signatures, so store only its first.
        if (certificate.signatures().size() > before) {
          file.add(end, signature);
        }
      }
    }
    published.put(
        end, new End(certificate.state(), certificate.signatures(), certificate.isComplete()));
  }

  private void finish(Epoch end) {
    if (Objects.requireNonNull(open.get(end)).certificate().isComplete()) {
      open.remove(end);
      vouchers.forget(end);
      lacking.remove(end);
      stored.add(end);
      hurry();
      if (end.next().equals(current)) {
        LOG.info("the signatures for contracts on the end of epoch {} are stored", end);
      }
    }
  }

  private void handle(PeerMessageQueue.Received received) {
    Message message = received.message();
    Epoch end = message.epoch();
    Optional<Receipts> forEnd = receipts.filter(all -> all.end().equals(end));
    switch (message) {
      case Fetch _ ->
          signatures(end)
              .ifPresent(it -> answer(received.from(), new Signatures(end, it.verified())));
      case FetchState _ ->
          signatures(end)
              .map(it ->
                  new SignedState(end, it.state().blocks(), vouchers.after(end, it.verified())))
              .ifPresent(it -> answer(received.from(), it));
      case Poll _ -> forEnd.flatMap(Receipts::own).ifPresent(own -> answer(received.from(), own));
      case Receipt receipt when received.isMember() -> forEnd.ifPresent(all -> all.add(receipt));
      case Signatures some when received.isMember() -> collect(end, some.signatures());
      case SignedState some
          when received.isMember()
              && lacking.contains(end)
              && some.signatures().size() <= membership(end).committee().size() -> {
        // Require a quorum unless this node can never compute the root. If a node that merely lags
        // signed a peer's root, less than a quorum could forge an end.
        Predicate<StateCertificate> enough =
            isOutOfReach(end) ? this::isCredible : StateCertificate::isComplete;
        adopt(end, some.root(), some.signatures(), enough);
        adopt(
            end, some.root(), state -> isOutOfReach(end) && vouchers.add(state, some.signatures()));
        collect(end, some.signatures());
      }
      case Signatures _,
          Receipt _,
          Sign _,
          Signed _,
          SignedState _,
          WrongKey _,
          Lacking _,
          Pruned _ -> {}
    }
  }

  private void collect(Epoch end, List<EthereumSignature> signatures) {
    Optional.ofNullable(open.get(end)).ifPresent(it -> add(end, it.certificate(), signatures));
  }

  private void answer(PeerId to, Message message) {
    if (served.contains(to)) {
      peers.send(to, message);
    } else if (allowance > 0) {
      allowance -= message.encoded().length();
      peers.send(to, message);
    }
  }

  /**
   * Requests missing signatures on epochs' last blocks, and missing {@link Receipt}s, from peers.
   * Half of the epochs requested at a time are the latest ones, which departing members wait for.
   * The other epochs and the peers are chosen at random, so that one without an answer blocks no
   * others.
   */
  private void ask() {
    List<Epoch> ends = new ArrayList<>(lacking.descendingSet());
    ends.removeIf(end -> chain.committees().apply(end.next()).isEmpty());
    Collections.shuffle(
        ends.subList(Math.min(ends.size(), ENDS_PER_ROUND / 2), ends.size()), random);
    for (Epoch end : ends.subList(0, Math.min(ends.size(), ENDS_PER_ROUND))) {
      Optional<Open> entry = Optional.ofNullable(open.get(end));
      entry.flatMap(Open::own).ifPresent(own -> peers.broadcast(new Signatures(end, List.of(own))));
      // Also ask former members: they may be the only ones with the certificate, and they keep
      // running until the current members have it.
      Stream.of(current, current, end, new Epoch(Math.max(1, current.value() - 1)))
          .map(this::anyMember)
          .distinct()
          .forEach(
              peer -> peers.send(peer, entry.isPresent() ? new Fetch(end) : new FetchState(end)));
    }
    if (missingReceipts().isPresent()) {
      receipts.ifPresent(all -> peers.broadcast(new Poll(all.end())));
    }
  }

  private PeerId anyMember(Epoch epoch) {
    List<Member> members = membership(epoch).committee().members();
    return members.get(random.nextInt(members.size())).key().toPeerId();
  }

  /**
   * Returns the first epoch with a stored certificate after the last epoch that lacks one. A
   * certificate that was lost for good thus does not keep the departing members of all later epochs
   * running.
   */
  private Optional<Epoch> storedFrom() {
    return storedFrom(current);
  }

  private Optional<Epoch> storedFrom(Epoch below) {
    Epoch gap = lacking.lower(below);
    return (gap == null ? stored : stored.tailSet(gap)).stream().findFirst();
  }

  private Optional<Epoch> lackingLatest() {
    return Optional.of(new Epoch(current.value() - 1)).filter(lacking::contains);
  }

  /**
   * Returns a message if an epoch's last block still lacks signatures for which this node must keep
   * running. The previous epoch counts on every node, and an earlier one only if this node may have
   * to sign it.
   */
  private Optional<String> missingSignatures() {
    for (Epoch end : lacking) {
      if ((mayHaveSeat(end) || end.next().equals(current))
          && (open.containsKey(end) || !isOutOfReach(end))) {
        return Optional.of(
            "contracts need the signatures on the end of epoch %s, but %s"
                .formatted(end, whyLacking(end)));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether this node can never compute the root to sign for an epoch's last block, because
   * it has pruned or skipped that block. A root that is in no header is lost with its block, and
   * peers of release 4 do not send it.
   */
  private boolean isOutOfReach(Epoch end) {
    Block last = membership(end.next()).root();
    long height = last.height().value();
    return chain.roots().apply(last).isEmpty()
        && height < chain.decidedHeight().getAsLong()
        && chain.blocks().apply(height).isEmpty();
  }

  private String whyLacking(Epoch end) {
    Open entry = open.get(end);
    if (entry == null) {
      return "this node does not know the members' addresses or the state at that end yet";
    }
    return entry.certificate().isComplete()
        ? "this node cannot store them"
        : "too few of its members have signed (" + entry.certificate().progress() + ")";
  }

  /**
   * Returns a message if too few current members have confirmed that they store the certificates
   * for past epochs' last blocks. They must have that of the previous epoch, even if this node
   * cannot get it.
   */
  private Optional<String> missingReceipts() {
    return lackingLatest()
        .map(end -> storedFrom(end).orElse(end))
        .or(this::storedFrom)
        .flatMap(from ->
            receipts
                .map(all -> all.missing(from))
                .orElse(Optional.of("their addresses are not known yet")))
        .map(missing ->
            "too few of the current members have stored the signatures that contracts need"
                + " ("
                + missing
                + ")");
  }

  private Membership membership(Epoch epoch) {
    return epochs.membership(epoch).orElseThrow();
  }
}
