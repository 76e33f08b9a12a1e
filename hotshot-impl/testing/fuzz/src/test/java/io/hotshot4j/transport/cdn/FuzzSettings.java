package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.cdn.internal.client.ClientSettings;
import io.hotshot4j.transport.cdn.internal.server.ServerAccess;
import io.hotshot4j.transport.cdn.internal.server.ServerSettings;
import java.util.Optional;
import java.util.function.Predicate;

/** Gives the fuzz targets of the internal packages the settings that public options map to. */
public final class FuzzSettings {
  private FuzzSettings() {}

  public static ClientSettings of(CdnClientOptions options) {
    return options.settings();
  }

  public static ServerSettings of(CdnServerOptions options, Predicate<PublicKey> observers) {
    return options.settings(new ServerAccess(Optional.empty(), false, observers));
  }
}
