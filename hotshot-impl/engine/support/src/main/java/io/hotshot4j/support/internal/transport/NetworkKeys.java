package io.hotshot4j.support.internal.transport;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.transport.PeerId;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys that every transport admits without a list, as a node has reported them to it.
 *
 * @param epoch the latest epoch
 * @param current the members of that epoch
 * @param named the keys of a pending change or a sealed stake table
 * @param former the former members that may still have data to hand over
 * @param isFormerReported whether the node has reported {@code former}. Until then it has every key
 *     that has left, so that a wrapper that drops the report cuts off no leaver.
 * @param denied the keys that the operator has denied, even if they are members
 */
public record NetworkKeys(
    Epoch epoch,
    Set<PeerId> current,
    Set<PeerId> named,
    Set<PeerId> former,
    boolean isFormerReported,
    Set<PeerId> denied) {
  /** The keys of a node that does not know its genesis yet. */
  public static final NetworkKeys NONE =
      new NetworkKeys(Epoch.FIRST, Set.of(), Set.of(), Set.of(), false, Set.of());

  /** Returns a copy with these members, in the same epoch. */
  public NetworkKeys with(Committee committee) {
    return new NetworkKeys(epoch, peers(committee), named, former, isFormerReported, denied);
  }

  /** Returns the keys of the next epoch. */
  public NetworkKeys followedBy(Committee next) {
    Set<PeerId> members = peers(next);
    Set<PeerId> left =
        isFormerReported
            ? former
            : Stream.concat(former.stream(), current.stream())
                .filter(key -> !members.contains(key))
                .collect(Collectors.toUnmodifiableSet());
    return new NetworkKeys(epoch.next(), members, named, left, isFormerReported, denied);
  }

  /** Returns a copy with these named keys. */
  public NetworkKeys naming(Set<PeerId> keys) {
    return new NetworkKeys(epoch, current, Set.copyOf(keys), former, isFormerReported, denied);
  }

  /** Returns a copy with these former members. */
  public NetworkKeys keeping(Set<PeerId> keys) {
    return new NetworkKeys(epoch, current, named, Set.copyOf(keys), true, denied);
  }

  /** Returns a copy with these denied keys. */
  public NetworkKeys denying(Set<PeerId> keys) {
    return new NetworkKeys(epoch, current, named, former, isFormerReported, Set.copyOf(keys));
  }

  /** Returns whether a key is a current or an upcoming member's, and is not denied. */
  public boolean isMemberOrNamed(PeerId key) {
    return (current.contains(key) || named.contains(key)) && !denied.contains(key);
  }

  /** Returns whether a key may connect even to a network that admits no observers. */
  public boolean admits(PeerId key) {
    return isMemberOrNamed(key) || former.contains(key) && !denied.contains(key);
  }

  private static Set<PeerId> peers(Committee committee) {
    return committee.members().stream()
        .map(member -> member.key().toPeerId())
        .collect(Collectors.toUnmodifiableSet());
  }
}
