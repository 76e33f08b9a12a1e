package io.hotshot4j.server.internal.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.rolling.RollingFileAppender;
import io.hotshot4j.support.internal.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/** Writes to a log file that another program may move away. */
final class ReopeningAppender extends RollingFileAppender<ILoggingEvent> {
  private volatile boolean followsName;

  /** The file key, such as the inode, of the open log file, to detect that it has been moved. */
  private volatile Optional<Object> opened = Optional.empty();

  /**
   * Makes this appender check before each further line whether the log file has been moved, and if
   * so reopen the configured path.
   */
  void followName() {
    followsName = true;
  }

  /** Opens the file of the configured name. If that fails, the previous file stays in use. */
  synchronized void reopen() throws IOException {
    openFile(getFile());
  }

  @Override
  public void openFile(String name) throws IOException {
    Files.createDirectories(Path.of(name).resolveSibling(""));
    PrivateFiles.prepare(Path.of(name));
    super.openFile(name);
    setOutputStream(new CheckedStream(name));
    opened = named();
  }

  @Override
  protected void subAppend(ILoggingEvent event) {
    // There is no stream if a rotation has closed the old file and failed to open the new one.
    if (getOutputStream() == null || (followsName && !opened.equals(named()))) {
      try {
        reopen();
      } catch (IOException _) {
        // The line goes to the previous file, if there is one, and the next line tries again.
      }
    }
    super.subAppend(event);
  }

  private Optional<Object> named() {
    try {
      return Optional.ofNullable(
          Files.readAttributes(Path.of(getFile()), BasicFileAttributes.class).fileKey());
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
