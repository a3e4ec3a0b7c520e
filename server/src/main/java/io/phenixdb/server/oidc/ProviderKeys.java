package io.phenixdb.server.oidc;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jose.util.ResourceRetriever;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The signing keys of an OpenID provider. The last keys that it delivered stay in use while it is
 * unreachable. The library's cache is not used, because its rate limit reports an outage as an
 * unknown key. Thread-safe.
 */
final class ProviderKeys implements JWKSource<SecurityContext> {
  private static final Duration REFRESH = Duration.ofMinutes(5);
  private static final Duration REFRESH_IN_OUTAGE = Duration.ofSeconds(30);

  /** Anybody can send unknown keys, so they cause at most one request in this time. */
  private static final Duration UNKNOWN_KEY_PAUSE = Duration.ofSeconds(5);

  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int MAX_DOCUMENT_BYTES = 1 << 20;
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  private final String issuer;
  private final InstantSource clock;
  private final ResourceRetriever documents =
      new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_DOCUMENT_BYTES);
  private final ReentrantLock fetching = new ReentrantLock();
  private volatile JWKSet keys = new JWKSet();

  // Guarded by the lock.
  private Instant nextRefresh = Instant.MIN;
  private Instant nextLookup = Instant.MIN;
  private @Nullable Exception outage;

  ProviderKeys(URI issuer, InstantSource clock) {
    this.issuer = issuer.toString();
    this.clock = clock;
  }

  static boolean isSafe(URI url) {
    return url.getHost() != null
        && ("https".equals(url.getScheme())
            || ("http".equals(url.getScheme()) && LOOPBACK.contains(url.getHost())));
  }

  /** Throws if the key is unknown and the provider cannot say whether it exists. */
  @Override
  public List<JWK> get(JWKSelector wanted, @Nullable SecurityContext unused)
      throws KeySourceException {
    if (wanted.select(keys).isEmpty()) {
      return lookUp(wanted);
    }
    if (fetching.tryLock()) { // Only one login waits for a provider that is slow.
      try {
        if (!clock.instant().isBefore(nextRefresh)) {
          fetch();
        }
      } finally {
        fetching.unlock();
      }
    }
    return wanted.select(keys);
  }

  private List<JWK> lookUp(JWKSelector wanted) throws KeySourceException {
    fetching.lock();
    try {
      if (wanted.select(keys).isEmpty() && !clock.instant().isBefore(nextLookup)) {
        fetch();
        if (wanted.select(keys).isEmpty()) {
          nextLookup = clock.instant().plus(UNKNOWN_KEY_PAUSE);
        }
      }
      List<JWK> found = wanted.select(keys);
      if (found.isEmpty() && outage != null) {
        throw new KeySourceException(outage.getMessage(), outage);
      }
      return found;
    } finally {
      fetching.unlock();
    }
  }

  private void fetch() {
    try {
      Map<String, Object> metadata =
          JSONObjectUtils.parse(
              read(
                  URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration")));
      URI location = JSONObjectUtils.getURI(metadata, "jwks_uri");
      if (!issuer.equals(metadata.get("issuer")) || location == null || !isSafe(location)) {
        throw new IOException("its configuration names another issuer, or no https URL of keys");
      }
      keys = JWKSet.parse(read(location));
      outage = null;
    } catch (IOException | ParseException e) {
      outage = e;
    }
    nextRefresh = clock.instant().plus(outage == null ? REFRESH : REFRESH_IN_OUTAGE);
  }

  private String read(URI document) throws IOException {
    return documents.retrieveResource(document.toURL()).getContent();
  }
}
