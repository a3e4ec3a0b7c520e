package io.phenixdb.executor.session;

import io.phenixdb.executor.session.token.SignedTokens;
import io.phenixdb.parser.text.SecretMasking;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PasswordVerifier;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.ScramVerifier;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.catalog.access.TokenLimits;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may begin a session. Thread-safe.
 *
 * <p>A few attempts are checked at a time, since each takes memory and processor time; the next one
 * begins a moment after a failure. Unknown users, users without a password and wrong passwords get
 * the same error after the same time.
 */
public final class Login {
  private static final int CONCURRENT_CHECKS = 4;
  private static final long LONGEST_WAIT_SECONDS = 5;
  private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private static final ScopedValue<String> BEARER = ScopedValue.newInstance();

  private final Database main;
  private final LoginRule rule;
  private final Semaphore checks = new Semaphore(CONCURRENT_CHECKS, true);
  private final UnknownUsers nobody = new UnknownUsers(new SecureRandom());
  private volatile @Nullable IdentityProvider provider;

  /**
   * Logins of a database and its siblings.
   *
   * @param rule whose sessions begin without a user
   */
  public Login(Database main, LoginRule rule) {
    this.main = main;
    this.rule = rule;
  }

  /** Accepts the tokens of an identity provider. Called before the first client can log in. */
  public void trust(IdentityProvider trusted) {
    provider = trusted;
  }

  /** Serves an HTTP request, whose bearer token stands in for an empty password. */
  public static <T, X extends Throwable> T withHeader(
      @Nullable String authorization, ScopedValue.CallableOp<T, X> call) throws X {
    return ScopedValue.where(BEARER, credentials(authorization, "Bearer ")).call(call);
  }

  private static String credentials(@Nullable String authorization, String scheme) {
    return authorization != null && authorization.regionMatches(true, 0, scheme, 0, scheme.length())
        ? authorization.substring(scheme.length()).strip()
        : "";
  }

