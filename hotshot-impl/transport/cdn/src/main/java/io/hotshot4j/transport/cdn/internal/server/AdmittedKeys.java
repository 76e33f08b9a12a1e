package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ConnectionRefusal;
import io.hotshot4j.transport.cdn.internal.protocol.Nonces;
import io.hotshot4j.transport.netty.internal.LogBudget;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;

/**
 * Decides which keys may use the server: members, the keys that the operator lists, and those that
 * a connected member names. One member's word is enough, because it could pass on the chain and
 * submit for that key anyway.
 *
 * <p>Threads: guarded by the lock of {@code SharedServerState}.
 */
final class AdmittedKeys {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(AdmittedKeys.class);
  private static final int MAX_LOGGED = 1_024;

  private final Predicate<PublicKey> listed;
  private final GenesisAndStartRules bootstrap;
  private final EpochChainSelector chains;
  private final Collection<ClientSession> sessions;
  private final LogBudget lines;
  private final Hash salt = Nonces.next();

  /** The keys whose refusal is in the log, oldest first. A refused client keeps retrying. */
  private final SequencedSet<PublicKey> logged = new LinkedHashSet<>();

  /** Creates the check. {@code sessions} is a live view of the server's clients. */
  AdmittedKeys(
      Predicate<PublicKey> listed,
      GenesisAndStartRules bootstrap,
      EpochChainSelector chains,
      Collection<ClientSession> sessions,
      LogBudget lines) {
    this.listed = listed;
    this.bootstrap = bootstrap;
    this.chains = chains;
    this.sessions = sessions;
    this.lines = lines;
  }

  /** Returns keys in the form that {@link #name} takes. This needs no lock. */
  KeyDigests digests(List<PublicKey> keys) {
    return new KeyDigests(salt, keys);
  }

  /** Records the keys that a member names, and ignores those of any other client. */
  void name(ClientSession session, Epoch epoch, KeyDigests keys) {
    if (session.isMember()) {
      // Honest members name the same keys, so they share one set.
      session.name(
          epoch,
          sessions.stream()
              .map(ClientSession::named)
              .filter(keys::hasSameKeys)
              .findAny()
              .orElse(keys));
    }
  }

  /** Returns the refusal for a client whose key is not admitted. */
  Optional<ConnectionRefusal> objection(ClientSession session) {
    PublicKey key = session.registrant().key();
    EpochChainSummary chain = bootstrap.chain();
    if (chain == null || admits(chain, key)) {
      return Optional.empty();
    }
    String reason =
        chain.missingCheckpoint().isPresent()
            ? "no node has proved the server's checkpoint yet"
            : "it is not a member of epoch " + chain.epoch();
    String text =
        ("the key %s is not admitted, because %s. Ask the operator of the CDN server to list this"
                + " key as an observer, or the members to add it")
            .formatted(key, reason);
    // An older client cannot read the text of a reason that it does not know.
    boolean knowsReason = session.control().hasAdmission();
    return Optional.of(
        new ConnectionRefusal(knowsReason ? CloseReason.NOT_ADMITTED : CloseReason.BUSY, text));
  }

  private boolean admits(EpochChainSummary chain, PublicKey key) {
    if (chain.missingCheckpoint().isPresent()) {
      // The server knows only the founders, and the checkpoint says that those may have left.
      return isListed(key);
    }
    return chain.isMember(key)
        || isListed(key)
        || chains.mayFollowFor(key)
        || sessions.stream().anyMatch(member -> member.named().contains(key))
        || chain.wasMember(key) && !isKnownToMembers(chain.epoch());
  }

  /**
   * Returns whether members are connected that know an epoch, and none that lags. Until then, those
   * that have just left may be the only honest nodes with the proof that it has begun, or be needed
   * for it. One member's word is not enough to end their admission.
   */
  private boolean isKnownToMembers(Epoch epoch) {
    return sessions.stream().anyMatch(member -> member.hasNamedIn(epoch))
        && sessions.stream().noneMatch(member -> member.isMemberBehind(epoch));
  }

  private boolean isListed(PublicKey key) {
    try {
      return listed.test(key);
    } catch (RuntimeException e) {
      // Failure policy: the host's predicate admits nobody while it fails.
      if (lines.allowsLine()) {
        LOG.get().error("refusing {}, because the list of observers failed; fix that code", key, e);
      }
      return false;
    }
  }

  /** Logs a refusal, once for each key. */
  void logRefusal(ClientSession session) {
    PublicKey key = session.registrant().key();
    if (!logged.contains(key) && lines.allowsLine()) {
      logged.add(key);
      if (logged.size() > MAX_LOGGED) {
        logged.removeFirst();
      }
      LOG.get()
          .info(
              "refusing the key {} from {}, which is neither a member nor a listed observer",
              key,
              session.control().address());
    }
  }
}
