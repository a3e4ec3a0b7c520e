package io.phenixdb.server.postgres.login;

import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The first messages of a connection. Stateless. */
public final class Greeting {
  /** As much as PostgreSQL takes. */
  private static final int MAX_BYTES = 10_000;

  private static final int CANCEL = 80_877_102;
  private static final int TLS = 80_877_103;
  private static final int KERBEROS = 80_877_104;
  private static final int MAJOR_VERSION = 3;
  private static final int MAX_REQUESTS = 4;

  private final @Nullable TlsUpgrade tls;

  /** Greets clients of a server, which has TLS or null. */
  public Greeting(@Nullable TlsUpgrade tls) {
    this.tls = tls;
  }

  /** Whether a client may ask for TLS. */
  public boolean offersTls() {
    return tls != null;
  }

  /**
   * Reads what the client wants, agreeing on TLS before if it asks for it.
   *
   * @throws DatabaseException 08P01 for what is no greeting, 0A000 for another version of the
   *     protocol, 28000 for a client that leaves out TLS where it is needed
   */
  public Opening read(ClientLink first) throws IOException {
    ClientLink link = first;
    for (int requests = 0; requests < MAX_REQUESTS; requests++) {
      ClientMessage message = link.input().first(MAX_BYTES);
      if (message == null) {
        return new Opening.Nothing();
      }
      int code = message.int32();
      switch (code) {
        case CANCEL -> {
          return new Opening.Cancel(message.int32(), message.int32());
        }
        case TLS -> link = secured(link);
        case KERBEROS -> answer(link, 'N');
        default -> {
          return session(link, code, message);
        }
      }
    }
    throw new DatabaseException(
        SqlState.PROTOCOL_VIOLATION, "the client asks for encryption again and again");
  }

  private ClientLink secured(ClientLink link) throws IOException {
    if (tls == null || link.secure()) {
      answer(link, 'N');
      return link;
    }
    if (link.input().hasMore()) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION, "bytes came before TLS was agreed on, maybe of another");
    }
    answer(link, 'S');
    return tls.apply(link);
  }

  private static void answer(ClientLink link, char letter) {
    link.output().int8(letter).flush();
  }

  private Opening session(ClientLink link, int version, ClientMessage message) {
    if (version >> 16 != MAJOR_VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "this port speaks version 3 of PostgreSQL's protocol, not "
              + (version >> 16)
              + "."
              + (version & 0xffff));
    }
    if (tls != null && !link.secure()) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION, "this server speaks TLS alone: set sslmode=require");
    }
    Map<String, String> parameters = new LinkedHashMap<>();
    List<String> unknown = new ArrayList<>();
    for (String name = message.string(); !name.isEmpty(); name = message.string()) {
      String value = message.string();
      if (name.startsWith("_pq_.")) {
        unknown.add(name);
      } else {
        parameters.put(name, value);
      }
    }
    return new Opening.Session(link, parameters, version & 0xffff, unknown);
  }
}
