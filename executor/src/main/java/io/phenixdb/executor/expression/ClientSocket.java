package io.phenixdb.executor.expression;

import io.phenixdb.executor.value.codec.Network;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a session's client to the PostgreSQL port.
 *
 * @param tls null for a connection without encryption
 * @param offersTls whether the port accepts TLS
 */
public record ClientSocket(
    InetSocketAddress client, InetSocketAddress server, @Nullable Tls tls, boolean offersTls) {
  /**
   * What the handshake has agreed on.
   *
   * @param certificate the client's, or null
   */
  public record Tls(String protocol, String cipher, @Nullable X509Certificate certificate) {}

  /** An address as a value of the type INET. */
  public static byte[] inet(InetSocketAddress address) {
    byte[] bytes = address.getAddress().getAddress();
    int bits = bytes.length * Byte.SIZE;
    return Network.of(bits, new BigInteger(1, bytes), bits).encode();
  }
}
