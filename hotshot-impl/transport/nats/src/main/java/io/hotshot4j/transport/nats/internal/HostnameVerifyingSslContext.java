package io.hotshot4j.transport.nats.internal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A TLS context whose sockets check the server's name. jnats checks only the certificate chain, so
 * it would hand the credentials to any holder of a certificate from the same authority.
 */
final class HostnameVerifyingSslContext extends SSLContext {
  /** Creates a context that also passes each underlying socket to a listener. */
  HostnameVerifyingSslContext(SSLContext base, String name, Consumer<Socket> sockets) {
    super(new Spi(new Factory(base, name, sockets)), base.getProvider(), base.getProtocol());
  }

  private static UnsupportedOperationException unused() {
    return new UnsupportedOperationException("jnats only upgrades connected sockets");
  }

  private static final class Factory extends SSLSocketFactory {
    private final SSLSocketFactory base;
    private final String name;
    private final Consumer<Socket> sockets;

    Factory(SSLContext base, String name, Consumer<Socket> sockets) {
      this.base = base.getSocketFactory();
      this.name = name;
      this.sockets = sockets;
    }

    @Override
    public Socket createSocket(Socket plain, String address, int port, boolean autoClose)
        throws IOException {
      sockets.accept(plain);
      SSLSocket socket = (SSLSocket) base.createSocket(plain, name, port, autoClose);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      return socket;
    }

    @Override
    public Socket createSocket(String host, int port) {
      throw unused();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
      throw unused();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
      throw unused();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
      throw unused();
    }

    @Override
    public String[] getDefaultCipherSuites() {
      return base.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
      return base.getSupportedCipherSuites();
    }
  }

  private static final class Spi extends SSLContextSpi {
    private final Factory factory;

    Spi(Factory factory) {
      this.factory = factory;
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return factory;
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
      throw unused();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      throw unused();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      throw unused();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      throw unused();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      throw unused();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      throw unused();
    }
  }
}
