package io.hotshot4j.api.types;

import org.jspecify.annotations.Nullable;

/**
 * A fixed-size entry in the chain. The certificate that justifies a leaf is sent with it but not
 * hashed, so nodes that hold certificates with different signers still have the same chain.
 */
public final class Leaf {
  /** The length of the encoding in bytes. */
  public static final int ENCODED_LENGTH = 3 * 8 + 2 * Hash.LENGTH;

  private static final String TAG = "hotshot4j/leaf";

  private final View view;
  private final Epoch epoch;
  private final BlockHeight height;
  private final Hash parent;
  private final Hash header;

  /**
   * This leaf's hash. It is computed on first use, because most leaves of a stored proof are only
   * passed on, and never need it.
   */
  private @Nullable Hash commitment;

  /** Creates a leaf from the commitments of its parent leaf and its header. */
  public Leaf(View view, Epoch epoch, BlockHeight height, Hash parent, Hash header) {
    this.view = view;
    this.epoch = epoch;
    this.height = height;
    this.parent = parent;
    this.header = header;
  }

  /** Returns the view in which this leaf was proposed. */
  public View view() {
    return view;
  }

  /** Returns the epoch of the leaf's view. */
  public Epoch epoch() {
    return epoch;
  }

  /** Returns the height, which is one above the parent's. */
  public BlockHeight height() {
    return height;
  }

  /** Returns the commitment of the parent leaf. */
  public Hash parent() {
    return parent;
  }

  /** Returns the commitment of the {@link BlockHeader}. */
  public Hash header() {
    return header;
  }

  /** Returns the SHA-256 hash of the tagged encoding, which identifies the leaf and its block. */
  public Hash commitment() {
    Hash known = commitment; // A race is harmless, since a hash is immutable.
    if (known == null) {
      known = write(CanonicalWriter.tagged(TAG, ENCODED_LENGTH)).sha256();
      commitment = known;
    }
    return known;
  }

  /** Returns whether this leaf has the other as its parent, the next height and a later view. */
  public boolean isChildOf(Leaf other) {
    return parent.equals(other.commitment())
        && height.value() == other.height.value() + 1
        && view.isAfter(other.view);
  }

  /** Writes the canonical encoding, {@link #ENCODED_LENGTH} bytes. */
  public CanonicalWriter write(CanonicalWriter writer) {
    return writer
        .i64(view.value())
        .i64(epoch.value())
        .i64(height.value())
        .hash(parent)
        .hash(header);
  }

  /** Reads a value written by {@link #write}. */
  public static Leaf read(CanonicalReader reader) throws DecodeException {
    return new Leaf(
        new View(reader.counter("view")),
        new Epoch(reader.counter("epoch")),
        new BlockHeight(reader.counter("height")),
        reader.hash(),
        reader.hash());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Leaf that && commitment().equals(that.commitment());
  }

  @Override
  public int hashCode() {
    return commitment().hashCode();
  }

  @Override
  public String toString() {
    return "leaf " + commitment().abbreviated() + " (view " + view + ", height " + height + ")";
  }
}
