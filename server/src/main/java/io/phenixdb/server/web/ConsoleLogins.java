package io.phenixdb.server.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.Scheduler;
import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.error.DatabaseException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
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
 * <p>A login expires after the idle timeout of connections. It cannot open new connections once its
 * user's password or right to log in has changed.
 */
final class ConsoleLogins {
  private static final int MAX_LOGINS = 10_000;
  private static final int TOKEN_BYTES = 32;

  private final PhenixMeta meta;
  private final Supplier<AccessControl> access;

  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final Cache<String, ConsoleLogin> logins;

  ConsoleLogins(PhenixMeta meta, Database database, Supplier<Duration> idle) {
    this.meta = meta;
    this.access = () -> database.engine().catalog().access();
    this.clock = database.clock();

    this.logins =
        Caffeine.newBuilder()
            .maximumSize(MAX_LOGINS)
            .expireAfter(Expiry.<String, ConsoleLogin>accessing((token, login) -> idle.get()))
            .scheduler(Scheduler.systemScheduler())
            .executor(Runnable::run)
            .<String, ConsoleLogin>removalListener((token, login, cause) -> {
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
    String name = cookieName(request);
    Cookie[] cookies = request.getCookies();
    for (Cookie cookie : cookies == null ? new Cookie[0] : cookies) {
      ConsoleLogin login =
          cookie.getName().equals(name) ? logins.getIfPresent(cookie.getValue()) : null;
      if (login != null && holds(login)) {
        return login;
      }
    }
    return null;
  }

  private boolean holds(ConsoleLogin login) {
    if (login.user().isEmpty()) {
      return isOpen();
    }
    RoleDefinition role = access.get().role(login.user());
    return role != null
        && role.login()
        && login.identity().lapse(access.get(), clock.millis()) == null
        && Objects.equals(role.password(), login.verifier())
        && (login.identity().token() != null
            || (!role.traits().isExpired(clock.millis()) && (role.password() != null || isOpen())));
  }

  /**
   * Logs in and sends the cookie.
   *
   * @param user empty for none
   * @throws DatabaseException as {@link io.phenixdb.executor.session.Login#authenticate}
   */
  ConsoleLogin enter(
      String user, String password, HttpServletRequest request, HttpServletResponse response) {
    Identity identity = meta.login().authenticate(user, password);
    RoleDefinition role = access.get().role(identity.user());
    // Without roles any name is let in; it means nothing, and would not hold later.
    ConsoleLogin login =
        new ConsoleLogin(
            meta, role == null ? Identity.of("") : identity, role == null ? null : role.password());
    byte[] bytes = new byte[TOKEN_BYTES];
    random.nextBytes(bytes);
    String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    logins.put(token, login);
    sendCookie(request, response, token, "");
    return login;
  }

  /** Logs out: connections are closed and the cookie is taken back. */
  void leave(HttpServletRequest request, HttpServletResponse response) {
    String name = cookieName(request);
    Cookie[] cookies = request.getCookies();
    for (Cookie cookie : cookies == null ? new Cookie[0] : cookies) {
      if (cookie.getName().equals(name)) {
        logins.invalidate(cookie.getValue());
      }
    }
    sendCookie(request, response, "", "; Max-Age=0");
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
