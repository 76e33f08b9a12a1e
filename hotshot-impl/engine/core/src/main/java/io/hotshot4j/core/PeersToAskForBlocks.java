package io.hotshot4j.core;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.pacemaker.Presence;
import io.hotshot4j.transport.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The nodes that a replica asks for decided blocks. These are the members of its epoch. Once that
 * epoch has ended they may all have left, so the members of the latest known epoch are added after
 * them.
 */
final class PeersToAskForBlocks {
  private final ReplicaState state;
  private final Presence presence;
  private final ResponseTimeEstimator answers;
  private Committee all;

  /**
   * The committee of the latest known epoch. Its stakes weight the peers' claims about which blocks
   * are decided or pruned.
   */
  private Committee trusted;

  private long oneHonest;

  // The suppliers that are not members of the replica's epoch.
  private List<PeerId> later = List.of();
  private final Set<PeerId> laterPresent = new TreeSet<>();

  PeersToAskForBlocks(ReplicaState state, Presence presence) {
    this.state = state;
    this.presence = presence;
    this.all = state.committee;
    this.trusted = state.committee;
    this.oneHonest = state.config.rules().thresholds().oneHonest();
    this.answers = new ResponseTimeEstimator(this::stake, this::oneHonest);
  }

  /** Adds the members of the latest epoch, in place of those added before. */
  void extend(Committee latest, Collection<PeerId> present) {
    trusted = latest;
    oneHonest = latest.oneHonest();
    // Stakes are halved so that the total cannot overflow when each former member is added with a
    // stake of 1.
    List<Member> members =
        Stream.concat(state.committee.members().stream(), latest.members().stream())
            .map(Member::key)
            .distinct()
            .limit(Committee.MAX_MEMBERS)
            .map(key -> new Member(key, Math.max(1, stake(key) / 2)))
            .toList();
    all = Committee.of(members);
    later =
        members.stream().skip(state.committee.size()).map(each -> each.key().toPeerId()).toList();
    laterPresent.clear();
    present.forEach(peer -> onPeer(peer, true));
  }

  /**
   * Returns the peers that can be asked for blocks, with the stakes that determine how often each
   * is asked.
   */
  Committee committee() {
    return all;
  }

  int size() {
    return all.size();
  }

  /** Returns the suppliers that are not members of the replica's epoch. */
  List<PeerId> later() {
    return later;
  }

  PeerId peer(int index) {
    int own = state.committee.size();
    return index < own ? state.peer(index) : later.get(index - own);
  }

  /** Returns the index of a supplier, or -1 for any other peer. */
  int indexOf(PeerId peer) {
    int index = later.indexOf(peer);
    return index < 0 ? state.indexOf(peer) : state.committee.size() + index;
  }

  /** Sends a request for a block, a share or a range. */
  void ask(PeerId peer, Message request) {
    answers.onRequest(peer, request, state.now);
    state.send(Recipients.only(peer), request);
  }

  /** Returns the measured response times of the suppliers. */
  ResponseTimeEstimator answers() {
    return answers;
  }

  void onPeer(PeerId peer, boolean present) {
    answers.forget(peer);
    if (present && later.contains(peer)) {
      laterPresent.add(peer);
    } else {
      laterPresent.remove(peer);
    }
  }

  boolean isPresent(int index) {
    return index < state.committee.size()
        ? presence.isPresent(index)
        : laterPresent.contains(peer(index));
  }

  /**
   * Returns a peer's stake in the latest known committee, or 0 if it has left. The stake weights
   * its claims about which blocks are decided or pruned.
   */
  long stake(int index) {
    return stake(all.member(index).key());
  }

  private long stake(PeerId peer) {
    int index = indexOf(peer);
    return index < 0 ? 0 : stake(index);
  }

  private long stake(PublicKey key) {
    OptionalInt index = trusted.indexOf(key);
    return index.isPresent() ? trusted.member(index.getAsInt()).stake() : 0;
  }

  /** Returns the minimum combined stake of suppliers that must include an honest one. */
  long oneHonest() {
    return oneHonest;
  }
}
