package io.hotshot4j.crypto;

import io.hotshot4j.api.types.Bytes;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;
import org.jspecify.annotations.Nullable;

/**
 * Verifies signatures by one valid key, each anew. Whoever signs often gets a {@link KeyTable};
 * what that does not accept BouncyCastle judges, so the table makes it fast and decides nothing.
 * Any thread.
 */
final class KeyCheck implements BiPredicate<Bytes, Bytes> {
  /** Making a table takes as long as it saves with so many signatures. */
  static final int TABLE_AFTER = 8;

  private final Bytes key;
  private final PublicPoint point;
  private final BooleanSupplier hasRoom;
  private final AtomicInteger valid = new AtomicInteger();
  private volatile @Nullable KeyTable table;

  /**
   * Of a key and the point that it stands for.
   *
   * @param hasRoom asked once, whether a table may be made
   */
  KeyCheck(Bytes key, PublicPoint point, BooleanSupplier hasRoom) {
    this.key = key;
    this.point = point;
    this.hasRoom = hasRoom;
  }

  /** A message, and a signature of 64 bytes. */
  @Override
  public boolean test(Bytes message, Bytes signature) {
    KeyTable quick = table;
    if (quick != null && quick.accepts(message, signature)) {
      return true;
    }
    boolean isValid = verify(message, signature);
    // Only the key's holder makes valid ones, so nobody else can have tables made.
    if (isValid
        && quick == null
        && valid.incrementAndGet() == TABLE_AFTER
        && hasRoom.getAsBoolean()) {
      table = new KeyTable(key);
    }
    return isValid;
  }

  private boolean verify(Bytes message, Bytes signature) {
    return Ed25519.verify(
        signature.toByteArray(), 0, point, message.toByteArray(), 0, message.length());
  }
}
