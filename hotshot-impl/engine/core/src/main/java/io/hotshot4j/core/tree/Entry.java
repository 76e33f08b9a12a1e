package io.hotshot4j.core.tree;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import java.util.Optional;

/** An undecided block and its state. */
public final class Entry {
  /** The result of validation by the application. */
  public enum Verdict {
    /** Validation has not been requested. */
    UNKNOWN,
    /** Validation is in progress. */
    PENDING,
    /** The block is valid. */
    ACCEPTED,
    /** The block is invalid. */
    REJECTED
  }

  private final Block block;
  private final QuorumCertificate justify;
  private Optional<QuorumCertificate> certificate = Optional.empty();
  private Verdict verdict;
  private boolean clockChecked;
  private boolean payloadHeld;
  private boolean stored;

  Entry(Block block, QuorumCertificate justify) {
    this.block = block;
    this.justify = justify;
    // A closing block, an empty one that only makes an epoch's last block final, starts as
    // accepted. The application never validates it; the voter checks its place in the chain.
    this.verdict = block.header().isClosing() ? Verdict.ACCEPTED : Verdict.UNKNOWN;
  }

  /** Returns the leaf and header. */
  public Block block() {
    return block;
  }

  /** Returns the leaf's commitment. */
  public Hash commitment() {
    return block.commitment();
  }

  /** Returns the parent's certificate. */
  public QuorumCertificate justify() {
    return justify;
  }

  /** Returns this block's certificate, if known. */
  public Optional<QuorumCertificate> certificate() {
    return certificate;
  }

  /** Returns whether the payload or share is held and was passed to the log with the block. */
  public boolean payloadHeld() {
    return payloadHeld;
  }

  /** Returns whether the block was passed to the log, with or without its payload. */
  public boolean isStored() {
    return stored;
  }

  /** Records that the block was passed to the log. */
  public void stored() {
    stored = true;
  }

  /** Returns the result of validation. */
  public Verdict verdict() {
    return verdict;
  }

  /** Records that validation was requested. */
  public void asked(boolean withClock) {
    verdict = Verdict.PENDING;
    clockChecked = withClock;
  }

  /** Records the result of validation. */
  public void judged(boolean accepted) {
    verdict = accepted ? Verdict.ACCEPTED : Verdict.REJECTED;
  }

  /**
   * Clears a rejection if the validation compared the block's timestamp with the local clock, which
   * may be wrong. Called once the block is certified, so that it is validated again.
   */
  public void forgetClock() {
    if (verdict == Verdict.REJECTED && clockChecked) {
      verdict = Verdict.UNKNOWN;
    }
  }

  /** Records the block's certificate, and returns whether it is the first. */
  boolean certify(QuorumCertificate qc) {
    boolean news = certificate.isEmpty();
    if (news) {
      certificate = Optional.of(qc);
    }
    return news;
  }

  /** Records that the payload, or this node's share of it, is held. */
  public void holdPayload() {
    payloadHeld = true;
  }

  /** Records the loss of the payload, which also invalidates any result of validation. */
  void losePayload() {
    payloadHeld = false;
    verdict = Verdict.UNKNOWN;
  }

  @Override
  public String toString() {
    return block.toString();
  }
}