  /**
   * Authenticates by the value of an HTTP Authorization header, Basic or Bearer, or without one.
   */
  public Identity authenticateHeader(@Nullable String authorization, String database) {
    String bearer = credentials(authorization, "Bearer ");
    if (authorization == null || !bearer.isEmpty()) {
      return authenticate("", bearer, database);
    }
    String basic;
    try {
      basic =
          new String(
              Base64.getDecoder().decode(credentials(authorization, "Basic ")),
              StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      basic = "";
    }
    int colon = basic.indexOf(':');
    if (colon < 0) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "log in by HTTP Basic, with user and password, or with a Bearer token");
    }
    return authenticate(basic.substring(0, colon), basic.substring(colon + 1), database);
  }

  /** Authenticates for the main database. */
  public Identity authenticate(String user, String password) {
    return authenticate(user, password, "");
  }

  /**
   * Authenticates by a password or a token.
   *
   * @param user empty for none; a token names its role itself
   * @param database whose tokens count; empty for the main one
   * @throws DatabaseException 28000 without a user where one is needed, for a role that may not log
   *     in or an expired token; 28P01 for a wrong user, password or token; 53300 when too many
   *     logins are waiting
   */
  public Identity authenticate(String user, String password, String database) {
    String secret = password.isEmpty() ? BEARER.orElse("") : password;
    // In this order, a database without roles never loads the signature library.
    if (!roles().isOpen() && !isOpen() && SignedTokens.isJwt(secret)) {
      try {
        return mayLogIn(ofToken(user, secret, accessOf(database)));
      } catch (DatabaseException refused) {
        // A password may have the form of a token.
        if (SignedTokens.isOwn(secret) || user.isEmpty()) {
          throw refused;
        }
        return admit(() -> ofPassword(user, secret), () -> refused);
      }
    }
    return needsPassword(user)
        ? admit(() -> ofPassword(user, secret), () -> wrongPassword(user))
        : trusted(user);
  }

  /**
   * The identity of a user that needs no password; 28000 for a role that may not log in, and for an
   * unknown name once the database has users.
   */
  private Identity trusted(String user) {
    AccessControl roles = roles();
    if (roles.role(user) != null) {
      return mayLogIn(Identity.of(user));
    }
    if (!user.isEmpty() && roles.hasUsers() && !user.equals(roles.founder())) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "role \"%s\" does not exist; the superuser \"%s\" can create it"
              .formatted(SecretMasking.ofText(user), roles.founder()));
    }
    return new Identity(user, null, true);
  }

  /**
   * Whether sessions begin without a password. Users of an identity provider have none of their
   * own.
   */
  public boolean isOpen() {
    AccessControl roles = roles();
    return rule != LoginRule.NETWORK && !roles.needsLogin() && (provider == null || roles.isOpen());
  }

  private boolean isExpired(String user) {
    return roles().optionsOf(user).isExpired(main.clock().millis());
  }

  private @Nullable Identity ofPassword(String user, String password) {
    RoleDefinition role = roles().role(user);
    return PasswordVerifier.matches(password, role == null ? null : role.password())
            && !isExpired(user)
        ? Identity.of(user)
        : null;
  }

  private Identity ofToken(String user, String jwt, AccessControl access) {
    if (!SignedTokens.isOwn(jwt) && provider instanceof IdentityProvider trusted) {
      return ofClaims(user, trusted.verify(jwt));
    }
    TokenDefinition token = SignedTokens.verify(jwt, access);
    if (token == null || !(user.isEmpty() || user.equals(token.role()))) {
      throw new DatabaseException(
          SqlState.INVALID_PASSWORD,
          "the token is not valid for this user and database, or was revoked");
    }
    return Identity.of(token);
  }

  private Identity ofClaims(String user, IdentityProvider.Claims claims) {
    List<String> named =
        claims.roles().stream()
            .distinct()
            .filter(name -> roles().role(name) != null && (user.isEmpty() || user.equals(name)))
            .toList();
    if (named.size() != 1) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          named.isEmpty()
              ? "the token names no role that it could log in as"
              : "the token names the roles " + named + "; give one of them as the user");
    }
    TokenLimits limits = new TokenLimits(List.of(), List.of(), claims.settings(), 0);
    return new Identity(
        named.getFirst(), new Identity.Token("", "", claims.expiresMillis(), limits));
  }

  private AccessControl roles() {
    return main.engine().catalog().access();
  }

  /** A login does not tell whether a database exists. */
  private AccessControl accessOf(String database) {
    return !database.isEmpty() && main.databases().names().contains(database)
        ? main.sibling(database).engine().catalog().access()
        : roles();
  }

  /**
   * Whether a session of a user begins with a password.
   *
   * @param user empty for none
   * @throws DatabaseException 28000 without a user where one is needed
   */
  public boolean needsPassword(String user) {
    AccessControl roles = roles();
    if (roles.isOpen() && rule == LoginRule.NETWORK) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "the server listens to the network and its database has no user any more; make one on"
              + " the server's machine with CREATE USER");
    }
    if (isOpen() || (user.isEmpty() && rule == LoginRule.EMBEDDED)) {
      return false;
    }
    if (user.isEmpty()) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "this database needs a login: give a user and a password");
    }
    return true;
  }

  /**
   * What a user's password is checked with by clients that do not send it. A user that does not
   * exist has one too, always the same, which no password fits.
   *
   * @return null if the password has to be sent: a release that kept no such verifier has set it,
   *     its salt is not that of the user's tokens, or it can only be an identity provider's token
   */
  public @Nullable ScramVerifier scram(String user, String database) {
    RoleDefinition role = roles().role(user);
    String password = role == null ? null : role.password();
    if (password == null ? provider != null : PasswordVerifier.scram(password) == null) {
      return null;
    }
    List<ScramVerifier> all = accessOf(database).scramVerifiers(user);
    ScramVerifier first = all.isEmpty() ? nobody.verifier(user) : all.getFirst();
    return all.stream().allMatch(each -> Arrays.equals(each.salt(), first.salt())) ? first : null;
  }

  /**
   * Authenticates a client that has answered the challenge of {@link #scram}.
   *
   * @param fits whether the client's proof fits a verifier
   * @throws DatabaseException as {@link #authenticate}
   */
  public Identity authenticateProof(String user, String database, Predicate<ScramVerifier> fits) {
    return admit(
        () -> {
          if (roles().role(user) instanceof RoleDefinition role
              && role.password() instanceof String password
              && PasswordVerifier.scram(password) instanceof ScramVerifier verifier
              && fits.test(verifier)
              && !isExpired(user)) {
            return Identity.of(user);
          }
          return accessOf(database).tokensOf(user).stream()
              .filter(token -> fits.test(token.scramVerifier()))
              .findAny()
              .map(Identity::of)
              .orElse(null);
        },
        () -> wrongPassword(user));
  }

  private Identity admit(Supplier<@Nullable Identity> proof, Supplier<DatabaseException> refusal) {
    acquire();
    try {
      Identity identity = proof.get();
      if (identity == null) {
        LockSupport.parkNanos(DELAY_NANOS);
        throw refusal.get();
      }
      return mayLogIn(identity);
    } finally {
      checks.release();
    }
  }

  private Identity mayLogIn(Identity identity) {
    if (identity.token() instanceof Identity.Token token
        && main.clock().millis() >= token.expiresMillis()) {
      throw new DatabaseException(SqlState.INVALID_AUTHORIZATION, "the token has expired");
    }
    if (!(roles().role(identity.user()) instanceof RoleDefinition role && role.login())) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "role " + identity.user() + " may not log in; a superuser can ALTER ROLE it to LOGIN");
    }
    return identity;
  }

  private static DatabaseException wrongPassword(String user) {
    return new DatabaseException(
        SqlState.INVALID_PASSWORD,
        "wrong user or password for \"" + SecretMasking.ofText(user) + "\"");
  }

  private void acquire() {
    try {
      if (checks.tryAcquire(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new DatabaseException(
        SqlState.TOO_MANY_CONNECTIONS, "too many logins are waiting; try again in a few seconds");
  }
}
