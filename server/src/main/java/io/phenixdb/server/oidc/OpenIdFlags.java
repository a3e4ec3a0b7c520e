package io.phenixdb.server.oidc;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the command line that name an OpenID Connect provider. */
public final class OpenIdFlags {
  @Option(
      names = "--oidc-issuer",
      paramLabel = "URL",
      description = "OpenID Connect provider whose tokens log in")
  private @Nullable URI issuer;

  @Option(
      names = "--oidc-audience",
      paramLabel = "NAME",
      description = "audience that these tokens must name")
  private @Nullable String audience;

  @Option(
      names = "--oidc-role-claim",
      paramLabel = "CLAIM",
      defaultValue = "roles",
      description = "claim that names the role (default: ${DEFAULT-VALUE})")
  private String roleClaim = "roles";

  @Option(
      names = "--oidc-setting",
      paramLabel = "NAME=CLAIM",
      split = ",",
      description = "setting that a claim fixes, such as app.tenant=org")
  private Map<String, String> settings = new HashMap<>();

  /**
   * The provider's options, or null without any.
   *
   * @throws IllegalArgumentException if they are incomplete or invalid
   */
  public OpenIdProvider.@Nullable Options options() {
    if (issuer == null && audience == null && settings.isEmpty()) {
      return null;
    }
    if (issuer == null || audience == null) {
      throw new IllegalArgumentException(
          "OpenID Connect needs both --oidc-issuer and --oidc-audience");
    }
    return new OpenIdProvider.Options(issuer, audience, roleClaim, settings);
  }
}
