package io.hotshot4j.server.internal.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;

/**
 * An unbuffered stream that records whether a write has succeeded. Logback's own streams hide a
 * full disk or a closed pipe.
 */
final class CheckedStream extends FilterOutputStream {
  private final boolean isStandardError;
  private boolean hasSucceeded;

  /** Creates a stream to standard error, which it never closes. */
  CheckedStream() {
    super(new FileOutputStream(FileDescriptor.err));
    isStandardError = true;
  }

  /** Creates a stream that appends to a file. */
  CheckedStream(String file) throws IOException {
    super(new FileOutputStream(file, true));
    isStandardError = false;
  }

  @Override
  public void write(byte[] line, int offset, int length) {
    try {
      // Prefer System.err, which may be redirected. Its error flag never clears, so after a failure
      // write to the file descriptor directly.
      if (isStandardError && !System.err.checkError()) {
        System.err.write(line, offset, length);
      }
      if (!isStandardError || System.err.checkError()) {
        out.write(line, offset, length);
      }
      hasSucceeded = true;
    } catch (IOException _) {
      hasSucceeded = false;
    }
  }

  /** Returns whether the last write since the previous call has succeeded. */
  boolean takeSuccess() {
    boolean result = hasSucceeded;
    hasSucceeded = false;
    return result;
  }

  @Override
  public void close() throws IOException {
    if (!isStandardError) {
      super.close();
    }
  }
}
