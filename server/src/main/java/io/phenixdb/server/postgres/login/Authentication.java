package io.phenixdb.server.postgres.login;

import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Login;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.storage.catalog.access.ScramVerifier;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/**
 * Finds out whether a client is the user that it says. Passwords use SCRAM-SHA-256. One that was
 * set by a release without SCRAM verifiers is requested in cleartext, but only from encrypted
 * connections and local clients.
 */
public final class Authentication {
  private static final String MECHANISM = "SCRAM-SHA-256";
  private static final int MAX_BYTES = 20_000;
  private static final int OK = 0;
  private static final int CLEAR_TEXT = 3;
  private static final int SASL = 10;
  private static final int SASL_CONTINUE = 11;
  private static final int SASL_FINAL = 12;

  private final Login login;
  private final SecureRandom random;

  /** Checks against the users of a database. */
  public Authentication(Login login, SecureRandom random) {
    this.login = login;
    this.random = random;
  }

  /**
   * Lets a client in, or refuses it.
   *
   * @throws DatabaseException as {@link Login#authenticate}
   */
  public Identity require(ClientLink link, String user, String database) throws IOException {
    Identity identity;
    if (login.needsPassword(user)) {
      ScramVerifier verifier = login.scram(user, database);
      identity =
          verifier == null
              ? login.authenticate(user, clearText(link, user), database)
              : requireProof(link, user, database, verifier);
    } else {
      identity = login.authenticate(user, "", database);
    }
    request(link, OK, new byte[0]);
    return identity;
  }

  private static void request(ClientLink link, int code, byte[] data) {
    link.output().begin('R').int32(code).bytes(data, 0, data.length).end();
  }

  private static ClientMessage answer(ClientLink link) throws IOException {
    link.output().flush();
    ClientMessage answer = link.input().next(MAX_BYTES);
    if (answer == null) {
      throw new DatabaseException(
          SqlState.CONNECTION_FAILURE, "the client has ended before it was let in");
    }
    if (answer.type() != 'p') {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION,
          "the client sends '" + answer.type() + "' where its password is asked for");
    }
    return answer;
  }

  private static String clearText(ClientLink link, String user) throws IOException {
    if (!link.secure() && !link.wire().getInetAddress().isLoopbackAddress()) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "the password of " + user + " cannot be sent in clear text: set sslmode=require");
    }
    request(link, CLEAR_TEXT, new byte[0]);
    return answer(link).string();
  }

  private Identity requireProof(
      ClientLink link, String user, String database, ScramVerifier verifier) throws IOException {
    request(link, SASL, (MECHANISM + "\0\0").getBytes(StandardCharsets.US_ASCII));
    ClientMessage first = answer(link);
    String mechanism = first.string();
    if (!mechanism.equals(MECHANISM)) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION, "there is " + MECHANISM + " alone, not " + mechanism);
    }
    ScramExchange exchange = new ScramExchange(verifier, first.text(first.int32()), random);
    request(link, SASL_CONTINUE, utf8(exchange.challenge()));
    ClientMessage last = answer(link);
    String answer = last.text(last.remaining());
    Identity identity =
        login.authenticateProof(user, database, candidate -> exchange.accepts(answer, candidate));
    request(link, SASL_FINAL, utf8(exchange.signature()));
    return identity;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
