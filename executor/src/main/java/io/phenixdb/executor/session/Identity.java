package io.phenixdb.executor.session;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.catalog.access.TokenLimits;
import org.jspecify.annotations.Nullable;

/**
 * An identity that {@link Login} has authenticated. {@link Database#connect(Identity)} opens a
 * session for it.
 *
 * @param user empty for none
 * @param token null after a login without a token
 * @param trusted whether it needed no login. If the user is no role, it is a superuser until
 *     authentication is turned on.
 */
public record Identity(String user, @Nullable Token token, boolean trusted) {
  /** An identity that has only the privileges of its role. */
  public Identity(String user, @Nullable Token token) {
    this(user, token, false);
  }

  /**
   * The token of a login.
   *
   * @param name its name in the catalog; empty for that of an identity provider
   * @param publicKey tells it from a later token of the same name
   * @param expiresMillis in milliseconds since 1970
   */
  public record Token(String name, String publicKey, long expiresMillis, TokenLimits limits) {}

  /** A user with all privileges of its role. */
  public static Identity of(String user) {
    return new Identity(user, null);
  }

  /** The holder of a token. */
  public static Identity of(TokenDefinition token) {
    return new Identity(
        token.role(),
        new Token(token.name(), token.publicKey(), token.expiresMillis(), token.limits()));
  }

  /** What its token withholds from its role. */
  public TokenLimits limits() {
    return token == null ? TokenLimits.NONE : token.limits();
  }

  /** Why its token is no longer valid, or null while it is. O(tokens). */
  public @Nullable String lapse(AccessControl access, long nowMillis) {
    if (token == null) {
      return null;
    }
    if (nowMillis >= token.expiresMillis()) {
      return "the token has expired";
    }
    boolean known =
        token.name().isEmpty()
            ? access.role(user) != null
            : access.token(token.name()) instanceof TokenDefinition stored
                && stored.publicKey().equals(token.publicKey());
    return known ? null : "the token was revoked";
  }
}
