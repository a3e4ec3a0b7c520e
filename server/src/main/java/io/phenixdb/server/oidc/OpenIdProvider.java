package io.phenixdb.server.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.phenixdb.executor.session.IdentityProvider;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.net.URI;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An OpenID Connect provider. Its keys are discovered at the first login, so that a server starts
 * while the provider is down. Thread-safe.
 */
public final class OpenIdProvider implements IdentityProvider {
  private final Options options;
  private final DefaultJWTProcessor<SecurityContext> processor;

  /**
   * Which tokens are accepted, and what their claims mean. A dot in the name of a claim may select
   * a member of an object.
   *
   * @param roleClaim holds the name of a role, or a list of names
   * @param settings for each application setting, the claim that fixes its value
   */
  public record Options(
      URI issuer, String audience, String roleClaim, Map<String, String> settings) {
    public Options {
      settings = Map.copyOf(settings);
      if (!ProviderKeys.isSafe(issuer)) {
        throw new IllegalArgumentException("the OpenID issuer must be an https URL, not " + issuer);
      }
      for (String name : settings.keySet()) {
        if (!SettingDefinition.isOfApplication(SettingDefinition.nameOf(name))) {
          throw new IllegalArgumentException(
              "a claim can fix an application setting such as app.tenant, not " + name);
        }
      }
    }
  }

  /** A provider that has not been contacted yet. */
  public OpenIdProvider(Options options, InstantSource clock) {
    this.options = options;
    this.processor = processor(options, clock);
  }

  @Override
  public Claims verify(String token) {
    JWTClaimsSet claims;
    try {
      claims = processor.process(token, null);
    } catch (KeySourceException e) {
      throw unreachable(e);
    } catch (ParseException | BadJOSEException | JOSEException e) {
      throw refused(String.valueOf(e.getMessage()));
    }
    Map<String, String> settings = new HashMap<>();
    options
        .settings()
        .forEach((setting, name) -> {
          Object value = claim(claims.getClaims(), name);
          if (!(value instanceof String || value instanceof Number)) {
            throw refused("it has no text or number in the claim " + name);
          }
          settings.put(SettingDefinition.nameOf(setting), value.toString());
        });
    List<String> roles =
        switch (claim(claims.getClaims(), options.roleClaim())) {
          case String role -> List.of(role);
          case List<?> all ->
              all.stream().filter(String.class::isInstance).map(String.class::cast).toList();
          case null, default -> List.of();
        };
    if (claims.getExpirationTime() == null) {
      throw refused("it does not expire");
    }
    return new Claims(roles, settings, claims.getExpirationTime().getTime());
  }

  private static @Nullable Object claim(Map<?, ?> claims, String name) {
    int dot = name.indexOf('.');
    return !claims.containsKey(name)
            && dot > 0
            && claims.get(name.substring(0, dot)) instanceof Map<?, ?> inner
        ? claim(inner, name.substring(dot + 1))
        : claims.get(name);
  }

  private static DefaultJWTProcessor<SecurityContext> processor(
      Options options, InstantSource clock) {
    String issuer = options.issuer().toString();
    Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
    algorithms.addAll(JWSAlgorithm.Family.EC);
    DefaultJWTProcessor<SecurityContext> created = new DefaultJWTProcessor<>();
    created.setJWSKeySelector(
        new JWSVerificationKeySelector<>(algorithms, new ProviderKeys(options.issuer(), clock)));
    created.setJWSTypeVerifier(
        new DefaultJOSEObjectTypeVerifier<>(
            JOSEObjectType.JWT,
            new JOSEObjectType("at+jwt"),
            new JOSEObjectType("application/at+jwt"),
            new JOSEObjectType("application/jwt"),
            null));
    created.setJWTClaimsSetVerifier(
        new DefaultJWTClaimsVerifier<>(
            options.audience(), new JWTClaimsSet.Builder().issuer(issuer).build(), Set.of("exp")) {
          @Override
          protected Date currentTime() {
            return Date.from(clock.instant());
          }
        });
    return created;
  }

  private static DatabaseException refused(String reason) {
    return new DatabaseException(SqlState.INVALID_PASSWORD, "the token is not valid: " + reason);
  }

  private DatabaseException unreachable(Exception cause) {
    return new DatabaseException(
        SqlState.CONNECTION_FAILURE,
        "cannot fetch the keys of the OpenID provider "
            + options.issuer()
            + ": "
            + cause.getMessage(),
        cause);
  }
}
