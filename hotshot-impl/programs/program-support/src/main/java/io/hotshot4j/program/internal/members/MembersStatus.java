package io.hotshot4j.program.internal.members;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeStatus;
import io.hotshot4j.node.members.Roster;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The JSON response of {@code members/status}: the current members and any pending membership
 * change. The OpenAPI description explains each field. It shows the state after the node's latest
 * applied block, which is the network's only if the node is {@linkplain Node#upToDate up to date}.
 *
 * @param limits null from a node of release 8, whose limits are those of the genesis
 */
public record MembersStatus(
    String genesis,
    long epoch,
    long firstHeight,
    int protocolVersion,
    boolean supported,
    @Nullable Limits limits,
    @Nullable String checkpoint,
    long timeMillis,
    List<Entry> members,
    long lastNumber,
    @Nullable String lastChange,
    @Nullable Held held,
    @Nullable Due due,
    Node node) {

  /**
   * A member's public key, stake and Ethereum field (its address and proof of ownership), as {@code
   * keygen --member} prints them.
   */
  public record Entry(String key, long stake, @Nullable String ethereum) {
    /** Returns an entry for each member of a {@link Roster}. */
    public static List<Entry> of(Roster roster) {
      return roster.seats().stream()
          .map(seat ->
              new Entry(
                  seat.key().toString(),
                  seat.member().stake(),
                  seat.ethereum().map(found -> "0x" + found.toHex()).orElse(null)))
          .toList();
    }
  }

  /** The limits of a block. */
  public record Limits(int maxBlockSize, int maxTransactions) {
    public static Limits of(BlockLimits limits) {
      return new Limits(limits.maxBlockBytes(), limits.maxTransactions());
    }

    public BlockLimits toBlockLimits() {
      return new BlockLimits(maxBlockSize, maxTransactions);
    }
  }

  /**
   * A membership change that was submitted to this node, and that decided blocks have not yet
   * carried in full.
   *
   * @param understood always true; the commands of release 8 read it
   * @param notUpgraded always empty; the commands of release 8 read it
   */
  public record Held(long number, String hash, boolean understood, List<String> notUpgraded) {
    private static Held of(Change change) {
      return new Held(change.number(), change.hash().toString(), true, List.of());
    }
  }

  /**
   * A change of members, limits or protocol version that waits for the members to be ready.
   *
   * @param limits null unless the change raises them
   * @param obstacle why this node is not ready
   */
  public record Due(
      @Nullable Long number,
      List<Entry> members,
      int protocolVersion,
      @Nullable Limits limits,
      @Nullable Long sinceMillis,
      @Nullable Long patienceEndsMillis,
      List<String> notReady,
      @Nullable String heldBack,
      @Nullable String obstacle) {
    /**
     * Returns the members that the change waits for. A member that is being removed counts only
     * while the ready current members lack a quorum.
     */
    public List<String> awaited(Committee current) {
      Set<String> missing = Set.copyOf(notReady);
      long ready =
          current.members().stream()
              .filter(member -> !missing.contains(member.key().toString()))
              .mapToLong(Member::stake)
              .sum();
      Set<String> next = members.stream().map(Entry::key).collect(Collectors.toSet());
      return ready < current.quorum()
          ? notReady
          : notReady.stream().filter(next::contains).toList();
    }
  }

  /**
   * The status of the node that sent the response.
   *
   * @param unreachable the keys of the current and next members that the node cannot reach
   */
  public record Node(
      String key,
      boolean member,
      boolean mayLeave,
      List<String> neededFor,
      boolean upToDate,
      @Nullable String staleReason,
      List<String> unreachable,
      @Nullable String keyProblem) {}

  /**
   * Returns the membership status of the running node whose key is {@code self}.
   *
   * @param keyProblem the description of an Ethereum key that does not match its member's entry, if
   *     one is known
   */
  public static MembersStatus of(
      PublicKey self, ChangeStatus state, EpochStatus engine, Optional<String> keyProblem) {
    Membership membership = state.membership();
    Block root = membership.root();
    return new MembersStatus(
        membership.domain().genesis().toString(),
        membership.epoch().value(),
        root.height().value() + 1,
        membership.protocolVersion(),
        engine.isSupported(),
        Limits.of(membership.limits()),
        root.header()
            .end()
            .map(_ -> new Checkpoint(root.height(), root.commitment()).toString())
            .orElse(null),
        state.time().toEpochMilli(),
        Entry.of(state.roster()),
        state.lastNumber(),
        state.lastChange().map(Hash::toString).orElse(null),
        state.held().map(Held::of).orElse(null),
        due(state, engine).orElse(null),
        node(self, state, engine, keyProblem));
  }

  private static Optional<Due> due(ChangeStatus state, EpochStatus engine) {
    Roster next = state.due().orElseGet(state::roster);
    BlockLimits limits = state.dueLimits().orElse(state.membership().limits());
    // The engine learns of a change a moment after the application.
    Optional<EpochStatus.Change> change =
        engine
            .change()
            .filter(_ -> engine.membership().equals(state.membership()))
            .filter(found ->
                found.committee().equals(next.committee()) && found.limits().equals(limits));
    if (state.due().isEmpty() && change.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Due(
            state.dueNumber().orElse(null),
            Entry.of(next),
            change
                .map(EpochStatus.Change::protocolVersion)
                .orElse(state.membership().protocolVersion()),
            state.dueLimits().map(Limits::of).orElse(null),
            change.map(found -> found.dueSince().toEpochMilli()).orElse(null),
            change
                .flatMap(EpochStatus.Change::patienceEnds)
                .map(Instant::toEpochMilli)
                .orElse(null),
            texts(change.map(EpochStatus.Change::missing).orElse(List.of())),
            change.flatMap(EpochStatus.Change::heldBack).orElse(null),
            change.flatMap(EpochStatus.Change::obstacle).orElse(null)));
  }

  private static Node node(
      PublicKey self, ChangeStatus state, EpochStatus engine, Optional<String> keyProblem) {
    boolean isMember = state.membership().committee().indexOf(self).isPresent();
    return new Node(
        self.toString(),
        isMember,
        engine.mayLeave(),
        engine.neededFor().stream().toList(),
        state.staleReason().isEmpty(),
        state.staleReason().orElse(null),
        texts(engine.unreachable()),
        keyProblem.orElse(null));
  }

  private static List<String> texts(List<PublicKey> keys) {
    return keys.stream().map(PublicKey::toString).toList();
  }
}
