package io.hotshot4j.l1.internal;

import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.l1.L1Client;
import io.hotshot4j.support.internal.l1.L1Fault;
import java.lang.invoke.MethodHandles;
import java.util.Optional;
import java.util.function.Supplier;

/** The operations of a follower whose types must not appear in its exported signatures. */
public interface FollowerAccess {
  /** The implementation, which is a field of {@link L1Follower}. */
  FollowerAccess INSTANCE = find();

  /** Returns a builder of a follower that gets its client at each start, and never closes it. */
  L1Follower.Builder builder(EthereumAddress inbox, Supplier<L1Client> client);

  /** Returns the problem of {@link L1Follower#status}, with its kind. */
  Optional<L1Fault> fault(L1Follower follower);

  private static FollowerAccess find() {
    try {
      return (FollowerAccess)
          MethodHandles.privateLookupIn(L1Follower.class, MethodHandles.lookup())
              .findStaticVarHandle(L1Follower.class, "ACCESS", FollowerAccess.class)
              .get();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("L1Follower has no field ACCESS", e);
    }
  }
}
