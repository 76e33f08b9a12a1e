package io.hotshot4j.examples.sequencer.verify;

/** Thrown when a document is not an API response that contains a proof. */
public final class DocumentException extends Exception {
  private static final long serialVersionUID = 1L;

  DocumentException(String message) {
    super(message);
  }
}
