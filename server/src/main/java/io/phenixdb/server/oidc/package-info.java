/**
 * Logins with the JSON Web Tokens of an OpenID Connect provider, verified by Nimbus JOSE.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.oidc;

import org.jspecify.annotations.NullMarked;
