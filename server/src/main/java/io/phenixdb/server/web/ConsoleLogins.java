package io.phenixdb.server.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.Scheduler;
import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.error.DatabaseException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.servlet.http.Cookie;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

/**
 * The console's login sessions, identified by a cookie with a random token that scripts and other
 * sites cannot read. Thread-safe.
 *
 * <p>A login expires after the idle timeout of connections, and ends when its user's password or
 * right to log in changes. Its connections end with it. A login without a user keeps its
 * connections when the database gets users, as the sessions of other ports do, but opens no new
 * ones.
 */
final class ConsoleLogins {
  private static final int MAX_LOGINS = 10_000;
  private static final int TOKEN_BYTES = 32;

  private final PhenixMeta meta;
  private final Database database;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final Cache<String, ConsoleLogin> logins;

  /** Why logins have ended, by their tokens. */
  private final Cache<String, String> ended = Caffeine.newBuilder().maximumSize(MAX_LOGINS).build();

  /**
   * What a user enters.
   *
   * @param user empty for none
   * @param database whose tokens count; empty for the main one
   */
  record Credentials(String user, String password, String database) {}

  ConsoleLogins(PhenixMeta meta, Database database, Supplier<Duration> idle) {
    this.meta = meta;
    this.database = database;
    this.clock = database.clock();

    this.logins =
        Caffeine.newBuilder()
            .maximumSize(MAX_LOGINS)
            .expireAfter(Expiry.<String, ConsoleLogin>accessing((token, login) -> idle.get()))
            .scheduler(Scheduler.systemScheduler())
            .executor(Runnable::run)
            .<String, ConsoleLogin>removalListener((token, login, cause) -> {
              if (token != null && cause.wasEvicted()) {
                ended.put(token, "The login has expired, because it was not used.");
              }
              if (login != null) {
                login.close();
              }
            })
            .build();
  }

  /** Whether everybody on this machine may come in, as authentication is off. */
  boolean isOpen() {
    return meta.login().isOpen();
  }

  /** The login of a request, or null when there is none that still holds. */
  @Nullable ConsoleLogin find(HttpServletRequest request) {
    for (String token : tokens(request)) {
      if (logins.getIfPresent(token) instanceof ConsoleLogin login && holds(token, login)) {
        return login;
      }
    }
    return null;
  }

  /** The login for a page that opens. A database without users gives it a new one. */
  @Nullable ConsoleLogin resume(HttpServletRequest request, HttpServletResponse response) {
    if (find(request) instanceof ConsoleLogin login && mayConnect(login)) {
      return login;
    }
    return isOpen() ? enter(new Credentials("", "", ""), request, response) : null;
  }

  boolean mayConnect(ConsoleLogin login) {
    return !login.user().isEmpty() || isOpen();
  }

  /** A sentence that tells why a request has no login. */
  String whyEnded(HttpServletRequest request) {
    return tokens(request).stream()
        .map(ended::getIfPresent)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("The login has ended.");
  }

  /** Ends the logins that no longer hold, and frees what ended sessions have left. */
  void check() {
    logins.cleanUp();
    logins
        .asMap()
        .forEach((token, login) -> {
          if (holds(token, login)) {
            login.releaseEnded();
          }
        });
  }

  /** Whether a login holds; ends it if not. */
  private boolean holds(String token, ConsoleLogin login) {
    if (lapse(login) instanceof String reason) {
      ended.put(token, "The login has ended, because " + reason + ".");
      logins.invalidate(token);
      return false;
    }
    return true;
  }

  private @Nullable String lapse(ConsoleLogin login) {
    if (login.user().isEmpty()) {
      return null;
    }
    RoleDefinition role = database.engine().catalog().access().role(login.user());
    if (role == null || !role.login()) {
      return "the user may no longer log in";
    }
    if (!Objects.equals(role.password(), login.verifier())) {
      return "the password was changed";
    }
    if (!database.databases().names().contains(login.home().name())) {
      return "the database of its token was dropped";
    }
    if (login.identity().token() != null) {
      return login.identity().lapse(login.home().engine().catalog().access(), clock.millis());
    }
    if (role.traits().isExpired(clock.millis())) {
      return "the password has expired";
    }
    return role.password() == null && !isOpen() ? "the database now needs passwords" : null;
  }

  /**
   * Logs in and sends the cookie. The browser's previous login ends.
   *
   * @throws DatabaseException as {@link io.phenixdb.executor.session.Login#authenticate}
   */
  ConsoleLogin enter(Credentials given, HttpServletRequest request, HttpServletResponse response) {
    Identity identity = meta.login().authenticate(given.user(), given.password(), given.database());
    RoleDefinition role = database.engine().catalog().access().role(identity.user());
    Database home = identity.token() == null ? database : database.sibling(given.database());
    // Without roles any name is let in; it means nothing, and would not hold later.
    ConsoleLogin login =
        role == null
            ? new ConsoleLogin(meta, Identity.of(""), home, null)
            : new ConsoleLogin(meta, identity, home, role.password());
    byte[] bytes = new byte[TOKEN_BYTES];
    random.nextBytes(bytes);
    String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    logins.invalidateAll(tokens(request));
    logins.put(token, login);
    sendCookie(request, response, token, "");
    return login;
  }

  /** Logs out: connections are closed and the cookie is taken back. */
  void leave(HttpServletRequest request, HttpServletResponse response) {
    logins.invalidateAll(tokens(request));
    sendCookie(request, response, "", "; Max-Age=0");
  }

  private static List<String> tokens(HttpServletRequest request) {
    Cookie[] cookies = request.getCookies();
    return Arrays.stream(cookies == null ? new Cookie[0] : cookies)
        .filter(cookie -> cookie.getName().equals(cookieName(request)))
        .map(Cookie::getValue)
        .toList();
  }

  /** Browsers keep one cookie a name for all ports of a host. */
  private static String cookieName(HttpServletRequest request) {
    return "phenix-" + request.getServerPort();
  }

  private static void sendCookie(
      HttpServletRequest request, HttpServletResponse response, String token, String age) {
    response.addHeader(
        "Set-Cookie",
        cookieName(request)
            + "="
            + token
            + "; Path="
            + ConsoleFiles.PATH
            + "; HttpOnly; SameSite=Strict"
            + (request.isSecure() ? "; Secure" : "")
            + age);
  }
}
