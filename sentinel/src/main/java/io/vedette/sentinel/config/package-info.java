/** The startup configuration of a sentinel: {@link io.vedette.sentinel.config.SentinelConfig}. */
package io.vedette.sentinel.config;
