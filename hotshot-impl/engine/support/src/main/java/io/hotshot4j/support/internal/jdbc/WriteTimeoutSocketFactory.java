package io.hotshot4j.support.internal.jdbc;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.sql.Driver;
import java.util.concurrent.Future;
import javax.net.SocketFactory;

/**
 * Creates sockets whose read timeout also applies to writes. Otherwise a payload that exceeds the
 * socket's buffers blocks its writer for as long as the server is frozen. The PostgreSQL driver
 * instantiates this class by name, and layers TLS on top of its sockets.
 */
public final class WriteTimeoutSocketFactory extends SocketFactory {
  /**
   * The size of the chunks in which data is written. The timeout applies to each chunk, so a slow
   * link is not mistaken for a dead one.
   */
  private static final int CHUNK_BYTES = 64 * 1024;

  /** Creates the factory. The driver calls this by reflection. */
  public WriteTimeoutSocketFactory() {}

  /**
   * Returns whether the driver can load this class by name. It cannot from an unrelated class
   * loader, such as an application server's.
   */
  static boolean areVisibleTo(Driver driver) {
    Class<?> own = WriteTimeoutSocketFactory.class;
    try {
      return own.getModule().isExported(own.getPackageName(), driver.getClass().getModule())
          && driver.getClass().getClassLoader().loadClass(own.getName()).equals(own);
    } catch (ClassNotFoundException _) {
      return false;
    }
  }

  @Override
  public Socket createSocket() {
    return new TimedSocket();
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    throw connected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    throw connected();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    throw connected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    throw connected();
  }

  /**
   * Returns the exception for a request for a connected socket. The driver makes none: it connects
   * its sockets itself, with a timeout.
   */
  private static SocketException connected() {
    return new SocketException("only unconnected sockets are supported");
  }

  private static final class TimedSocket extends Socket {
    private volatile boolean hasExpired;

    @Override
    public OutputStream getOutputStream() throws IOException {
      return new FilterOutputStream(super.getOutputStream()) {
        @Override
        public void write(int value) throws IOException {
          write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          for (int done = 0; done < length; done += CHUNK_BYTES) {
            writeInTime(out, bytes, offset + done, Math.min(CHUNK_BYTES, length - done));
          }
        }
      };
    }

    private void writeInTime(OutputStream out, byte[] bytes, int offset, int length)
        throws IOException {
      long millis = getSoTimeout() == 0 ? Integer.MAX_VALUE : getSoTimeout();
      Future<?> expiry = ConnectionWatchdog.after(millis, this::expire);
      try {
        out.write(bytes, offset, length);
      } catch (IOException e) {
        throw hasExpired ? new SocketTimeoutException("Write timed out") : e;
      } finally {
        expiry.cancel(false);
      }
    }

    private void expire() {
      hasExpired = true;
      try {
        close();
      } catch (IOException _) {
        // Ignores a failure to close the socket: the blocked write reports the timeout.
      }
    }
  }
}
