/**
 * Support code that every Vedette process needs: configuration, logging, durable files and
 * integration with the operating system. It depends on no other Vedette module.
 *
 * <p>Start with {@link io.vedette.runtime.config.ConfigSet} for configuration and {@link
 * io.vedette.runtime.service.Service} for the process lifecycle.
 */
package io.vedette.runtime;
