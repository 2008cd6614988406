/**
 * Configuration in redis.conf syntax: parsing of files and command lines, typed directives, and the
 * values behind {@code CONFIG GET}, {@code CONFIG SET} and {@code CONFIG REWRITE}.
 *
 * <p>Start with {@link io.vedette.runtime.config.Directive} and {@link
 * io.vedette.runtime.config.ConfigSet}. Each kind of process lists its supported directives in
 * {@link io.vedette.runtime.config.Directives} and fails to start on any other name. Text is kept
 * as it appears in the file, one char per byte (ISO 8859-1), until the directive's type decodes it.
 *
 * <p>The syntax follows Redis 7, and the error messages follow Redis 7.2.
 */
package io.vedette.runtime.config;
