package io.raftwood.bench.load;

import io.raftwood.bench.client.TlsAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses {@code HOST:PORT}, with an optional {@code http://} or {@code https://}; an IPv6 address
 * in brackets.
 */
public final class EndpointConverter implements ITypeConverter<InetSocketAddress> {
  @Override
  public InetSocketAddress convert(String given) {
    boolean encrypted = given.startsWith("https://");
    String text = given.replaceFirst("^https?://", "").replaceFirst("/$", "");
    int colon = text.lastIndexOf(':');
    String port = text.substring(colon + 1);
    if (colon <= 0 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
      throw new TypeConversionException("'" + text + "' is not HOST:PORT");
    }
    String host = text.substring(0, colon);
    InetSocketAddress address =
        encrypted
            ? new TlsAddress(host, Integer.parseInt(port), Optional.empty())
            : new InetSocketAddress(host, Integer.parseInt(port));
    if (address.isUnresolved()) {
      throw new TypeConversionException("unknown host in '" + text + "'");
    }
    return address;
  }
}
